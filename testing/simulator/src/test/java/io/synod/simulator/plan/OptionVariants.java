// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

/** Variants of the drawn options, for directed runs. */
public final class OptionVariants
{
    private OptionVariants()
    {
    }

    /** Returns a copy without any faults except message delays. */
    public static SimOptions withoutFaults(final SimOptions old)
    {
        return new SimOptions(old.seed(), old.membership(), old.timing(), old.limits(), old.safetyNs(), 0, 0, 0,
            old.delayNs(), 0, old.diskNs(), withoutFaults(old.clients()), 0, 0, 0, 0, 1, 0, old.disks().withoutRot(),
            old.hasTimeServer());
    }

    public static ClientOptions withoutFaults(final ClientOptions old)
    {
        return new ClientOptions(old.appenders(), old.pauseNs(), old.window(), old.subscribers(),
            old.sessionTimeoutNs(), old.maxConnections(), old.maxPartLength(), old.streamLength(), 0, 0);
    }

    /** Returns a copy for members that take no snapshots, and so keep their whole log. */
    public static DiskOptions withoutSnapshots(final DiskOptions old)
    {
        return new DiskOptions(old.segmentLength(), old.durability(), old.rotten(), old.rots(), Long.MAX_VALUE,
            1L << 40, old.heldLength(), old.size());
    }

    /**
     * Returns a copy with disks of {@code size} bytes. No snapshot is ever due, so the log is truncated only when the
     * disk is full.
     */
    public static DiskOptions withSize(final DiskOptions old, final int segmentLength, final long size)
    {
        return new DiskOptions(
            segmentLength, old.durability(), old.rotten(), old.rots(), 0, 1L << 40, segmentLength, size);
    }
}
