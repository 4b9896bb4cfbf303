// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * A file of zeros that is shortened when somebody needs its space on a full disk, and extended again when there is free
 * space. Its contents mean nothing, so it is never synced, and may be deleted while the node is stopped. Thread-safe.
 */
final class DiskReserve
{
    /** For the blocks of directories and inodes, and for files that are written at the same time. */
    private static final int MARGIN = 64 << 10;
    private static final int STEP_LENGTH = 1 << 20;

    /** Space that was given up stays free for this long, so that it can be used. */
    private static final long GRACE_NS = 2_000_000_000L;

    private final Path path;
    private final long wanted;
    private volatile long length;
    private boolean isPaused;
    private long pausedNs;

    DiskReserve(final Path path, final long wanted)
    {
        this.path = path;
        this.wanted = wanted;
        length = path.toFile().length();
    }

    long lacking()
    {
        return Math.max(0, wanted - length);
    }

    /** Returns whether this many bytes are free, after giving up as much as that takes if the file has enough. */
    boolean draw(final long needed)
    {
        return usable() >= needed + MARGIN || giveUp(needed);
    }

    private synchronized boolean giveUp(final long needed)
    {
        final long usable = usable();
        if (usable + length < needed)
        {
            return false;
        }
        isPaused = true;
        pausedNs = System.nanoTime();
        try (FileChannel channel = SpareDescriptors.open(path, Set.of(StandardOpenOption.WRITE)))
        {
            length = channel.truncate(Math.max(0, length - Math.max(0, needed + MARGIN - usable))).size();
            return true;
        }
        catch (final IOException gone)
        {
            // The caller reports a full disk, and tries again.
            length = path.toFile().length();
            return usable >= needed;
        }
        finally
        {
            SpareDescriptors.refill();
        }
    }

    /** Extends the file by one step if it is too short and all the rest fits. Returns false if it did not. */
    boolean refill()
    {
        return lacking() > 0 && extend();
    }

    private synchronized boolean extend()
    {
        if (isPaused && System.nanoTime() - pausedNs < GRACE_NS)
        {
            return false;
        }
        isPaused = usable() < lacking() + MARGIN || !tryWrite((int)Math.min(STEP_LENGTH, lacking()));
        pausedNs = System.nanoTime();
        return !isPaused;
    }

    private synchronized boolean tryWrite(final int more)
    {
        try (FileChannel channel = SpareDescriptors.open(
            path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), DiskStorage.rights("rw-------")))
        {
            final ByteBuffer zeros = ByteBuffer.allocate(SegmentMaker.PIECE_LENGTH);
            final long limit = length + more;
            while (length < limit)
            {
                final int written =
                    channel.write(zeros.clear().limit((int)Math.min(zeros.capacity(), limit - length)), length);
                length = length + written;
            }
            return true;
        }
        catch (final IOException noRoom)
        {
            // Other files were quicker. A disk that fails is reported by the journals.
            return false;
        }
        finally
        {
            SpareDescriptors.refill();
        }
    }

    long usable()
    {
        return path.getParent().toFile().getUsableSpace();
    }
}
