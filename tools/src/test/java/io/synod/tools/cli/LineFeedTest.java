// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.LangUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What is read before it is wanted has a limit, and an end. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class LineFeedTest
{
    private static final int LINE_LENGTH = 12 << 20;

    private static InputStream lines(final int count)
    {
        final byte[] line = new byte[LINE_LENGTH + 1];
        line[LINE_LENGTH] = '\n';
        return new SequenceInputStream(Collections.enumeration(
            Collections.nCopies(count, line).stream().map(ByteArrayInputStream::new).toList()));
    }

    private static byte[] next(final LineFeed feed)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        byte[] line = feed.poll();
        while (line == null && !feed.isEnded())
        {
            idle.idle();
            line = feed.poll();
        }
        return line;
    }

    @Test
    void ofLongLinesFewAreReadAhead()
    {
        final LineFeed feed = LineFeed.of(lines(10));
        for (int i = 0; i < 10; i++)
        {
            assertEquals(LINE_LENGTH, next(feed).length);
            assertTrue(feed.waiting() <= 2, () -> feed.waiting() + " lines");
        }
        assertNull(next(feed));
        assertNull(feed.problem());
    }

    @Test
    void aFileFromWindowsHasTheSameLines()
    {
        for (final String text : List.of("one\ntwo\r\r\n\nt\rhree", "\uFEFFone\r\ntwo\r\r\n\r\nt\rhree"))
        {
            final LineFeed feed = LineFeed.of(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
            for (final String line : List.of("one", "two\r", "", "t\rhree"))
            {
                assertEquals(line, new String(next(feed), StandardCharsets.UTF_8));
            }
            assertNull(next(feed));
        }
        assertNull(next(LineFeed.of(new ByteArrayInputStream("\uFEFF".getBytes(StandardCharsets.UTF_8)))));
    }

    @Test
    void aLineIsGivenAtOnceHoweverItsBytesArrive() throws IOException
    {
        final PipedOutputStream typed = new PipedOutputStream();
        final LineFeed feed = LineFeed.of(new PipedInputStream(typed, 1));
        for (final String line : List.of("\uFEFF", "one", "", "two"))
        {
            for (final byte next : (line + "\r\n").getBytes(StandardCharsets.UTF_8))
            {
                typed.write(next);
                typed.flush();
            }
            assertEquals(line.replace("\uFEFF", ""), new String(next(feed), StandardCharsets.UTF_8));
        }
        typed.close();
        assertNull(next(feed));
        assertNull(feed.problem());
    }

    @Test
    void utf16IsNoText()
    {
        for (final Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE))
        {
            final LineFeed feed = LineFeed.of(new ByteArrayInputStream("\uFEFFone\n".getBytes(charset)));
            assertNull(next(feed));
            assertTrue(feed.problem().getMessage().startsWith("the input is UTF-16: save it as UTF-8"));
        }
    }

    @Test
    void utf16WithoutAMarkIsRefusedBeforeItsFirstLine()
    {
        for (final Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE))
        {
            for (final String text : List.of(
                "one\ntwo\n", "a\r\nb", "one", "\ntwo", "\u043c\u0438\u0440\n", "\u4e16\u754c\uff01\n"))
            {
                final LineFeed feed = LineFeed.of(new ByteArrayInputStream(text.getBytes(charset)));
                assertNull(next(feed), text);
                assertTrue(feed.problem().getMessage().contains("iconv -f " + charset.name()), charset + ": " + text);
            }
        }
    }

    @Test
    void aZeroByteDoesNotMakeALineUtf16()
    {
        for (final String line : List.of("a\0b", "a\0", "ab\0", "key\0value\0", "\0\1\0\2\0", "\1\0\2\0"))
        {
            final byte[] bytes = (line + "\n" + line).getBytes(StandardCharsets.UTF_8);
            final LineFeed feed = LineFeed.of(new ByteArrayInputStream(bytes));
            assertEquals(line, new String(next(feed), StandardCharsets.UTF_8));
        }
    }

    @Test
    void whateverEndsTheReadingEndsTheFeed()
    {
        for (final Throwable fault : List.of(new IOException("a"), new IllegalStateException("a"), new Error("a")))
        {
            final LineFeed feed = LineFeed.of(new SequenceInputStream(
                new ByteArrayInputStream("one\n".getBytes(StandardCharsets.US_ASCII)), failing(fault)));
            assertEquals("one", new String(next(feed), StandardCharsets.US_ASCII));
            assertNull(next(feed));
            assertTrue(feed.problem().toString().contains("a"));
        }
    }

    @Test
    void aLineThatIsNoCommandIsAProblem()
    {
        final LineFeed feed = LineFeed.of(new InputStream()
        {
            @Override
            public int read()
            {
                return 'x';
            }
        });
        assertNull(next(feed));
        assertTrue(feed.problem().getMessage().startsWith("a line of more than 16777216 bytes"));
    }

    /** Throws it at the first byte. */
    private static InputStream failing(final Throwable fault)
    {
        return new InputStream()
        {
            @Override
            public int read()
            {
                LangUtil.rethrowUnchecked(fault);
                return -1;
            }

            @Override
            public int read(final byte[] bytes, final int offset, final int length)
            {
                return read();
            }
        };
    }
}
