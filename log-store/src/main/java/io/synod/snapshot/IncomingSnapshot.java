// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

import static io.synod.snapshot.SnapshotFormat.MAX_PIECE_LENGTH;

/**
 * Receives a snapshot from a peer. Only verified pieces (checksummed chunks) are written to the file, so an interrupted
 * transfer can be resumed: keep this object open across a lost connection, or call {@link SnapshotStore#receive} again
 * after a restart. Not thread-safe.
 */
public final class IncomingSnapshot implements AutoCloseable
{
    private final SnapshotStore store;
    private final SnapshotInfo offered;
    private final GrowingFile file;
    private final PartCheck check;
    private final ByteBuffer part;
    /** Null until the snapshot file is complete, and if no files are attached to it. */
    private IncomingFiles files;
    private boolean isClosed;

    IncomingSnapshot(
        final SnapshotStore store, final SnapshotInfo offered, final GrowingFile file, final PartCheck check,
        final ByteBuffer part)
    {
        this.store = store;
        this.offered = offered;
        this.file = file;
        this.check = check;
        this.part = part.clear();
    }

    /** What the peer offered. */
    public SnapshotInfo info()
    {
        return offered;
    }

    /**
     * Returns the offset of the next byte that is needed, or the snapshot's length if all have arrived. It jumps over
     * attached files that the store already has.
     */
    public long nextOffset()
    {
        return files == null ? check.offset() + part.position() : files.nextOffset();
    }

    /**
     * Accepts the next bytes of the file, in chunks of any length. Returns false and changes nothing unless the offset
     * is {@link #nextOffset}.
     *
     * @throws SnapshotDamage if the bytes are damaged. {@link #nextOffset} then points to the damaged piece, which can
     *     be sent again. If the piece arrives damaged again, the peer's file is damaged.
     * @throws SnapshotDiskFull if the disk is full. The partial file is then deleted.
     */
    public boolean write(final long offset, final DirectBuffer buffer, final int index, final int length)
        throws IOException
    {
        file.checkUsable();
        if (offset != nextOffset())
        {
            return false;
        }
        if (length > offered.length() - offset)
        {
            throw new SnapshotDamage(file.name, offset, length + " bytes arrived, but the snapshot ends at " +
                offered.length() + ". Ask another peer.");
        }
        while (nextOffset() < offset + length)
        {
            final int taken = (int)(nextOffset() - offset);
            if (files == null)
            {
                take(buffer, index + taken, length - taken);
                beginFiles();
            }
            else
            {
                takeFile(buffer, index + taken, length - taken);
            }
        }
        return true;
    }

    private void beginFiles() throws IOException
    {
        if (check.isComplete() && check.files().length() > 0)
        {
            files = new IncomingFiles(store.pool, check.files(), file.name, check.offset());
            // The files of an abandoned transfer must not count against the free space.
            store.deleteUnheld();
            final long missing = files.missingLength();
            final long free = store.pool.storage.freeBytes();
            if (free != SnapshotDiskFull.UNKNOWN && free < missing)
            {
                throw file.abandon(new SnapshotDiskFull(file.name, check.offset(), missing, free, null));
            }
        }
    }

    private void takeFile(final DirectBuffer buffer, final int index, final int length) throws IOException
    {
        try
        {
            files.take(buffer, index, length, part);
        }
        catch (final IOException failure)
        {
            throw failure instanceof SnapshotDamage ? failure : file.abandon(failure);
        }
    }

    private void take(final DirectBuffer buffer, final int index, final int length) throws IOException
    {
        try
        {
            final int missing = check.partLength(part, part.position()) - part.position();
            final int count = Math.min(missing, length);
            buffer.getBytes(index, part, count);
            if (part.position() == check.partLength(part, part.position()))
            {
                check.accept(part);
                file.write(part.flip());
                part.clear();
            }
        }
        catch (final SnapshotDamage damage)
        {
            part.clear();
            throw damage;
        }
    }

    /** Makes the snapshot durable and adds it to the store. All its bytes were verified on arrival. */
    public SnapshotInfo finish() throws IOException
    {
        if (nextOffset() < offered.length())
        {
            throw new IllegalStateException("snapshot " + file.name + " cannot be finished: " + nextOffset() +
                " of its " + offered.length() + " bytes are here");
        }
        file.finish();
        store.publish(file, offered, check.files());
        close();
        return offered;
    }

    /** Closes and deletes the partial file, and the attached files that only this snapshot needs. */
    public void discard()
    {
        file.abandon(new IOException("it is no longer needed"));
        close();
    }

    /** Closes the partial file but keeps it, so that the transfer can be resumed. */
    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            if (files != null)
            {
                files.close();
            }
            file.close();
            store.onIncomingClosed();
        }
    }

    /** Starts or resumes the transfer of a snapshot, and deletes the partial files of all other snapshots. */
    static IncomingSnapshot open(
        final SnapshotStore store, final SnapshotStorage storage, final SnapshotInfo offered, final ByteBuffer part,
        final boolean isForced) throws IOException
    {
        final String name = SnapshotNames.received(offered);
        boolean isResumed = false;
        for (final String other : storage.list())
        {
            if (other.equals(name))
            {
                isResumed = true;
            }
            else if (SnapshotNames.isReceived(other))
            {
                storage.delete(other);
            }
        }
        final SnapshotFile source = isResumed ? storage.openForWriting(name) : storage.create(name);
        final GrowingFile file = new GrowingFile(storage, name, source, isForced);
        final PartCheck check = new PartCheck(name, offered);
        try
        {
            final long missing = offered.length() - source.length() - store.pool.length();
            final long free = storage.freeBytes();
            if (free != SnapshotDiskFull.UNKNOWN && free < missing)
            {
                throw file.abandon(new SnapshotDiskFull(name, source.length(), missing, free, null));
            }
            resume(source, file, check, part, isForced);
        }
        catch (final IOException e)
        {
            file.close();
            throw e;
        }
        final IncomingSnapshot incoming = new IncomingSnapshot(store, offered, file, check, part);
        incoming.beginFiles();

        return incoming;
    }

    /**
     * Verifies the part of the file that was received before the transfer was interrupted. If fsync is enabled, this
     * also rewrites that part, because after a failed fsync the page cache can show bytes that are not on disk.
     */
    private static void resume(
        final SnapshotFile source, final GrowingFile file, final PartCheck check, final ByteBuffer part,
        final boolean isRewritten) throws IOException
    {
        final long length = source.length();
        try
        {
            while (!check.isComplete() && check.offset() < length)
            {
                final int available = (int)Math.min(MAX_PIECE_LENGTH, length - check.offset());
                FileEnds.readFully(file.name, source, check.offset(), part.clear().limit(available));
                final int partLength = check.partLength(part, available);
                if (partLength > available)
                {
                    return;
                }
                check.accept(part);
                if (isRewritten)
                {
                    file.write(part.position(0).limit(partLength));
                }
                else
                {
                    file.skip(partLength);
                }
            }
        }
        catch (final SnapshotDamage damage)
        {
            // Stop at the damaged piece. The peer sends the file again from there.
            part.clear();
        }
    }
}
