// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * Reserves disk space with a file of zeros. The file shrinks when a caller needs space on a full disk, and grows again
 * when space is free. Its contents do not matter, so it is never synced, and may be deleted while the node is stopped.
 * Thread-safe.
 */
final class DiskReserve
{
    /** Extra space for directory blocks, inodes, and files that are written concurrently. */
    private static final int MARGIN = 64 << 10;
    private static final int STEP_LENGTH = 1 << 20;

    /** How long released space stays free before the file grows again, so that the caller can use it. */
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

    /**
     * Tries to make this many bytes available on the disk, and returns whether they are. Shrinks the file only if that
     * is necessary and frees enough.
     */
    boolean ensureFree(final long needed)
    {
        return usable() >= needed + MARGIN || shrink(needed);
    }

    private synchronized boolean shrink(final long needed)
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
            // The file could not be shrunk. If space is still short, the caller reports a full disk and retries.
            length = path.toFile().length();
            return usable >= needed;
        }
        finally
        {
            SpareDescriptors.refill();
        }
    }

    /** Extends the file by one step, if it is too short and its full length would fit. Returns whether it grew. */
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
            final ByteBuffer zeros = ByteBuffer.allocate(SegmentAllocator.PIECE_LENGTH);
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
            // Other files took the space first. If the disk has failed, the journals report that.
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
