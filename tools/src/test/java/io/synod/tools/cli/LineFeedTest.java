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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    void randomBinaryLinesSurviveEveryLineEndAndByteOrderMark()
    {
        final SplittableRandom random = new SplittableRandom(9);
        for (int i = 0; i < 100; i++)
        {
            final String end = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
            final List<String> lines = new ArrayList<>(List.of("first"));
            for (int left = random.nextInt(8); left > 0; left--)
            {
                final byte[] bytes = new byte[random.nextInt(3) == 0 ? 0 : random.nextInt(10_000)];
                random.nextBytes(bytes);
                lines.add(new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("[\r\n]", ""));
            }
            lines.add("last");
            final String text = lines.stream().map(line -> (random.nextBoolean() ? "\u00EF\u00BB\u00BF" : "") + line)
                .collect(Collectors.joining(end)) + end.repeat(random.nextInt(4));
            assertEquals(lines, all(LineFeed.of(streamOf(text))));
        }
    }

    @Test
    void emptyLinesAfterTheLastTextAreLeftOutAndReported()
    {
        final LineFeed feed = LineFeed.of(streamOf("\none\n\ntwo\n\n\n"));
        assertEquals(List.of("", "one", "", "two"), all(feed));
        assertEquals(Optional.of("left out 2 empty lines at the end of the input"), feed.omission());
        assertEquals(List.of(""), all(LineFeed.of(streamOf("\n"))));
        assertEquals(List.of("one", ""), all(LineFeed.ofEveryLine(streamOf("one\n\n"))));
    }

    private static InputStream streamOf(final String bytes)
    {
        return new ByteArrayInputStream(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static List<String> all(final LineFeed feed)
    {
        return Stream.generate(() -> next(feed)).takeWhile(Objects::nonNull)
            .map(line -> new String(line, StandardCharsets.ISO_8859_1)).toList();
    }

    @Test
    void aLineIsGivenAtOnceHoweverItsBytesArrive() throws IOException
    {
        final PipedOutputStream typed = new PipedOutputStream();
        final LineFeed feed = LineFeed.of(new PipedInputStream(typed, 1));
        for (final String line : List.of("\uFEFF", "one", "two"))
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
