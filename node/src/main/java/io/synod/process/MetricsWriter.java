// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.support.Daemon;
import io.synod.support.PrivateFiles;

/**
 * Copies a node's metrics from memory to the {@link MetricsFile} ten times a second, with write calls on a dedicated
 * thread. The file is not mapped, because the first store into the mapping after each writeback could block on the
 * disk, in the middle of Java code. A thread blocked there cannot reach a safepoint, so a stalled disk would freeze the
 * whole process at the next garbage collection.
 */
final class MetricsWriter implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long END_TIMEOUT_MS = 2_000;
    private static final int BLOCK_LENGTH = 4 << 10;

    private final ByteBuffer memory;
    private final UnsafeBuffer values;
    /** A copy of the file's contents. */
    private final ByteBuffer written;
    private final UnsafeBuffer writtenValues;
    private final FileChannel file;
    private final Thread thread;
    private volatile boolean isClosed;

    private MetricsWriter(final ByteBuffer memory, final FileChannel file, final String threadName)
    {
        this.memory = memory.duplicate();
        this.file = file;
        values = new UnsafeBuffer(memory);
        written = ByteBuffer.allocateDirect(memory.capacity());
        writtenValues = new UnsafeBuffer(written);
        thread = new Daemon(threadName).newThread(this::run);
    }

    /**
     * Creates the file, copies the whole buffer into it, and starts the thread that writes the changes. The buffer's
     * length must be a multiple of 4 KiB.
     *
     * @throws IOException if the file exists, or there is no space for it.
     */
    static MetricsWriter start(final Path path, final ByteBuffer memory, final String threadName) throws IOException
    {
        final FileChannel file = FileChannel.open(PrivateFiles.createFile(path), StandardOpenOption.WRITE);
        try
        {
            final MetricsWriter writer = new MetricsWriter(memory, file, threadName);
            writer.write(0, memory.capacity());
            writer.thread.start();
            return writer;
        }
        catch (final IOException | Error ex)
        {
            CloseHelper.quietClose(file);
            throw ex;
        }
    }

    private void run()
    {
        while (!isClosed)
        {
            writeChanges();
            LockSupport.parkNanos(this, INTERVAL_NS);
        }
        writeChanges();
        CloseHelper.quietClose(file);
    }

    private void writeChanges()
    {
        try
        {
            int change = nextChange(0);
            while (change >= 0)
            {
                final int block = change - change % BLOCK_LENGTH;
                write(block, BLOCK_LENGTH);
                change = nextChange(block + BLOCK_LENGTH);
            }
        }
        catch (final Throwable ex)
        {
            // Out of memory or space, or a disk failure, which other threads report. The next attempt may succeed.
            return;
        }
    }

    /** Returns the first offset from {@code from} on at which the memory differs from the file, or -1 if none does. */
    private int nextChange(final int from)
    {
        final int offset = memory.clear().position(from).mismatch(written.clear().position(from));
        return offset < 0 ? offset : from + offset;
    }

    private void write(final int offset, final int length) throws IOException
    {
        for (int i = offset; i < offset + length; i += Long.BYTES)
        {
            // Copies each value atomically.
            writtenValues.putLong(i, values.getLongVolatile(i));
        }
        written.clear().position(offset).limit(offset + length);
        while (written.hasRemaining())
        {
            file.write(written, written.position());
        }
    }

    /** Writes the last changes, but does not wait long for a stalled disk. */
    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Daemon.join(thread, END_TIMEOUT_MS);
    }
}
