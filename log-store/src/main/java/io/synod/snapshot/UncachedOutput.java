// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

import com.sun.nio.file.ExtendedOpenOption;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

import io.synod.system.OperatingSystem;

/**
 * Writes a new file sequentially with direct I/O, bypassing the page cache. A snapshot is as large as the state, so
 * caching it would take much memory. Worse, a large number of dirty pages makes Linux write back all files, and a write
 * to a mapped journal page can then block for a second or more.
 * <p>
 * Direct I/O writes only whole blocks, so {@link #flush} writes the last partial block through the cache. Everything
 * goes through the cache if the file system does not support direct I/O.
 */
final class UncachedOutput implements AutoCloseable
{
    private static final int MAX_LENGTH = 1 << 20;
    /**
     * The block length to assume if the real one is unknown. Nearly all file systems use it. If it is wrong, the first
     * direct write fails, and the page cache is used instead.
     */
    private static final int USUAL_BLOCK_LENGTH = 4096;

    private final FileChannel cached;
    private final int blockLength;
    private final ByteBuffer memory;
    /** The bytes that have not yet been written as part of a whole block. */
    private final ByteBuffer pending;
    /** Offset of {@link #pending} in the file. */
    private long pendingOffset;
    /** The channel for direct I/O, or null if the file system does not support that. */
    private FileChannel uncached;

    /**
     * Opens a second channel to an empty file, for direct I/O. {@code cached} is the caller's ordinary channel to the
     * file, which the caller must close.
     */
    UncachedOutput(final Path path, final FileChannel cached) throws IOException
    {
        this.cached = cached;
        final long length = blockLengthOf(path);
        final boolean isPossible =
            OperatingSystem.CURRENT.hasDirectIo() && length <= MAX_LENGTH && BitUtil.isPowerOfTwo(length);
        blockLength = isPossible ? (int)length : 1;
        uncached = isPossible ? open(path) : null;
        memory = ByteBuffer.allocateDirect(MAX_LENGTH + blockLength);
        pending = memory.alignedSlice(blockLength).limit(MAX_LENGTH).slice();
    }

    private static long blockLengthOf(final Path path)
    {
        try
        {
            return Files.getFileStore(path).getBlockSize();
        }
        catch (final IOException | UnsupportedOperationException unknown)
        {
            // This can fail in a chroot, where Java may not find the file's mount point.
            return USUAL_BLOCK_LENGTH;
        }
    }

    private static FileChannel open(final Path path)
    {
        try
        {
            return FileChannel.open(path, Set.of(StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT));
        }
        catch (final IOException | UnsupportedOperationException | NoClassDefFoundError refused)
        {
            // Do without direct I/O. ExtendedOpenOption is missing on a module path without jdk.unsupported.
            return null;
        }
    }

    void write(final ByteBuffer from) throws IOException
    {
        final int end = from.limit();
        while (from.position() < end)
        {
            pending.put(from.limit(Math.min(end, from.position() + pending.remaining())));
            if (!pending.hasRemaining())
            {
                writeBlocks();
            }
        }
    }

    /** Passes all pending bytes to the operating system. More can be written afterwards. */
    void flush() throws IOException
    {
        writeBlocks();
        writeFully(cached, pending.duplicate().flip(), pendingOffset);
    }

    /** Writes the whole blocks, and keeps the rest. */
    private void writeBlocks() throws IOException
    {
        final ByteBuffer blocks = pending.duplicate().flip();
        blocks.limit(blocks.limit() & -blockLength);
        if (uncached != null)
        {
            try
            {
                writeFully(uncached, blocks, pendingOffset);
            }
            catch (final IOException refused)
            {
                // Fall back to the cache. If direct I/O was not the cause, that write fails too and reports the error.
                uncached.close();
                uncached = null;
            }
        }
        writeFully(cached, blocks, pendingOffset);
        pending.flip().position(blocks.limit()).compact();
        pendingOffset += blocks.limit();
    }

    private static void writeFully(final FileChannel channel, final ByteBuffer bytes, final long offset)
        throws IOException
    {
        while (bytes.hasRemaining())
        {
            channel.write(bytes, offset + bytes.position());
        }
    }

    @Override
    public void close() throws IOException
    {
        BufferUtil.free(memory);
        CloseHelper.close(uncached);
    }
}
