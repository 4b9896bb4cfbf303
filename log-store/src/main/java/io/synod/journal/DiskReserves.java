// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.file.Path;

import io.synod.annotation.Internal;

/**
 * Reserves the disk space that a node needs to truncate named logs (delete their old records) when the disk is full.
 * There are two reserves. One lets the catalog (the log that lists the named logs) store changed retention settings.
 * The other is for the small files that must be written before records can be deleted, such as a snapshot and a new
 * segment. Thread-safe.
 */
@Internal
public final class DiskReserves
{
    /** Each reserve takes at most {@code 1 / DISK_PART} of the disk. */
    private static final int DISK_PART = 16;
    private static final int MIN_LENGTH = 512 << 10;

    private final DiskReserve catalog;
    private final DiskReserve truncation;

    /** Writes nothing yet. The directory must exist. {@code segmentLength} is the catalog journal's segment length. */
    public DiskReserves(final Path directory, final int segmentLength)
    {
        final long most = directory.toFile().getTotalSpace() / DISK_PART;
        catalog = new DiskReserve(directory.resolve("catalog.reserve"),
            Math.min(most, (long)segmentLength + MIN_LENGTH));
        truncation = new DiskReserve(directory.resolve("truncation.reserve"),
            Math.min(most, Math.max(MIN_LENGTH, segmentLength / 2)));
    }

    /** Grows one incomplete reserve by one step, blocking on the disk. Returns 1 if one grew, and otherwise 0. */
    public int refill()
    {
        return truncation.refill() || catalog.refill() ? 1 : 0;
    }

    /**
     * Returns whether a file of this length will fit, after shrinking the truncation reserve if necessary. Call it
     * before writing a file without which a log cannot be truncated, such as a snapshot.
     */
    public boolean freeSpaceToTruncate(final long length)
    {
        return truncation.ensureFree(length);
    }

    /** Whether a journal may grow. The catalog may use its reserve; other logs must leave space for both reserves. */
    boolean mayGrow(final boolean isCatalog, final long length)
    {
        if (isCatalog)
        {
            return catalog.ensureFree(length);
        }
        final long lacking = catalog.lacking() + truncation.lacking();
        return lacking == 0 || catalog.usable() >= length + lacking;
    }
}
