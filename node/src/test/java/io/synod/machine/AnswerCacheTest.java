// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Answers that a client may have lost, for sessions 7 and 8. */
final class AnswerCacheTest
{
    private static final int WINDOW = 4;

    private final AnswerCache answers = new AnswerCache(WINDOW);
    private final List<String> told = new ArrayList<>();
    private final LimitedReplies sink = newSink(told);

    private static LimitedReplies newSink(final List<String> told)
    {
        return new LimitedReplies((sessionId, requestId, sequence, text) ->
            told.add(sessionId + " " + requestId + " at " + sequence + ": " + text));
    }

    private boolean add(final long sessionId, final long requestId, final String answer)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(answer.getBytes(StandardCharsets.US_ASCII));
        return answers.add(sessionId, requestId, 100 + requestId, buffer, 0, buffer.capacity());
    }

    private void addAll(final int count)
    {
        answers.open(7);
        for (int i = 1; i <= count; i++)
        {
            add(7, i, "a" + i);
        }
    }

    @Test
    void clientThatAsksGetsWhatItMayHaveLostAndIsKnownFromThenOn()
    {
        addAll(6);
        assertFalse(add(7, 7, ""), "nobody has asked");
        answers.onAsked(7, 5);

        assertTrue(answers.repeat(sink));
        assertEquals(List.of("7 5 at 105: a5", "7 6 at 106: a6", "7 7 at 107: "), told);
        assertTrue(add(7, 8, ""));
        assertTrue(answers.repeat(sink));
        assertEquals(3, told.size(), "once for each time that it asks");
    }

    @Test
    void asManyAreKeptAsAClientMayLack()
    {
        addAll(10);
        answers.onAsked(7, 1);

        assertTrue(answers.repeat(sink));
        assertEquals(1 + WINDOW, told.size());
        assertEquals(List.of("7 6 at 0: ", "7 7 at 107: a7"), told.subList(0, 2), "those up to 6 are lost");
    }

    /** Members have heard different things of the client, and must not differ in what they can give it. */
    @Test
    void bytesAreLimitedInTheSameWayWhateverTheClientHas()
    {
        for (int taken = 0; taken <= 4; taken++)
        {
            final AnswerCache limited = new AnswerCache(100, 10);
            final List<String> given = new ArrayList<>();
            for (int i = 1; i <= 8; i++)
            {
                final UnsafeBuffer answer = new UnsafeBuffer("a".repeat(i).getBytes(StandardCharsets.US_ASCII));
                limited.add(7, i, 100 + i, answer, 0, i <= 6 ? i : 1);
                limited.onTaken(7, Math.min(i, taken));
            }
            limited.onAsked(7, 4);
            assertTrue(limited.repeat(newSink(given)));
            assertEquals(List.of("7 5 at 0: ", "7 6 at 106: aaaaaa", "7 7 at 107: a", "7 8 at 108: a"),
                given.subList(given.size() - 4, given.size()), "taken: " + taken);
        }
    }

    @Test
    void whatTheClientHasIsForgotten()
    {
        addAll(4);
        answers.onTaken(7, 3);
        answers.onAsked(7, 1);
        answers.repeat(sink);
        assertEquals(List.of("7 4 at 104: a4"), told);

        answers.close(7);
        answers.onAsked(7, 1);
        assertTrue(answers.repeat(sink));
        assertEquals(1, told.size(), "a session that has ended");
    }

    @Test
    void withoutRoomItGoesOnLater()
    {
        addAll(4);
        answers.open(8);
        add(8, 1, "b1");
        answers.onAsked(7, 1);
        answers.onAsked(8, 1);
        sink.room = 3;

        assertFalse(answers.repeat(sink));
        sink.room = 1;
        assertFalse(answers.repeat(sink));
        sink.room = 2;
        assertTrue(answers.repeat(sink));
        assertEquals(List.of("7 1 at 101: a1", "7 2 at 102: a2", "7 3 at 103: a3", "7 4 at 104: a4", "8 1 at 101: b1"),
            told);
    }

    /** Another member gives what this one would have given. */
    @Test
    void snapshotHasThem()
    {
        addAll(4);
        answers.open(8);
        final AnswerCache restored = new AnswerCache(WINDOW);
        restored.open(9);
        restored.replaceBy(answers.copy());
        restored.onAsked(7, 2);
        restored.onAsked(8, 1);
        restored.onAsked(9, 1);

        assertTrue(restored.repeat(sink));
        assertEquals(List.of("7 2 at 102: a2", "7 3 at 103: a3", "7 4 at 104: a4"), told);
        restored.replaceBy(new UnsafeBuffer(new byte[0]));
        assertEquals(Integer.BYTES, restored.copy().capacity());
    }
}
