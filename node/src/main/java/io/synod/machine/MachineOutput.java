// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.LangUtil;

/**
 * The buffered stream to which a state machine writes its snapshot. Closing it does nothing, because more data may
 * follow in the file. If the machine swallows an exception, as {@link java.io.PrintStream} does, {@link #finish}
 * rethrows it, so that a partial snapshot is never taken for a complete one.
 */
final class MachineOutput extends OutputStream
{
    private final OutputStream out;
    private final byte[] buffer = new byte[1 << 16];
    private int size;
    private Throwable failure;
    private final AtomicLong writes = new AtomicLong();

    MachineOutput(final OutputStream out)
    {
        this.out = out;
    }

    @Override
    public void write(final int value) throws IOException
    {
        if (size == buffer.length)
        {
            drain();
        }
        buffer[size++] = (byte)value;
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) throws IOException
    {
        if (length > buffer.length - size)
        {
            drain();
        }
        if (length > buffer.length)
        {
            put(bytes, offset, length);
            return;
        }
        System.arraycopy(bytes, offset, buffer, size, length);
        size += length;
    }

    /** Counts as progress, for a state machine that works for long without writing. */
    @Override
    public void flush()
    {
        writes.incrementAndGet();
    }

    private void drain() throws IOException
    {
        put(buffer, 0, size);
        size = 0;
    }

    private void put(final byte[] bytes, final int offset, final int length) throws IOException
    {
        throwFailure();
        try
        {
            out.write(bytes, offset, length);
            writes.incrementAndGet();
        }
        catch (final IOException | RuntimeException | Error ex)
        {
            failure = ex;
            throw ex;
        }
    }

    /** The number of flushes, and of writes to the underlying stream. Any thread may call this. */
    long writes()
    {
        return writes.get();
    }

    void throwFailure()
    {
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    void finish() throws IOException
    {
        drain();
        out.flush();
    }
}
