// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/** Writes a file sequentially, with periodic fsyncs and an optional rate limit. Any failure deletes the file. */
final class GrowingFile
{
    /** The number of bytes written between two fsyncs. Syncing more at once would delay the journal's fsyncs. */
    static final int FORCE_STEP = 8 * 1024 * 1024;

    private static final long SECOND_NS = 1_000_000_000;

    /** A writer that has fallen behind its rate may make up for at most this much time in a burst. */
    private static final long BURST_NS = SECOND_NS / 100;

    private final SnapshotStorage storage;
    final String name;
    private final SnapshotFile file;
    private final boolean isForced;
    private long length;
    private long unforced;
    private long bytesPerSecond = Long.MAX_VALUE;
    private long dueNs;
    private boolean isOpen = true;
    private IOException failure;

    GrowingFile(final SnapshotStorage storage, final String name, final SnapshotFile file, final boolean isForced)
    {
        this.storage = storage;
        this.name = name;
        this.file = file;
        this.isForced = isForced;
        this.dueNs = storage.nanoTime();
    }

    long length()
    {
        return length;
    }

    long timeMs()
    {
        return storage.timeMs();
    }

    void limitRate(final long newBytesPerSecond)
    {
        bytesPerSecond = newBytesPerSecond;
    }

    void write(final ByteBuffer bytes) throws IOException
    {
        checkUsable();
        final int count = bytes.remaining();
        try
        {
            file.write(length, bytes);
            length += count;
            unforced += count;
            if (unforced >= FORCE_STEP)
            {
                force();
            }
        }
        catch (final IOException e)
        {
            throw abandon(e);
        }
        pause(count);
    }

    /** Advances past bytes that the file already contains. */
    void skip(final int count)
    {
        length += count;
    }

    private void force() throws IOException
    {
        if (isForced)
        {
            file.force();
        }
        unforced = 0;
    }

    private void pause(final int count)
    {
        if (bytesPerSecond != Long.MAX_VALUE)
        {
            final long nowNs = storage.nanoTime();
            dueNs = Math.max(dueNs, nowNs - BURST_NS) + count * SECOND_NS / bytesPerSecond;
            if (dueNs > nowNs)
            {
                storage.pause(dueNs - nowNs);
            }
        }
    }

    /** Makes the contents durable and closes the file. It still has its temporary name. */
    void finish() throws IOException
    {
        checkUsable();
        try
        {
            if (file.length() != length)
            {
                throw new SnapshotDamage(name, length, "the file is " + file.length() + " bytes long instead.");
            }
            force();
            isOpen = false;
            file.close();
        }
        catch (final IOException e)
        {
            throw abandon(e);
        }
    }

    /** Reads a finished snapshot file back, and checks every byte. */
    void verify(final SnapshotInfo info) throws IOException
    {
        final PartCheck check = new PartCheck(name, info);
        final ByteBuffer part = SnapshotFormat.buffer(SnapshotFormat.MAX_PIECE_LENGTH);
        try (SnapshotFile finished = storage.open(name))
        {
            while (!check.isComplete())
            {
                final int count = (int)Math.min(part.capacity(), length - check.offset());
                FileEnds.readFully(name, finished, check.offset(), part.clear().limit(count));
                check.partLength(part, count);
                check.accept(part);
            }
        }
        catch (final IOException e)
        {
            throw abandon(e);
        }
    }

    /** Changes bytes of a finished file, durably. */
    void overwrite(final long offset, final ByteBuffer bytes) throws IOException
    {
        try (SnapshotFile finished = storage.openForWriting(name))
        {
            finished.write(offset, bytes);
            if (isForced)
            {
                finished.force();
            }
        }
    }

    void close()
    {
        if (isOpen)
        {
            isOpen = false;
            try
            {
                file.close();
            }
            catch (final IOException e)
            {
                failure = e;
            }
        }
    }

    /** Closes and deletes the file. Returns {@code reason}, so that the caller can throw it. */
    IOException abandon(final IOException reason)
    {
        close();
        failure = reason;
        try
        {
            storage.delete(name);
        }
        catch (final IOException e)
        {
            // The next startup deletes it.
            reason.addSuppressed(e);
        }
        return reason;
    }

    void checkUsable() throws IOException
    {
        if (failure != null)
        {
            throw new IOException("snapshot " + name + " was abandoned: " + failure.getMessage(), failure);
        }
        if (!isOpen)
        {
            throw new IOException("snapshot " + name + " is already closed");
        }
    }
}
