// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Passes the bytes of a snapshot on, and keeps them unless they exceed a length. */
final class Recording extends OutputStream
{
    private static final int MAX_LENGTH = 1 << 30;
    private static final int BYTES_PER_FLUSH = 64 << 10;

    private final OutputStream out;
    private final long maxLength;

    /** Null once the bytes have exceeded the length. */
    private ByteArrayOutputStream kept = new ByteArrayOutputStream();

    Recording(final OutputStream out, final long maxLength)
    {
        this.out = out;
        this.maxLength = Math.min(MAX_LENGTH, maxLength);
    }

    @Override
    public void write(final int next) throws IOException
    {
        out.write(next);
        if (keeps(1))
        {
            kept.write(next);
        }
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) throws IOException
    {
        out.write(bytes, offset, length);
        if (keeps(length))
        {
            kept.write(bytes, offset, length);
        }
    }

    private boolean keeps(final int length)
    {
        kept = isWhole() && length <= maxLength - kept.size() ? kept : null;
        return isWhole();
    }

    @Override
    public void flush() throws IOException
    {
        out.flush();
    }

    boolean isWhole()
    {
        return kept != null;
    }

    /** Reading flushes the snapshot now and then, so that the member sees that it is not stuck. */
    Replay replay()
    {
        final InputStream flushing = new FilterInputStream(new ByteArrayInputStream(kept.toByteArray()))
        {
            @Override
            public int read(final byte[] bytes, final int offset, final int length) throws IOException
            {
                out.flush();
                return in.read(bytes, offset, length);
            }
        };
        return new Replay(flushing);
    }

    /** Accepts the same state machines as the stream of a real restore does. */
    static final class Replay extends BufferedInputStream
    {
        /** The smallest buffer of the JDK's streams. */
        private static final int SMALLEST_BUFFER = 512;

        private int lastRequest;

        private Replay(final InputStream in)
        {
            super(in, BYTES_PER_FLUSH);
        }

        @Override
        public synchronized int read() throws IOException
        {
            lastRequest = 1;
            return super.read();
        }

        @Override
        public synchronized int read(final byte[] bytes, final int offset, final int length) throws IOException
        {
            lastRequest = length == 0 ? lastRequest : length;
            return super.read(bytes, offset, length);
        }

        /** A reader with a buffer may leave less than one buffer, as {@code GZIPInputStream} leaves its trailer. */
        synchronized boolean isLeftUnread() throws IOException
        {
            return available() >= (lastRequest < SMALLEST_BUFFER ? 1 : lastRequest);
        }

        @Override
        public void close()
        {
            // The state machine may close its stream.
        }
    }
}
