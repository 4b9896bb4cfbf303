// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

/**
 * Spaces out the snapshots that the logs of one node take only to delete records. With many such logs, each one deletes
 * later and in larger batches, so the load on the disk does not grow with the number of logs. Thread-safe.
 */
public final class SnapshotThrottle
{
    static final long SPACING_NS = 50_000_000L;

    private long lastNs = Long.MIN_VALUE / 2;

    /** Reserves the next time at which a snapshot may start, and returns that time. */
    synchronized long reserve(final long nowNs)
    {
        lastNs = Math.max(nowNs, lastNs + SPACING_NS);
        return lastNs;
    }
}
