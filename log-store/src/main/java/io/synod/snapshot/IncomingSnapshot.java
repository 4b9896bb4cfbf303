// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

import static io.synod.snapshot.SnapshotFormat.MAX_PIECE_LENGTH;

/**
 * A snapshot that a peer sends. Only checked pieces reach the file, so what is there can be continued after a break:
 * keep this open over a break of the connection; after a restart {@link SnapshotStore#receive} continues it. For one
 * thread.
 */
public final class IncomingSnapshot implements AutoCloseable
{
    private final SnapshotStore store;
    private final SnapshotInfo offered;
    private final GrowingFile file;
    private final PartCheck check;
    private final ByteBuffer part;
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

    /** Offset of the next byte that is needed; the length of the snapshot if all are here. */
    public long nextOffset()
    {
        return check.offset() + part.position();
    }

    /**
     * Takes the next bytes of the file, in any lengths. Returns false, with nothing changed, if the offset is not the
     * next one.
     *
     * @throws SnapshotDamage if the bytes are damaged. {@link #nextOffset} is then where the damaged piece begins, and
     *     it can be sent again. If it is refused again, the peer's file is damaged.
     * @throws SnapshotDiskFull if there is no room. What was received is deleted then.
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
        int taken = 0;
        while (taken < length)
        {
            taken += take(buffer, index + taken, length - taken);
        }
        return true;
    }

    private int take(final DirectBuffer buffer, final int index, final int length) throws IOException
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
            return count;
        }
        catch (final SnapshotDamage damage)
        {
            part.clear();
            throw damage;
        }
    }

    /**
     * Makes the snapshot durable, and one of the member's own, as if it had written it. All of it was checked when it
     * came.
     */
    public SnapshotInfo finish() throws IOException
    {
        if (!check.isComplete())
        {
            throw new IllegalStateException("snapshot " + file.name + " cannot be finished: " + nextOffset() +
                " of its " + offered.length() + " bytes are here");
        }
        file.finish();
        store.publish(file, offered);
        close();
        return offered;
    }

    /** Closes and deletes what was received. */
    public void discard()
    {
        if (!isClosed)
        {
            file.giveUp(new IOException("it was discarded"));
            close();
        }
    }

    /** Leaves what was received, so that it can be continued. */
    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            file.close();
            store.onIncomingClosed();
        }
    }

    /** Continues the part that is there of the same snapshot, and deletes those of others. */
    static IncomingSnapshot open(
        final SnapshotStore store, final SnapshotStorage storage, final SnapshotInfo offered, final ByteBuffer part,
        final boolean isForced) throws IOException
    {
        final String name = SnapshotNames.received(offered);
        boolean isThere = false;
        for (final String other : storage.list())
        {
            if (other.equals(name))
            {
                isThere = true;
            }
            else if (SnapshotNames.isReceived(other))
            {
                storage.delete(other);
            }
        }
        final SnapshotFile source = isThere ? storage.openForWriting(name) : storage.create(name);
        final GrowingFile file = new GrowingFile(storage, name, source, isForced);
        final PartCheck check = new PartCheck(name, offered);
        try
        {
            final long missing = offered.length() - source.length();
            final long free = storage.freeBytes();
            if (free != SnapshotDiskFull.UNKNOWN && free < missing)
            {
                throw file.giveUp(new SnapshotDiskFull(name, source.length(), missing, free, null));
            }
            resume(source, file, check, part, isForced);
        }
        catch (final IOException e)
        {
            file.close();
            throw e;
        }
        return new IncomingSnapshot(store, offered, file, check, part);
    }

    /**
     * Reads the sound part of a file that was received before. Writes it again if files are forced: after a force that
     * failed, the system shows bytes that the disk does not have.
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
            // From here on the peer sends it again.
            part.clear();
        }
    }
}
