// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** Reads one state machine's part of a snapshot, as {@link PartOutput} wrote it. The stream ends with the part. */
final class PartInput extends InputStream
{
    /** The smallest read buffer that the JDK's streams use. */
    private static final int SMALLEST_BUFFER = 512;

    private final DataInputStream in;
    private final byte[] single = new byte[1];
    private int leftInChunk;
    private boolean isAtEnd;
    private int lastRequest;

    PartInput(final DataInputStream in)
    {
        this.in = in;
    }

    @Override
    public int read() throws IOException
    {
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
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
        if (!tryEnterChunk())
        {
            return -1;
        }
        final int count = in.read(bytes, offset, Math.min(length, leftInChunk));
        if (count < 0)
        {
            throw new EOFException("the snapshot ends within the part of a state machine");
        }
        leftInChunk -= count;
        return count;
    }

    @Override
    public int available() throws IOException
    {
        return Math.min(leftInChunk, in.available());
    }

    /** Reads the length of the next chunk if this one is used up. Returns false at the end of the part. */
    private boolean tryEnterChunk() throws IOException
    {
        if (leftInChunk == 0 && !isAtEnd)
        {
            leftInChunk = in.readInt();
            isAtEnd = leftInChunk == 0;
            if (leftInChunk < 0 || leftInChunk > PartOutput.CHUNK_LENGTH)
            {
                throw new IOException("the snapshot is damaged: a chunk of " + leftInChunk + " bytes");
            }
        }
        return !isAtEnd;
    }

    /**
     * Skips to the end, and returns whether the machine left data unread. If the machine reads through a buffer, less
     * than one buffer of unread data is tolerated. For example, {@link java.util.zip.GZIPInputStream} can leave its
     * checksum unread.
     */
    boolean skipRest() throws IOException
    {
        final long tolerated = lastRequest < SMALLEST_BUFFER ? 0 : lastRequest - 1;
        long unread = 0;
        while (tryEnterChunk())
        {
            unread += leftInChunk;
            in.skipNBytes(leftInChunk);
            leftInChunk = 0;
        }
        return unread > tolerated;
    }
}
