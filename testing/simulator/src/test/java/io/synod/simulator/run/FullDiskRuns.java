// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.OptionVariants;

import static io.synod.simulator.run.DirectedRun.FOREVER_NS;
import static io.synod.simulator.run.DirectedRun.MS;
import static io.synod.simulator.run.DirectedRun.NO_CLIENTS;

/** {@linkplain DirectedRun Directed runs} in which disks fill up, and no operator adds space. */
public final class FullDiskRuns
{
    private static final int TINY_SEGMENT_LENGTH = 4096;
    /** The shortest segments that have a change reserve. */
    private static final int SEGMENT_LENGTH = 1 << 16;

    private FullDiskRuns()
    {
    }

    /** A sole member crashes again and again, each time before a regular decided mark is due. */
    public static final class RepeatedCrashes
    {
        private static final int CRASHES = 15;

        private RepeatedCrashes()
        {
        }

        public static SimReport run(final long seed)
        {
            final DiskOptions disks =
                OptionVariants.withSize(
                    DirectedRun.keeping(TINY_SEGMENT_LENGTH), TINY_SEGMENT_LENGTH, 12 * TINY_SEGMENT_LENGTH);
            return new DirectedRun(seed, 1, DirectedRun.limits(64), disks, NO_CLIENTS).play(run ->
            {
                run.propose(run.awaitLeader(), 50);
                run.awaitLeader();
                for (int i = 0; i < CRASHES; i++)
                {
                    restart(run);
                    run.pass(20 * MS);
                }
                run.decide(100);
            });
        }
    }

    /** A burst fills a sole member's disk with more slots than its reserve could accept again, and it crashes. */
    public static final class CrashAfterBurst
    {
        private static final int WINDOW_SLOTS = 512;

        private CrashAfterBurst()
        {
        }

        public static SimReport run(final long seed)
        {
            return new DirectedRun(
                seed, 1, DirectedRun.limits(WINDOW_SLOTS), DirectedRun.keeping(SEGMENT_LENGTH), NO_CLIENTS).play(run ->
                {
                    final SimMember leader = run.awaitLeader();
                    leader.disk.fill(FOREVER_NS);
                    while (run.propose(leader, WINDOW_SLOTS) > 0)
                    {
                        run.awaitLeader();
                    }
                    run.awaitLeader();
                    run.pass(20 * MS);
                    restart(run);
                });
        }
    }

    private static void restart(final DirectedRun run)
    {
        run.cluster.member(0).crash(MS);
        run.awaitLeader();
    }
}
