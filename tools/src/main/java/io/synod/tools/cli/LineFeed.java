// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

import io.synod.support.Daemon;

/**
 * Reads lines of input as bytes on a dedicated thread, and queues them. The thread that appends the lines must keep
 * polling its appender, so it cannot wait for a slow pipe.
 */
public final class LineFeed
{
    private static final int MAX_LINES = 1 << 14;
    private static final int MAX_BYTES = 32 << 20;

    /**
     * The lines that wait to be polled; guarded by {@code this}. The queue contains at most {@link #MAX_LINES} lines
     * and {@link #MAX_BYTES} bytes. A line above that size is accepted only into an empty queue.
     */
    private final Queue<byte[]> lines = new ArrayDeque<>();
    private final boolean keepsEveryLine;
    private long bytes;
    /** The empty lines that are held back until more text follows. Other threads read it after {@link #isRead}. */
    private long heldLines;
    private boolean hasText;
    private volatile boolean isRead;
    private volatile IOException problem;

    private LineFeed(final boolean keepsEveryLine)
    {
        this.keepsEveryLine = keepsEveryLine;
    }

    /**
     * Begins to read lines for {@link #poll}. The stream is read to its end, but not closed. Empty lines after the last
     * text are left out, because editors add them.
     */
    public static LineFeed of(final InputStream in)
    {
        return new LineFeed(false).start(in);
    }

    /** Like {@link #of}, for input in which an empty line has a meaning even at the end. */
    public static LineFeed ofEveryLine(final InputStream in)
    {
        return new LineFeed(true).start(in);
    }

    private LineFeed start(final InputStream in)
    {
        Daemon.start("synod-lines", () -> run(new LineReader(in)));
        return this;
    }

    private void run(final LineReader reader)
    {
        try
        {
            for (byte[] line = reader.next(); line != null; line = reader.next())
            {
                putOrHold(line);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final IOException ex)
        {
            problem = ex;
        }
        catch (final Throwable ex)
        {
            problem = new IOException("the input cannot be read: " + ex, ex);
        }
        finally
        {
            isRead = true;
        }
    }

    private void putOrHold(final byte[] line) throws InterruptedException
    {
        if (line.length == 0 && hasText && !keepsEveryLine)
        {
            heldLines++;
            return;
        }
        for (; heldLines > 0; heldLines--)
        {
            put(new byte[0]);
        }
        hasText |= line.length > 0;
        put(line);
    }

    private synchronized void put(final byte[] line) throws InterruptedException
    {
        while (lines.size() >= MAX_LINES || !lines.isEmpty() && bytes + line.length > MAX_BYTES)
        {
            wait();
        }
        lines.add(line);
        bytes += line.length;
    }

    /** The next line; null if there is none yet, or the input has ended. */
    public synchronized byte[] poll()
    {
        final byte[] line = lines.poll();
        if (line != null)
        {
            bytes -= line.length;
            notifyAll();
        }
        return line;
    }

    /** Whether the whole input was read, so that no line will be added. Lines may still wait to be polled. */
    public boolean isRead()
    {
        return isRead;
    }

    /** Whether the whole input was read and polled, so that {@link #poll} will never return a line again. */
    public boolean isEnded()
    {
        return isRead && waiting() == 0;
    }

    public synchronized int waiting()
    {
        return lines.size();
    }

    /** A message about the empty lines that were left out at the end of the input, if there were any. */
    public Optional<String> omission()
    {
        return isRead && heldLines > 0 ? Optional.of("left out " + heldLines +
            (heldLines == 1 ? " empty line" : " empty lines") + " at the end of the input") : Optional.empty();
    }

    /** The error that has ended the input; null if there was none. */
    public IOException problem()
    {
        return problem;
    }
}
