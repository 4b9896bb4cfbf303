// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.synod.support.Daemon;

/** Prints lines on a dedicated thread, because the thread that polls an appender must not wait for a slow reader. */
final class LinePrinter implements AutoCloseable
{
    private static final int MAX_QUEUED = 1 << 14;
    private static final long POLL_INTERVAL_MS = 500;

    private final PrintWriter out;
    private final BooleanSupplier isStopping;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
        1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemon("synod-output"));

    /**
     * The writer is buffered, and only this printer uses it until it is closed. Once {@code isStopping} returns true,
     * {@link #close} no longer waits for the reader.
     */
    LinePrinter(final PrintWriter out, final BooleanSupplier isStopping)
    {
        this.out = out;
        this.isStopping = isStopping;
    }

    void print(final String line)
    {
        thread.execute(() -> write(line));
    }

    private void write(final String line)
    {
        out.println(line);
        if (thread.getQueue().isEmpty())
        {
            out.flush();
        }
    }

    /** Whether too many lines wait for the reader. Further lines are still accepted. */
    boolean isFull()
    {
        return thread.getQueue().size() >= MAX_QUEUED;
    }

    /** Waits until all lines are printed. */
    @Override
    public void close()
    {
        thread.shutdown();
        try
        {
            boolean isPrinted = thread.awaitTermination(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
            while (!isPrinted && !isStopping.getAsBoolean())
            {
                isPrinted = thread.awaitTermination(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
