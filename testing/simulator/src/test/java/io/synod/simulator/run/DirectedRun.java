// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.journal.Durability;
import io.synod.quorum.Membership;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.OptionVariants;
import io.synod.simulator.plan.SimOptions;

/**
 * A cluster whose only faults are those of a script, for rules that random schedules rarely reach. The
 * seed chooses the delays, and all checkers run. A script waits for states, so it works with any seed.
 */
final class DirectedRun
{
    static final long MS = 1_000_000L;
    static final long SECOND = 1000 * MS;
    static final long FOREVER_NS = 3600 * SECOND;
    static final ClientOptions NO_CLIENTS = new ClientOptions(0, 20 * MS, 8, 0, 60 * SECOND, 64, 1024, 64, 0, 0);

    /** Shorter than any message's delay, so that a script acts before the response to what it has seen. */
    private static final long STEP_NS = MS / 5;
    private static final long LIMIT_NS = 30 * SECOND;

    final SimCluster cluster;

    /** The members have the default timing. */
    DirectedRun(
        final long seed, final int voters, final Limits limits, final DiskOptions disks, final ClientOptions clients)
    {
        this(new SimOptions(seed, Membership.ofVoters(voters), Timing.defaults(), limits, 0, 0, 0,
            0, MS, 0, MS / 2, clients, 0, 0, 0, 0, 1, 0, disks, false));
    }

    DirectedRun(final SimOptions options)
    {
        cluster = new SimCluster(options, null, null);
        cluster.network.measure();
    }

    /** Limits for short commands, with the default number of slots between decided marks. */
    static Limits limits(final int windowSlots)
    {
        return new Limits(windowSlots, 1 << 16, 512, 480, 16, 8, 16, Limits.defaults().decidedMarkSlots());
    }

    /** Disks on which members retain as little as they can. */
    static DiskOptions truncating(final int segmentLength)
    {
        return new DiskOptions(segmentLength, Durability.FLUSHED, 0, 0, 0, segmentLength / 4, segmentLength);
    }

    /** Disks on which members take no snapshots. */
    static DiskOptions keeping(final int segmentLength)
    {
        return OptionVariants.withoutSnapshots(truncating(segmentLength));
    }

    SimReport play(final Consumer<DirectedRun> script)
    {
        if (cluster.options.clients().appenders() == 0)
        {
            // Otherwise positions are saved and commands are released, at random times.
            cluster.clients.finish();
        }
        return cluster.report(SimRun.failureOf(() -> script.accept(this)));
    }

    void pass(final long durationNs)
    {
        cluster.events.runFor(durationNs);
    }

    void await(final String state, final BooleanSupplier isReached)
    {
        await(state, LIMIT_NS, isReached);
    }

    void await(final String state, final long maxNs, final BooleanSupplier isReached)
    {
        final long limitNs = cluster.events.nowNs() + maxNs;
        while (!isReached.getAsBoolean())
        {
            if (cluster.events.nowNs() >= limitNs)
            {
                throw new Violation("V2", "timed out before " + state + "; " +
                    cluster.describe(cluster.options.membership().members()));
            }
            pass(STEP_NS);
        }
    }

    /** Waits for a leader that has decided all that it has proposed. */
    SimMember awaitLeader()
    {
        await("a leader has decided its log", () -> cluster.leader().map(SimMember::replica).filter(replica ->
            replica.view().hasDecidedOwn() && replica.decidedThrough() == replica.view().acceptedThrough())
            .isPresent());
        return cluster.leader().orElseThrow();
    }

    /** The member whose id follows this one's. */
    SimMember next(final SimMember member)
    {
        return cluster.member((member.memberId + 1) % cluster.members.size());
    }

    /** Proposes empty entries in one step. Returns the last one's slot, or why it was refused. */
    long propose(final SimMember leader, final int count)
    {
        final long[] slot = new long[1];
        leader.input(() ->
        {
            for (int i = 0; i < count; i++)
            {
                slot[0] = leader.replica().tick();
            }
        });
        return slot[0];
    }

    /** Decides empty entries, one at a time. */
    void decide(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            propose(awaitLeader(), 1);
        }
        awaitLeader();
    }

    void campaign(final SimMember member)
    {
        member.input(() -> member.replica().campaign());
    }

    /** Cuts or restores all links of a member. */
    void connect(final SimMember member, final boolean isUp)
    {
        cluster.members.forEach(peer -> cluster.network.setBothWays(member.memberId, peer.memberId, isUp));
    }
}
