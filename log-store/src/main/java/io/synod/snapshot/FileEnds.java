// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

import static io.synod.snapshot.SnapshotFormat.ADVICE;
import static io.synod.snapshot.SnapshotFormat.END_LENGTH;
import static io.synod.snapshot.SnapshotFormat.HEAD_LENGTH;

/** The header and trailer (end block) of a snapshot file. They suffice to tell whether the file is complete. */
record FileEnds(SnapshotInfo info, SnapshotFormat.End end)
{
    static FileEnds read(final String name, final SnapshotFile file) throws IOException
    {
        final long length = file.length();
        final ByteBuffer block = SnapshotFormat.buffer(HEAD_LENGTH);
        if (length < SnapshotFormat.MIN_FILE_LENGTH)
        {
            throw new SnapshotDamage(name, length, "the file is truncated: it has " + length + " bytes, and the " +
                "shortest snapshot has " + SnapshotFormat.MIN_FILE_LENGTH + ". " + ADVICE);
        }
        readFully(name, file, 0, block);
        final SnapshotHead head = SnapshotFormat.decodeHead(name, block);
        if (!name.equals(SnapshotNames.complete(head.slot())))
        {
            throw new SnapshotDamage(name, 0, "the file name does not match the contents, which are for slot " +
                head.slot() +
                ". Rename it to " + SnapshotNames.complete(head.slot()) + ", or delete it.");
        }
        final int headChecksum = SnapshotFormat.headChecksum(block);
        final boolean hasFiles = SnapshotFormat.hasFiles(block);
        readFully(name, file, length - END_LENGTH, block.clear());
        final SnapshotFormat.End end = SnapshotFormat.decodeEnd(name, length, headChecksum, hasFiles, block);
        return new FileEnds(new SnapshotInfo(head, length + end.filesLength(), end.writtenMs(), end.digest()), end);
    }

    /** Fills a buffer from the file. A read error or a short file is reported as {@link SnapshotDamage}. */
    static void readFully(final String name, final SnapshotFile file, final long offset, final ByteBuffer into)
        throws IOException
    {
        final long limit = offset + into.remaining();
        try
        {
            file.read(offset, into);
        }
        catch (final ClosedChannelException closed)
        {
            throw closed;
        }
        catch (final IOException e)
        {
            throw new SnapshotDamage(name, offset, "cannot be read: " + e + ". " + ADVICE, e);
        }
        if (into.hasRemaining())
        {
            throw new SnapshotDamage(
                name, limit - into.remaining(), "the file is truncated: it should not end before byte " + limit + ". " +
                    ADVICE);
        }
    }

    /** Closes a file that was only read, and ignores any error. */
    static void close(final SnapshotFile file)
    {
        try
        {
            file.close();
        }
        catch (final IOException e)
        {
            // Nothing was written.
        }
    }
}
