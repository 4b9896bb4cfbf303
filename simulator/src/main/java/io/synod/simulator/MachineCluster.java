// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.List;

import io.synod.annotation.Internal;
import io.synod.journal.Durability;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.role.Limits;
import io.synod.role.Timing;

/** A cluster with state machines whose time, clients and faults the caller provides, so that several can interact. */
@Internal
public final class MachineCluster
{
    private static final long MS = 1_000_000L;
    private static final int SNAPSHOT_INTERVAL = 8 << 10;

    /**
     * What a cluster must have room for.
     *
     * @param longest the length of the longest command, a power of two. A low value makes members truncate their logs.
     */
    public record Sizes(int members, int clients, int longest)
    {
    }

    private final SimCluster cluster;
    private final SimRandom random;
    private final List<MachineClient> clients = new ArrayList<>();
    private long wokenNs;
    private boolean isCalm;

    /** Starts the members. A lossy network drops, copies and delays messages until {@link #calm}. */
    public MachineCluster(
        final long seed, final Sizes sizes, final boolean isLossy, final EventQueue events, final MachineSource source)
    {
        random = new SimRandom(seed, "cluster");
        cluster = new SimCluster(drawOptions(seed, sizes, isLossy ? 1 : 0), source, null, events, null);
        cluster.clients.releaseNothing();
    }

    private SimOptions drawOptions(final long seed, final Sizes sizes, final int lossy)
    {
        final Timing timing = Timing.ofHeartbeat(random.between(40 * MS, 80 * MS));
        final int batchLength = 2 * sizes.longest;
        return new SimOptions(
            seed,
            new Membership(1, MemberSet.ofFirst(sizes.members), MemberSet.EMPTY, Quorum.majority(sizes.members)),
            timing,
            new Limits(random.pick(4, 16, 64), 4L * batchLength, batchLength, sizes.longest, sizes.clients, 16, 16, 16),
            Long.MAX_VALUE,
            lossy * random.between(0.0, 0.05),
            lossy * random.between(0.0, 0.1),
            lossy * random.between(0.0, 0.05),
            random.between(MS / 10, MS),
            lossy * random.between(0.0, 0.01),
            random.between(MS / 20, MS),
            new ClientOptions(0, MS, 0, 0, 4 * timing.leaderTimeoutNs(), sizes.clients, 64, 64, 0, 0),
            0, 1, 0, 0, 1, 0,
            new DiskOptions(8 * batchLength, Durability.FLUSHED, 0, 0, 0, SNAPSHOT_INTERVAL, Long.MAX_VALUE),
            true);
    }

    /** Returns a new client, which does nothing unless it is polled. */
    public MachineClient connect()
    {
        final MachineClient client = new MachineClient(cluster.clients, random, this::wakeLeader);
        clients.add(client);
        if (isCalm)
        {
            client.calm();
        }
        return client;
    }

    /** A simulated member mostly works at its ticks, which would make each request take tens of milliseconds. */
    private void wakeLeader()
    {
        if (cluster.events.nowNs() - wokenNs >= MS)
        {
            wokenNs = cluster.events.nowNs();
            cluster.leader().ifPresent(SimMember::pollClients);
        }
    }

    /** Returns whether a member believes that it leads. */
    public boolean leads(final int memberId)
    {
        return cluster.member(memberId).leads();
    }

    public long lastSequence()
    {
        return cluster.order.commandCount();
    }

    /** Injects a fault at once. The arguments are those of a {@link Fault}. */
    public void inject(final Fault.Kind kind, final int member, final int other, final long amount)
    {
        new FaultInjector(cluster).inject(new Fault(0, cluster.events.nowNs(), kind, member, other, amount));
    }

    /** Ends all faults. */
    public void calm()
    {
        isCalm = true;
        cluster.network.calm(cluster.options.membership().members());
        cluster.members.forEach(SimMember::mend);
        clients.forEach(MachineClient::calm);
    }

    /** Stops all members for good. */
    public void close()
    {
        cluster.members.forEach(SimMember::dieForGood);
    }
}
