// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

import org.agrona.LangUtil;

/**
 * The buffered stream from which a state machine reads its snapshot. Closing it does nothing. If the machine swallows
 * an exception of the underlying stream, {@link #throwFailure} rethrows it.
 */
final class MachineInput extends InputStream
{
    /** The smallest buffer that the JDK's streams use. A shorter read shows that the machine does not buffer. */
    private static final int SMALLEST_BUFFER = 512;

    private final InputStream in;
    private final MachineCalls calls;
    private final byte[] buffer = new byte[1 << 16];
    private int next;
    private int limit;
    private int lastRequest;
    private Throwable failure;

    MachineInput(final InputStream in, final MachineCalls calls)
    {
        this.calls = calls;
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

    /** Refills the buffer if it is empty. Returns false at the end of the stream. */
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
                calls.onProgress();
            }
            return true;
        }
        catch (final IOException | RuntimeException | Error ex)
        {
            failure = ex;
            throw ex;
        }
    }

    void throwFailure()
    {
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    /**
     * Skips the rest of the stream, and returns whether the machine left too much unread. If the machine reads through
     * a buffer, less than one buffer of unread data is tolerated. A correct machine may leave that much: {@link
     * java.util.zip.GZIPInputStream}, for example, reads its trailing checksum only when its caller reads past the end
     * of the data.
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
