// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.stream.IntStream;

import io.synod.transport.aeron.Daemon;

/**
 * Reads lines as bytes, on a thread of its own, because the thread that polls an appender must not wait for a slow
 * pipe.
 */
public final class LineFeed
{
    private static final int AHEAD = 1 << 14;
    private static final int BYTES_AHEAD = 32 << 20;
    private static final int LONGEST = 16 << 20;
    private static final byte[] UTF_8_MARK = {(byte)0xEF, (byte)0xBB, (byte)0xBF};

    /**
     * Guarded by this. Holds at most {@link #AHEAD} lines, and {@link #BYTES_AHEAD} bytes unless a single line is
     * longer.
     */
    private final Queue<byte[]> lines = new ArrayDeque<>();
    private long bytes;
    private volatile boolean isRead;
    private volatile IOException problem;

    private LineFeed()
    {
    }

    /** Begins to read lines for {@link #poll}. The stream is read to its end, but not closed. */
    public static LineFeed of(final InputStream in)
    {
        final LineFeed feed = new LineFeed();
        Daemon.start("synod-lines", () -> feed.run(new BufferedInputStream(in, 1 << 16)));
        return feed;
    }

    private void run(final InputStream in)
    {
        try
        {
            skipMark(in);
            byte[] line = read(in);
            refuseUtf16(line);
            while (line != null)
            {
                put(line);
                line = read(in);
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
            problem = new IOException("it cannot be read: " + ex, ex);
        }
        finally
        {
            isRead = true;
        }
    }

    private synchronized void put(final byte[] line) throws InterruptedException
    {
        while (lines.size() >= AHEAD || !lines.isEmpty() && bytes + line.length > BYTES_AHEAD)
        {
            wait();
        }
        lines.add(line);
        bytes += line.length;
    }

    /** Skips a byte order mark, with which some editors begin a file. It is not a part of the first line. */
    private static void skipMark(final InputStream in) throws IOException
    {
        in.mark(UTF_8_MARK.length);
        for (final byte expected : UTF_8_MARK)
        {
            if (in.read() != (expected & 0xFF))
            {
                in.reset();
                return;
            }
        }
    }

    private static void refuseUtf16(final byte... firstLine) throws IOException
    {
        final int mark = firstLine == null || firstLine.length < 2 ? 0 :
            (firstLine[0] & 0xFF) << 8 | firstLine[1] & 0xFF;
        final boolean isMarked = mark == 0xFEFF || mark == 0xFFFE;
        if (isMarked && IntStream.range(2, firstLine.length).anyMatch(i -> firstLine[i] == 0))
        {
            throw new IOException("the input is UTF-16: save it as UTF-8, or convert it: iconv -f UTF-16 -t UTF-8");
        }
    }

    /** Reads a line without its LF or CRLF; null at the end of the stream. */
    private static byte[] read(final InputStream in) throws IOException
    {
        final ByteArrayOutputStream line = new ByteArrayOutputStream(128);
        int next = in.read();
        if (next < 0)
        {
            return null;
        }
        while (next >= 0 && next != '\n')
        {
            if (line.size() >= LONGEST)
            {
                throw new IOException("a line of more than " + LONGEST + " bytes: no command can be so long");
            }
            line.write(next);
            next = in.read();
        }
        final byte[] bytes = line.toByteArray();
        final boolean isCrLf = next == '\n' && bytes.length > 0 && bytes[bytes.length - 1] == '\r';
        return isCrLf ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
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

    /** Number of lines that can be polled now. */
    public synchronized int waiting()
    {
        return lines.size();
    }

    /** The error that has ended the input; null if there was none. */
    public IOException problem()
    {
        return problem;
    }
}
