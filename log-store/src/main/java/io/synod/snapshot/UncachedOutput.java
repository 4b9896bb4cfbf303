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

/**
 * Writes a new file from start to end, past the system's cache. A snapshot is as long as the state. In the cache it
 * would take memory that the machine has to find first; and as soon as much there waits for the disk, Linux writes out
 * all files, and whoever stores into a page of the journal then waits, for a second and more.
 * <p>
 * Only whole blocks can be written so. The rest of the last one goes through the cache, with the next {@link #flush}.
 * So does everything if the file system has no other way.
 */
final class UncachedOutput implements AutoCloseable
{
    private static final int MAX_LENGTH = 1 << 20;
    /**
     * The block length of nearly all file systems. If it is wrong the system refuses the first write, and the cache
     * takes it.
     */
    private static final int USUAL_BLOCK_LENGTH = 4096;

    private final FileChannel cached;
    private final int blockLength;
    private final ByteBuffer memory;
    /** What is not written yet, or not as a whole block. */
    private final ByteBuffer pending;
    /** Offset of {@link #pending} in the file. */
    private long pendingOffset;
    /** Null if the file system refuses it. */
    private FileChannel uncached;

    /**
     * Opens an empty file a second time. The caller has it open for writing as {@code cached}, and closes that later.
     */
    UncachedOutput(final Path path, final FileChannel cached) throws IOException
    {
        this.cached = cached;
        final long length = blockLengthOf(path);
        final boolean isPossible = length <= MAX_LENGTH && BitUtil.isPowerOfTwo(length);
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
            // Java looks for the mount point of the file, and a chroot may have none.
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
            // The class is missing if the program runs on the module path without the module jdk.unsupported.
            return null;
        }
    }

    /** Appends all bytes from the buffer's position to its limit. */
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

    /** Hands everything to the system. More can be written after it. */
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
                // If the reason is another one than the way of writing, the other way fails too, and says why.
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
