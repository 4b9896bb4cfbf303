// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.run.SimRun;

/** Runs seeds whose logs are as short as can be, so that members often need the snapshot of a peer. */
public final class ShortLogs
{
    private static final int SEGMENT_LENGTH = 4096;

    private ShortLogs()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final DiskOptions disks = drawn.disks();
        return SimRun.run(
            drawn.withDisks(new DiskOptions(SEGMENT_LENGTH, disks.durability(), disks.rotten(), disks.rots(), 0,
                SEGMENT_LENGTH / 4, disks.heldLength())), number -> true, null);
    }
}
