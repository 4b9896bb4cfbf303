// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.journal.Durability;
import io.synod.replica.Replica;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.OptionVariants;

import static io.synod.simulator.run.DirectedRun.MS;
import static io.synod.simulator.run.DirectedRun.SECOND;

/**
 * A {@linkplain DirectedRun directed run} at the durability {@code WRITTEN}, in which the leader must send its vote in
 * the step that sends the accept. Otherwise the vote would need another datagram.
 */
public final class WrittenVoteRun
{
    private static final int COMMANDS = 5;
    /** Shorter than the time between two steps of a member. */
    private static final long POLL_NS = 100;

    private WrittenVoteRun()
    {
    }

    public static SimReport run(final long seed)
    {
        final DiskOptions disks =
            OptionVariants.withoutSnapshots(new DiskOptions(4096, Durability.WRITTEN, 0, 0, 0, 1024, 4096));
        final ClientOptions client = new ClientOptions(1, MS, 1, 0, 60 * SECOND, 64, 1024, 64, 0, 0);
        return new DirectedRun(seed, 3, DirectedRun.limits(8), disks, client).play(WrittenVoteRun::play);
    }

    private static void play(final DirectedRun run)
    {
        final Replica leader = run.awaitLeader().replica();
        run.await("a command is decided", () -> leader.decidedSequence() > 0);
        final long lastSlot = leader.view().proposedThrough() + COMMANDS;
        for (long ns = 0; ns < SECOND && leader.decidedThrough() < lastSlot; ns += POLL_NS)
        {
            run.pass(POLL_NS);
            Violation.check(leader.reads().slot() == leader.view().proposedThrough(), "B1",
                "the leader has sent slot {} without its vote", leader.view().proposedThrough());
        }
        Violation.check(leader.decidedThrough() >= lastSlot, "V2", "slot {} was not decided", lastSlot);
    }
}
