// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/**
 * A file of zeros that holds room for the next snapshot. A member whose disk is full needs a snapshot before it can
 * truncate its log. So it deletes this file, writes the snapshot, and makes the file again when there is room.
 * {@link SnapshotStore} has the lock.
 */
final class SnapshotReserve
{
    /** Older releases pass over files whose names they do not know. */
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

    /** Looks for the file of an earlier life. A crash may have left a part of it. */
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

    /** Makes the file if it is missing or too short, and there is room for it. */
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
            // Others were quicker to take the room. GrowingFile has deleted the file, and it is tried again.
            length = 0;
        }
    }

    /** Deletes the file if a snapshot may not fit beside it. */
    void giveUpFor(final long snapshotLength) throws IOException
    {
        final long free = length == 0 ? 0 : storage.freeBytes();
        if (length > 0 && (free == SnapshotDiskFull.UNKNOWN || free < snapshotLength + wanted))
        {
            storage.delete(NAME);
            length = 0;
        }
    }
}
