// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An inbox for 64 bytes; each frame takes 8 beside its own, rounded up to 8. */
final class FrameInboxTest
{
    private final FrameInbox inbox = new FrameInbox(64);
    private final List<String> taken = new ArrayList<>();

    private boolean add(final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        return inbox.add(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private boolean take(final DirectBuffer buffer, final int offset, final int length)
    {
        return taken.add(buffer.getStringWithoutLengthAscii(offset, length));
    }

    @Test
    void handsOverFramesInOrder()
    {
        add("first");
        add("");
        add("a third one");
        assertEquals(3, inbox.poll(this::take));
        assertEquals(List.of("first", "", "a third one"), taken);
        assertEquals(0, inbox.poll(this::take));
    }

    @Test
    void refusesFramesWithoutRoomUntilTheOthersAreHandled()
    {
        assertTrue(add("x".repeat(100)), "a single one may be longer");
        assertFalse(add("next"));
        inbox.poll(this::take);
        assertTrue(add("next"));
        for (int i = 0; i < 3; i++)
        {
            assertTrue(add("12345678"));
        }
        assertFalse(add(""));
        assertEquals(4, inbox.poll(this::take));
    }

    @Test
    void aFrameThatIsNotTakenComesAgainBeforeLaterOnes()
    {
        add("first");
        add("second");
        assertEquals(1, inbox.poll((buffer, offset, length) -> taken.isEmpty() && take(buffer, offset, length)));
        add("third");
        assertEquals(1, inbox.poll(this::take));
        assertEquals(1, inbox.poll(this::take));
        assertEquals(List.of("first", "second", "third"), taken);
    }

    @Test
    void aFrameWhoseHandlerThrowsDoesNotComeAgain()
    {
        add("bad");
        add("good");
        assertThrows(IllegalStateException.class, () -> inbox.poll((buffer, offset, length) ->
        {
            throw new IllegalStateException("of a handler");
        }));
        inbox.poll(this::take);
        assertEquals(List.of("good"), taken);
    }

    /** What a handler adds waits for the next poll, so that a poll ends. */
    @Test
    void framesThatAreAddedMeanwhileWait()
    {
        add("first");
        assertEquals(1, inbox.poll((buffer, offset, length) -> add("again")));
        assertEquals(1, inbox.poll(this::take));
        assertEquals(List.of("again"), taken);
    }

    @Test
    void trimmingKeepsUnhandledFrames()
    {
        add("x".repeat(10_000));
        inbox.trim();
        assertEquals(0, inbox.poll((buffer, offset, length) -> false));
        inbox.trim();
        assertEquals(1, inbox.poll(this::take));
        inbox.trim();
        add("next");
        inbox.poll(this::take);

        assertEquals(List.of("x".repeat(10_000), "next"), taken);
    }
}
