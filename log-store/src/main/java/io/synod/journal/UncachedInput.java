// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.IntConsumer;

import com.sun.nio.file.ExtendedOpenOption;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;
import io.synod.system.OperatingSystem;

/**
 * Reads files with direct I/O. The page cache would hide damage on the disk, and filling it with old records would
 * evict the ones in use. Where the file system has no direct I/O, this class reads through the cache. Not thread-safe.
 */
@Internal
public final class UncachedInput implements ScanInput, AutoCloseable
{
    private static final int BLOCK_LENGTH = 4096;
    private static final int READ_LENGTH = 256 << 10;

    private final IntConsumer beforeRead;
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private Path directory;
    private Path path;
    private FileChannel channel;
    private long wantedLength;
    private boolean isDirect = true;

    /** Whether a direct read has ever succeeded. From then on, a failed one is the disk's fault. */
    private boolean hasReadDirectly;

    /** The allocated buffer, and its aligned part, which contains the file from {@link #windowOffset} on. */
    private ByteBuffer memory;
    private ByteBuffer window;
    private long windowOffset;
    private int windowLength;

    /** {@code beforeRead} gets the length of each read from the disk. It may pause, or throw to end the scan. */
    public UncachedInput(final IntConsumer beforeRead)
    {
        this.beforeRead = beforeRead;
    }

    /** Sets the directory of the files that are opened next. */
    public UncachedInput in(final Path newDirectory)
    {
        directory = newDirectory;
        return this;
    }

    @Override
    public void open(final String name, final long length) throws IOException
    {
        closeFile();
        path = directory.resolve(name);
        wantedLength = length;
        channel = FileChannel.open(path, StandardOpenOption.READ);
        if (isDirect)
        {
            openDirectly();
        }
    }

    private void openDirectly()
    {
        try
        {
            if (!OperatingSystem.CURRENT.hasDirectIo() || BLOCK_LENGTH % Files.getFileStore(path).getBlockSize() != 0)
            {
                // The JDK would reject the reads that are not aligned to such blocks, and that would look like damage.
                isDirect = false;
                return;
            }
            final FileChannel direct = FileChannel.open(path, StandardOpenOption.READ, ExtendedOpenOption.DIRECT);
            closeFile();
            channel = direct;
        }
        catch (final IOException | UnsupportedOperationException | NoClassDefFoundError refused)
        {
            // ExtendedOpenOption is missing on a module path without jdk.unsupported.
            isDirect = hasReadDirectly;
        }
    }

    @Override
    public UnsafeBuffer read(final long offset, final int length) throws IOException
    {
        if (offset < windowOffset || offset + length > windowOffset + windowLength)
        {
            final long from = offset & -BLOCK_LENGTH;
            final long limit = Math.max(offset + length, Math.min(wantedLength, from + READ_LENGTH));
            load(from, BitUtil.align((int)(limit - from), BLOCK_LENGTH));
            if (offset + length > windowOffset + windowLength)
            {
                throw new EOFException(path + " ends at byte " + (windowOffset + windowLength));
            }
        }
        view.wrap(window, (int)(offset - windowOffset), length);
        return view;
    }

    /** Moves the window forward, keeping the blocks that it has read already. */
    private void load(final long from, final int length) throws IOException
    {
        int kept = from < windowOffset ? 0 : (int)Math.max(0, windowOffset + windowLength - from) & -BLOCK_LENGTH;
        if (window == null || window.capacity() < length)
        {
            kept = 0;
            BufferUtil.free(memory);
            memory = ByteBuffer.allocateDirect(Math.max(READ_LENGTH, 2 * length) + BLOCK_LENGTH);
            window = memory.alignedSlice(BLOCK_LENGTH);
        }
        else if (kept > 0)
        {
            window.clear().position((int)(from - windowOffset)).limit(window.position() + kept).compact();
        }
        windowOffset = from;
        windowLength = 0;
        beforeRead.accept(length - kept);
        window.clear().position(kept).limit(length);
        boolean isAtEnd = false;
        while (window.hasRemaining() && !isAtEnd)
        {
            isAtEnd = readSome() <= 0 || isDirect && window.position() % BLOCK_LENGTH != 0;
        }
        windowLength = window.position();
        window.clear();
    }

    private int readSome() throws IOException
    {
        try
        {
            final int length = channel.read(window, windowOffset + window.position());
            hasReadDirectly = isDirect;
            return length;
        }
        catch (final IOException failure)
        {
            if (!isDirect || hasReadDirectly)
            {
                throw failure;
            }
            // The file system may need another alignment.
            isDirect = false;
            channel.close();
            channel = FileChannel.open(path, StandardOpenOption.READ);
            return readSome();
        }
    }

    /** Closes the open file, whose disk space is otherwise not freed when it is deleted. */
    public void closeFile()
    {
        CloseHelper.quietClose(channel);
        channel = null;
        windowLength = 0;
    }

    /** Also frees the buffer. The input can be used again. */
    @Override
    public void close()
    {
        closeFile();
        view.wrap(0, 0);
        BufferUtil.free(memory);
        memory = null;
        window = null;
    }
}
