// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.file.Path;

import io.synod.annotation.Internal;

/**
 * The disk space that a node keeps so that it can delete records of named logs when the disk is full: one file for the
 * journal of the catalog, which commits the new retention, and one for the small files that each truncation needs.
 * Thread-safe.
 */
@Internal
public final class DiskReserves
{
    /** Each reserve takes at most this part of the disk. */
    private static final int DISK_PART = 16;
    private static final int MIN_LENGTH = 512 << 10;

    private final DiskReserve catalog;
    private final DiskReserve truncation;

    /** Writes nothing yet. The directory must exist, and {@code segmentLength} is that of the catalog's journal. */
    public DiskReserves(final Path directory, final int segmentLength)
    {
        final long most = directory.toFile().getTotalSpace() / DISK_PART;
        catalog = new DiskReserve(directory.resolve("catalog.reserve"),
            Math.min(most, (long)segmentLength + MIN_LENGTH));
        truncation = new DiskReserve(directory.resolve("truncation.reserve"),
            Math.min(most, Math.max(MIN_LENGTH, segmentLength / 2)));
    }

    /** Does one step of writing the files that are too short. Returns 0 if it did nothing. Waits for the disk. */
    public int refill()
    {
        return truncation.refill() || catalog.refill() ? 1 : 0;
    }

    /** Returns whether a file that a truncation needs will fit, and gives up reserved space for it if necessary. */
    public boolean makeRoomToTruncate(final long length)
    {
        return truncation.draw(length);
    }

    /** Whether a journal may grow. The catalog's may use its reserve; the others must leave space for both. */
    boolean mayGrow(final boolean isCatalog, final long length)
    {
        if (isCatalog)
        {
            return catalog.draw(length);
        }
        final long lacking = catalog.lacking() + truncation.lacking();
        return lacking == 0 || catalog.usable() >= length + lacking;
    }
}
