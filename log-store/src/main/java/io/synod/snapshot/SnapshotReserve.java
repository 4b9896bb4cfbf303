// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/**
 * Reserves disk space for the next snapshot with a file of zeros. A member with a full disk needs a snapshot before it
 * can truncate its log, so it deletes this file, writes the snapshot, and recreates the file when there is space. The
 * {@link SnapshotStore}'s lock guards changes.
 */
final class SnapshotReserve
{
    static final String NAME = "reserve";

    private final SnapshotStorage storage;
    private final boolean isForced;
    private volatile long wanted;
    /** The length of the file; 0 if there is none. */
    private volatile long length;

    SnapshotReserve(final SnapshotStorage storage, final boolean isForced)
    {
        this.storage = storage;
        this.isForced = isForced;
    }

    /** Reads the length of the file, if an earlier run created it. A crash may have left it incomplete. */
    void find() throws IOException
    {
        if (storage.list().contains(NAME))
        {
            final SnapshotFile file = storage.open(NAME);
            try
            {
                length = file.length();
            }
            finally
            {
                FileEnds.close(file);
            }
        }
    }

    void want(final long newWanted)
    {
        wanted = newWanted;
    }

    long length()
    {
        return length;
    }

    long lacking()
    {
        return Math.max(0, wanted - length);
    }

    /** Creates the file if it is missing or too short, and there is space for it. */
    void make()
    {
        final long free = lacking() == 0 ? 0 : storage.freeBytes();
        if (lacking() == 0 || free != SnapshotDiskFull.UNKNOWN && free < wanted)
        {
            return;
        }
        length = 0;
        try
        {
            final GrowingFile file = new GrowingFile(storage, NAME, storage.create(NAME), isForced);
            final ByteBuffer zeros = ByteBuffer.allocate(SnapshotFormat.MAX_PIECE_LENGTH);
            while (file.length() < wanted)
            {
                file.write(zeros.clear().limit((int)Math.min(zeros.capacity(), wanted - file.length())));
            }
            file.finish();
            length = wanted;
        }
        catch (final IOException refused)
        {
            // Other files took the space first. GrowingFile has deleted the file, and a later call retries.
            length = 0;
        }
    }

    /** Deletes the file if a snapshot of this length might not fit otherwise. */
    void releaseFor(final long snapshotLength) throws IOException
    {
        final long free = length == 0 ? 0 : storage.freeBytes();
        if (length > 0 && (free == SnapshotDiskFull.UNKNOWN || free < snapshotLength + wanted))
        {
            storage.delete(NAME);
            length = 0;
        }
    }
}
