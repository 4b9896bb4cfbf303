// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.synod.support.Daemon;

/**
 * Prints lines on a dedicated thread. The thread that appends must keep polling its appender, so it cannot wait for a
 * slow reader of the output.
 */
final class LinePrinter implements AutoCloseable
{
    private static final int MAX_QUEUED = 1 << 14;
    private static final long POLL_INTERVAL_MS = 500;

    private final PrintWriter out;
    private final BooleanSupplier isStopping;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
        1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemon("synod-output"));

    /**
     * Creates a printer for a buffered writer. Nothing else may use the writer until the printer is closed. Once {@code
     * isStopping} returns true, {@link #close} no longer waits for the remaining lines to be printed.
     */
    LinePrinter(final PrintWriter out, final BooleanSupplier isStopping)
    {
        this.out = out;
        this.isStopping = isStopping;
    }

    void print(final String line)
    {
        thread.execute(() ->
        {
            out.println(line);
            if (thread.getQueue().isEmpty())
            {
                out.flush();
            }
        });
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
