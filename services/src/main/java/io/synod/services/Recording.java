// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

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
    InputStream replay()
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
        return new BufferedInputStream(flushing, BYTES_PER_FLUSH)
        {
            @Override
            public void close()
            {
                // As in a real restore, the state machine may close its stream.
            }
        };
    }
}
