// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The built-in codecs, and what happens when a codec fails. */
final class CodecTest
{
    /** A log that only takes commands. */
    private static final class Sink extends PartialLog
    {
        private final List<byte[]> commands = new ArrayList<>();

        @Override
        public CompletableFuture<Long> append(final byte[] command)
        {
            commands.add(command);
            return CompletableFuture.completedFuture((long)commands.size());
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }

    private static <T> Message<T> decode(final Codec<T> codec, final byte[] command)
    {
        return Message.decode(codec, 7, 1_500_000_000L, 3, new UnsafeBuffer(command), 0, command.length);
    }

    @Test
    void stringsSurviveUnchanged() throws Exception
    {
        for (final String text : List.of("", "order 17", "\u0000\u00FC\u20AC\uD83D\uDE00\uFFFD"))
        {
            final Message<String> message = decode(Codec.utf8(), Codec.utf8().encode(text));
            assertEquals(new Message<>(7, 1_500_000_000L, 3, text), message);
            assertEquals(Instant.ofEpochMilli(1_500), message.time());
        }
    }

    @Test
    void malformedUtf8IsReportedWithItsSequence()
    {
        for (final String hex : List.of("ff", "61c3", "c080", "eda080"))
        {
            final byte[] command = HexFormat.of().parseHex(hex);
            final DecodingException failure =
                assertThrows(DecodingException.class, () -> decode(Codec.utf8(), command));
            assertEquals(7, failure.sequence());
            assertEquals(Reason.UNDECODABLE, failure.reason());
            assertArrayEquals(command, failure.command());
            assertInstanceOf(CharacterCodingException.class, failure.getCause());
        }
    }

    @Test
    void aMessageDoesNotShareTheBuffer()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[]{1, 2, 3, 4});
        final Message<byte[]> message = Message.decode(Codec.bytes(), 1, 0, 1, buffer, 1, 2);
        buffer.setMemory(0, 4, (byte)0);
        assertArrayEquals(new byte[]{2, 3}, message.value());
    }

    @Test
    void nullIsADecodingFailure()
    {
        final Codec<String> codec = Codec.of(value -> null, command -> null);
        assertThrows(DecodingException.class, () -> decode(codec, new byte[1]));
    }

    @Test
    void aFailureOfTheApplicationIsNotTakenForAnUndecodableCommand()
    {
        final DecodingException nested = new DecodingException(1, new byte[0], new IOException());
        final List<DecodingException> passed = new ArrayList<>();
        final CommandHandler handler = Codec.bytes().handler(message ->
        {
            throw nested;
        }, passed::add);

        assertSame(nested, assertThrows(DecodingException.class,
            () -> handler.onCommand(2, 0, 1, new UnsafeBuffer(new byte[1]), 0, 1)));
        assertEquals(List.of(), passed);
    }

    @Test
    void aValueThatCannotBeEncodedIsNotAppended() throws Exception
    {
        final Sink log = new Sink();
        for (final Codec<String> codec : List.of(Codec.utf8(), Codec.<String>of(value -> null, command -> "")))
        {
            assertThrows(IllegalArgumentException.class, () -> log.append("\uD83D", codec));
        }
        assertEquals(1, log.append("a", Codec.utf8()).get());
        assertArrayEquals(new byte[]{'a'}, log.commands.get(0));
    }
}
