// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

import org.agrona.LangUtil;

/**
 * What a state machine reads its snapshot from. Buffered. The machine may close it, which does nothing. If it overlooks
 * an exception of the stream behind this one, {@link #throwFailure} throws it again.
 */
final class MachineInput extends InputStream
{
    /** The smallest buffer that streams of the JDK read into. */
    private static final int SMALLEST_BUFFER = 512;

    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private int next;
    private int limit;
    private int lastRequest;
    private Throwable failure;

    MachineInput(final InputStream in)
    {
        this.in = in;
    }

    @Override
    public int read() throws IOException
    {
        lastRequest = 1;
        return fill() ? buffer[next++] & 0xff : -1;
    }

    @Override
    public int read(final byte[] bytes, final int offset, final int length) throws IOException
    {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length == 0)
        {
            return 0;
        }
        lastRequest = length;
        if (!fill())
        {
            return -1;
        }
        final int count = Math.min(length, limit - next);
        System.arraycopy(buffer, next, bytes, offset, count);
        next += count;
        return count;
    }

    @Override
    public int available()
    {
        return limit - next;
    }

    /** Reads on if the buffer is empty. Returns false at the end of the stream. */
    private boolean fill() throws IOException
    {
        throwFailure();
        try
        {
            while (next == limit)
            {
                final int count = in.read(buffer, 0, buffer.length);
                if (count < 0)
                {
                    return false;
                }
                next = 0;
                limit = count;
            }
            return true;
        }
        catch (final IOException | RuntimeException | Error ex)
        {
            failure = ex;
            throw ex;
        }
    }

    /** Throws what the stream behind this one has thrown, if it has. */
    void throwFailure()
    {
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    /**
     * Whether the machine has left something unread. A machine that reads through a buffer of its own may leave less
     * than that buffer holds: {@link java.util.zip.GZIPInputStream} does not read its checksum before it is asked for
     * more than there is.
     */
    boolean skipUnread() throws IOException
    {
        final int tolerated = lastRequest < SMALLEST_BUFFER ? 0 : lastRequest - 1;
        int unread = 0;
        while (unread <= tolerated && fill())
        {
            unread += limit - next;
            next = limit;
        }
        return unread > tolerated;
    }
}
