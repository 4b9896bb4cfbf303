// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.system.OperatingSystem;
import io.synod.system.PortableFiles;

/**
 * A memory-mapped file on disk. {@link #force} syncs only a given range, so that preallocated zeros are not written out
 * before records replace them. {@code ForceBenchmark} compares the ways to sync.
 */
final class DiskMapping implements Storage.MappedFile
{
    /** The buffer size of {@link #readThrough}. The buffer fits in the CPU cache, which makes reading cheaper. */
    private static final int READ_LENGTH = 256 << 10;
    private static final int PAGE_LENGTH = 4 << 10;

    private final Path path;
    private final String name;
    private final MappedByteBuffer bytes;
    private final UnsafeBuffer buffer;

    /** The channel that {@link #writeThrough} uses; null until it is needed. */
    private FileChannel writeChannel;

    /**
     * The limit on open files that the many small journals of a process share; null for other journals. It may close
     * {@link #writeChannel} at any time.
     */
    private final SharedDescriptors descriptors;

    private DiskMapping(final Path path, final MappedByteBuffer bytes, final SharedDescriptors descriptors)
    {
        this.path = path;
        this.descriptors = descriptors;
        this.name = nameOf(path);
        this.bytes = bytes;
        this.buffer = new UnsafeBuffer(bytes);
    }

    /**
     * Maps a file. This also works on an interrupted thread, such as an application thread that reads the log, and
     * preserves the interrupt status. If {@code minLength} exceeds the file's length, the mapping extends beyond the
     * file ({@link Storage#openGrowing}), and no other thread may write to the file during this call.
     */
    static DiskMapping open(
        final Path path, final FileChannel.MapMode mode, final int minLength, final SharedDescriptors descriptors)
    {
        boolean isInterrupted = false;
        try
        {
            DiskMapping mapping = null;
            while (mapping == null)
            {
                isInterrupted |= Thread.interrupted();
                mapping = openUnlessInterrupted(path, mode, minLength, descriptors);
            }
            return mapping;
        }
        finally
        {
            if (isInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static DiskMapping openUnlessInterrupted(
        final Path path, final FileChannel.MapMode mode, final int minLength, final SharedDescriptors descriptors)
    {
        final Set<StandardOpenOption> options = mode == FileChannel.MapMode.READ_ONLY ?
            Set.of(StandardOpenOption.READ) : Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
        // The mapping stays valid after the channel is closed.
        try (FileChannel channel = SpareDescriptors.open(path, options))
        {
            if (channel.size() > Integer.MAX_VALUE)
            {
                throw new StorageFault(
                    nameOf(path), "is " + channel.size() + " bytes long: a journal file has at most " +
                        Integer.MAX_VALUE + ".");
            }
            final long length = channel.size();
            final DiskMapping mapping =
                new DiskMapping(path, channel.map(mode, 0, Math.max(length, minLength)), descriptors);
            // Otherwise the file keeps its full length, as it does after a crash at this point.
            if (length < minLength && OperatingSystem.CURRENT.shrinksMappedFiles())
            {
                channel.truncate(length);
            }
            return mapping;
        }
        catch (final ClosedByInterruptException e)
        {
            return null;
        }
        catch (final IOException e)
        {
            throw DiskStorage.fault(nameOf(path), "cannot be opened", e);
        }
        finally
        {
            SpareDescriptors.refill();
        }
    }

    @Override
    public UnsafeBuffer buffer()
    {
        return buffer;
    }

    @Override
    public void writeThrough(final int offset, final ByteBuffer bytes)
    {
        final int from = bytes.position();
        boolean isInterrupted = false;
        try
        {
            while (bytes.hasRemaining())
            {
                try
                {
                    if (writeChannel == null)
                    {
                        beginWriting();
                    }
                    writeChannel.write(bytes, (long)offset + bytes.position() - from);
                }
                catch (final ClosedChannelException e)
                {
                    // An interrupt has closed the channel, or SharedDescriptors has evicted it. Reopen it and write the
                    // rest of the record.
                    isInterrupted |= Thread.interrupted();
                    endWriting();
                }
            }
        }
        catch (final IOException e)
        {
            throw DiskStorage.fault(name, "cannot be written", e);
        }
        finally
        {
            if (isInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void beginWriting() throws IOException
    {
        writeChannel = SpareDescriptors.open(path, Set.of(StandardOpenOption.WRITE));
        if (descriptors != null)
        {
            descriptors.add(writeChannel);
        }
    }

    @Override
    public void put(final int offset, final ByteBuffer bytes)
    {
        writeThrough(offset, bytes.clear());
    }

    @Override
    public void endWriting()
    {
        if (writeChannel != null)
        {
            if (descriptors != null)
            {
                descriptors.remove(writeChannel);
            }
            CloseHelper.close(writeChannel);
            writeChannel = null;
            SpareDescriptors.refill();
        }
    }

    @Override
    public void force(final int offset, final int length)
    {
        try
        {
            bytes.force(offset, length);
        }
        catch (final UncheckedIOException e)
        {
            throw DiskStorage.fault(name, "cannot be synced to disk (fsync)", e.getCause());
        }
        if (!OperatingSystem.CURRENT.flushesDriveForMappings())
        {
            flushDrive();
        }
    }

    private void flushDrive()
    {
        try
        {
            PortableFiles.sync(path);
        }
        catch (final NoSuchFileException truncated)
        {
            // No startup will read a deleted file.
        }
        catch (final IOException e)
        {
            throw DiskStorage.fault(name, "cannot be synced to disk (fsync)", e);
        }
    }

    @Override
    public void rewrite(final int offset, final int length)
    {
        // Mark each page dirty by adding 0 to it. The operation must be atomic, because the JIT compiler removes a
        // plain store of a value that was just loaded from the same address.
        for (int at = offset - offset % PAGE_LENGTH; at < offset + length; at += PAGE_LENGTH)
        {
            buffer.getAndAddLong(at, 0);
        }
    }

    @Override
    public void readThrough(final long position)
    {
        final ByteBuffer piece = ByteBuffer.allocateDirect(Math.min(READ_LENGTH, buffer.capacity() + 1));
        long at = 0;
        try (FileChannel channel = SpareDescriptors.open(path, Set.of(StandardOpenOption.READ)))
        {
            for (int read = 0; read >= 0; read = channel.read(piece.clear(), at))
            {
                at += read;
            }
        }
        catch (final IOException e)
        {
            final StorageFault fault = new StorageFault(
                name, position == StorageFault.NO_POSITION ? position : position + at,
                "cannot be read at byte " + at + " of the file or after it: " + e + ". The disk has lost data: " +
                    "replace the member.", e);
            // A subclass of IOException means a failed open or an interrupt, not damaged data.
            throw e.getClass() == IOException.class ? fault.asDamage() : fault;
        }
        finally
        {
            BufferUtil.free(piece);
        }
    }

    @Override
    public void close()
    {
        endWriting();
        // Empty the buffer first, so that a later access throws an exception instead of crashing the JVM.
        buffer.wrap(0, 0);
        BufferUtil.free(bytes);
    }

    private static String nameOf(final Path path)
    {
        return path.getFileName().toString();
    }
}
