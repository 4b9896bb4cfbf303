// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * Splits a stream into lines of bytes, without their LF, CRLF or CR. It never waits for input beyond the end of a line.
 * ISO 8859-1 maps each byte to one character and back, so lines may be binary or in any encoding.
 */
public final class LineReader
{
    private static final int MAX_LINE_LENGTH = 16 << 20;
    /** The byte order mark of UTF-8. Some editors start a file with it, so joined files have it before any line. */
    private static final String MARK = "\u00EF\u00BB\u00BF";

    private final BufferedReader reader;
    private long bytesSinceLine;
    private boolean isFirst = true;

    public LineReader(final InputStream in)
    {
        reader = new BufferedReader(new InputStreamReader(new Bounded(in), StandardCharsets.ISO_8859_1));
    }

    /** The next line; null at the end of the stream. */
    public byte[] next() throws IOException
    {
        final String line = reader.readLine();
        bytesSinceLine = 0;
        if (line == null)
        {
            return null;
        }
        if (isFirst && (line.startsWith("\u00FF\u00FE") || line.startsWith("\u00FE\u00FF")) && line.contains("\0"))
        {
            throw new IOException("the input is UTF-16: save it as UTF-8, or convert it: iconv -f UTF-16 -t UTF-8");
        }
        isFirst = false;
        return line.substring(line.startsWith(MARK) ? MARK.length() : 0).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Keeps input without line ends from filling the heap. */
    private final class Bounded extends FilterInputStream
    {
        private Bounded(final InputStream in)
        {
            super(in);
        }

        @Override
        public int read(final byte[] bytes, final int offset, final int length) throws IOException
        {
            if (bytesSinceLine > MAX_LINE_LENGTH)
            {
                throw new IOException(
                    "a line of more than " + MAX_LINE_LENGTH + " bytes: that is too long for a command");
            }
            final int count = in.read(bytes, offset, length);
            bytesSinceLine += Math.max(0, count);
            return count;
        }
    }
}
