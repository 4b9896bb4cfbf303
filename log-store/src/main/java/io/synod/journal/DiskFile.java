// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.Consumer;

import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.system.PortableFiles;

/**
 * A new journal file on disk, while it is being preallocated. It is filled with zeros, so that its disk blocks exist
 * before it is mapped. The zeros are written in fixed-size pieces.
 */
final class DiskFile implements Storage.NewFile
{
    /** Zeros are synced in parts of this length. One fsync at the end would delay those of records for too long. */
    private static final int SYNC_LENGTH = 1 << 20;

    private final Path path;
    private final int length;
    private final Consumer<IOException> onDiskFull;
    private final boolean isReused;

    /** One piece of zeros. It is freed explicitly, because a process that does not allocate may never run a GC. */
    private final ByteBuffer zeros;

    private FileChannel channel;
    private int filled;
    private int synced;
    private boolean isBegun;

    DiskFile(
        final Path path,
        final int length,
        final int pieceLength,
        final Consumer<IOException> onDiskFull,
        final boolean isReused)
    {
        this.path = path;
        this.length = length;
        this.onDiskFull = onDiskFull;
        this.isReused = isReused;
        this.zeros = ByteBuffer.allocateDirect(Math.min(length, pieceLength));
    }

    @Override
    public boolean begin(final UnsafeBuffer head)
    {
        try
        {
            channel = openChannel();
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
            {
                file.setLength(length);
            }
            // Write a whole piece of zeros before the header, because the size of the first write determines the unit
            // in which Linux caches that part of the file.
            fillTo(Math.min(length, zeros.capacity()));
            put(0, head);
            isBegun = true;
            return true;
        }
        catch (final IOException failure)
        {
            return onWriteFailed(failure);
        }
    }

    @Override
    public boolean fill(final int fillLength)
    {
        try
        {
            if (channel == null)
            {
                channel = openChannel();
            }
            fillTo((int)Math.min(length, (long)filled + fillLength));
            if (!isBegun && length > zeros.capacity() && (filled - synced >= SYNC_LENGTH || filled == length))
            {
                channel.force(false);
                synced = filled;
            }
            return true;
        }
        catch (final IOException failure)
        {
            return onWriteFailed(failure);
        }
    }

    private void fillTo(final int limit) throws IOException
    {
        while (filled < limit)
        {
            zeros.position(0).limit(Math.min(zeros.capacity(), limit - filled));
            filled += channel.write(zeros, filled);
        }
    }

    /** Deletes the file after a failed write. Returns false if the disk is full, and throws if it is broken. */
    private boolean onWriteFailed(final IOException failure)
    {
        final boolean isDiskFull = channel == null || DiskStorage.isDiskFull(path, failure, length - filled);
        remove();
        if (!isDiskFull)
        {
            throw DiskStorage.fault(path.getFileName().toString(), "cannot be preallocated", failure);
        }
        onDiskFull.accept(failure);
        return false;
    }

    @Override
    public boolean isFilled()
    {
        return filled == length;
    }

    @Override
    public void write(final int offset, final UnsafeBuffer bytes)
    {
        try
        {
            put(offset, bytes);
        }
        catch (final IOException e)
        {
            throw DiskStorage.fault(path.getFileName().toString(), "cannot be written", e);
        }
    }

    private void put(final int offset, final UnsafeBuffer bytes) throws IOException
    {
        final byte[] copy = new byte[bytes.capacity()];
        bytes.getBytes(0, copy);
        final ByteBuffer source = ByteBuffer.wrap(copy);
        while (source.hasRemaining())
        {
            channel.write(source, offset + source.position());
        }
    }

    @Override
    public void finish()
    {
        try (FileChannel closed = channel)
        {
            if (!isBegun)
            {
                closed.force(true);
            }
            BufferUtil.free(zeros);
        }
        catch (final IOException e)
        {
            throw DiskStorage.fault(path.getFileName().toString(), "cannot be synced to disk (fsync)", e);
        }
        finally
        {
            SpareDescriptors.refill();
        }
    }

    @Override
    public void abandon()
    {
        if (channel != null && channel.isOpen())
        {
            remove();
        }
    }

    private FileChannel openChannel() throws IOException
    {
        if (isReused)
        {
            return SpareDescriptors.open(path, Set.of(StandardOpenOption.WRITE));
        }
        PortableFiles.delete(path);
        return SpareDescriptors.open(
            path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), DiskStorage.rights("rw-------"));
    }

    private void remove()
    {
        try
        {
            CloseHelper.close(channel);
            BufferUtil.free(zeros);
            PortableFiles.delete(path);
        }
        catch (final IOException e)
        {
            throw DiskStorage.fault(path.getFileName().toString(), "cannot be removed", e);
        }
    }
}
