// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;

/**
 * Spaces out the snapshots that the logs of one node take only to delete records. With many such logs, each of them
 * deletes later and more at a time, so their number does not raise the load on the disk. Thread-safe.
 */
@Internal
public final class SnapshotThrottle
{
    static final long SPACING_NS = 50_000_000L;

    private long lastNs = Long.MIN_VALUE / 2;

    /** Reserves the next free turn, and returns its time. */
    synchronized long reserve(final long nowNs)
    {
        lastNs = Math.max(nowNs, lastNs + SPACING_NS);
        return lastNs;
    }
}
