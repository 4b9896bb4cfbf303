// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Splits a stream into lines of bytes, without their LF or CRLF. It never waits for input beyond the end of a line. */
final class LineReader
{
    private static final int MAX_LINE_LENGTH = 16 << 20;
    private static final int CHUNK_LENGTH = 1 << 16;
    /** The byte order mark that some editors write at the start of a file. It is not part of the first line. */
    private static final byte[] UTF_8_MARK = {(byte)0xEF, (byte)0xBB, (byte)0xBF};

    private final InputStream in;
    private final byte[] chunk = new byte[CHUNK_LENGTH];
    private int position;
    private int limit;
    private boolean isFirst = true;
    private boolean isEnded;

    LineReader(final InputStream in)
    {
        this.in = in;
    }

    /** The next line; null at the end of the stream. */
    byte[] next() throws IOException
    {
        final byte[] bytes = untilLineFeed();
        if (isFirst && Utf16.isFirstLine(bytes, !isEnded, position < limit ? chunk[position] & 0xFF : Utf16.UNKNOWN))
        {
            throw new IOException("the input is UTF-16: save it as UTF-8, or convert it: iconv -f " +
                Utf16.encodingOf(bytes) + " -t UTF-8");
        }
        final int from = isFirst ? lengthOfMark(bytes) : 0;
        isFirst = false;
        if (isEnded && from == bytes.length)
        {
            return null;
        }
        final boolean isCrLf = !isEnded && bytes.length > 0 && bytes[bytes.length - 1] == '\r';
        return from == 0 && !isCrLf ? bytes : Arrays.copyOfRange(bytes, from, bytes.length - (isCrLf ? 1 : 0));
    }

    private byte[] untilLineFeed() throws IOException
    {
        final ByteArrayOutputStream line = new ByteArrayOutputStream(0);
        while (fill())
        {
            final int from = position;
            while (position < limit && chunk[position] != '\n')
            {
                position++;
            }
            if (line.size() + position - from > MAX_LINE_LENGTH)
            {
                throw new IOException("a line of more than " + MAX_LINE_LENGTH +
                    " bytes: that is too long for a command");
            }
            line.write(chunk, from, position - from);
            if (position < limit)
            {
                position++;
                break;
            }
        }
        return line.toByteArray();
    }

    /** Reads the next chunk if this one is used up. Returns false at the end of the stream. */
    private boolean fill() throws IOException
    {
        if (position == limit && !isEnded)
        {
            final int length = in.read(chunk, 0, CHUNK_LENGTH);
            isEnded = length < 0;
            position = 0;
            limit = Math.max(length, 0);
        }
        return !isEnded;
    }

    private static int lengthOfMark(final byte[] firstLine)
    {
        final int length = UTF_8_MARK.length;
        return firstLine.length >= length && Arrays.equals(firstLine, 0, length, UTF_8_MARK, 0, length) ? length : 0;
    }
}
