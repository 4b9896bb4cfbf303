// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.Random;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@link LogStateCheck} accepts only the sessions that a table can load, and can write to its next snapshot. */
final class MalformedSessionsTest
{
    private static final long MARK = Long.MIN_VALUE;
    private static final long LIMIT = 1L << 62;

    @Test
    void runsMustEndAtTheLastRequest()
    {
        assertTrue(isSession(51, MARK | 1, MARK | 101, -50, MARK | 900, MARK, 900));
        assertFalse(isSession(50, MARK | 1, MARK | 101, -50, MARK | 900, MARK, 900));
        assertFalse(isSession(52, MARK | 1, MARK | 101, -50, MARK | 900, MARK, 900));
        assertFalse(isSession(5, MARK, MARK | 1));
    }

    @Test
    void runsCannotStartBeforeTheFirstRequest()
    {
        assertFalse(isSession(2, MARK, MARK | 7, -3, MARK));
        assertFalse(isSession(2, 7, 8, 9));
    }

    @Test
    void aLengthMustFollowASequenceAndExceedOne()
    {
        assertFalse(isSession(2, MARK | 1, -3, MARK));
        assertFalse(isSession(5, MARK | 1, MARK | 7, -3, -3, MARK));
        assertFalse(isSession(2, MARK | 1, MARK | 7, -1, MARK | 9, MARK));
        assertFalse(isSession(2, MARK | 1, MARK | 7, MARK, MARK));
    }

    @Test
    void numbersMustFitARun()
    {
        assertFalse(isSession(LIMIT));
        assertFalse(isSession(1, LIMIT));
        assertFalse(isSession(2, MARK | 1, MARK | LIMIT - 1, -2, MARK));
    }

    @Test
    void aSessionIsListedOnce()
    {
        assertTrue(LogStateCheck.areSessions(bufferOf(1, 0, 0, 0, 2, 0, 0, 0)));
        assertFalse(LogStateCheck.areSessions(bufferOf(1, 0, 0, 0, 1, 0, 0, 0)));
    }

    @Test
    void whateverIsAcceptedSurvivesTheNextSnapshot()
    {
        final long[] values = {0, 1, 2, 3, LIMIT - 1, LIMIT, -1, -2, -3, -LIMIT, MARK, MARK | 1, MARK | 2, MARK | 5};
        final Random random = new Random(1);
        int accepted = 0;
        for (int round = 0; round < 50_000; round++)
        {
            final long lastRequestId = random.nextInt(8);
            final DirectBuffer stored = session(lastRequestId,
                random.ints(random.nextInt(7), 0, values.length).mapToLong(index -> values[index]).toArray());
            if (LogStateCheck.areSessions(stored))
            {
                accepted++;
                final SessionTable table = new SessionTable(1, 2);
                table.load(stored);
                assertEquals(lastRequestId + 1, table.expectedRequestId(1));
                final SessionsCopy next = table.startCopy();
                assertTrue(next.step());
                assertTrue(LogStateCheck.areSessions(next.buffer()), "round " + round);
            }
        }
        assertTrue(accepted > 5_000, "only " + accepted + " were accepted");
    }

    private static boolean isSession(final long lastRequestId, final long... sequences)
    {
        return LogStateCheck.areSessions(session(lastRequestId, sequences));
    }

    private static DirectBuffer session(final long lastRequestId, final long... sequences)
    {
        final long[] fields = new long[4 + sequences.length];
        fields[0] = 1;
        fields[1] = lastRequestId;
        fields[3] = sequences.length;
        System.arraycopy(sequences, 0, fields, 4, sequences.length);
        return bufferOf(fields);
    }

    private static DirectBuffer bufferOf(final long... fields)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[fields.length * Long.BYTES]);
        for (int i = 0; i < fields.length; i++)
        {
            buffer.putLong(i * Long.BYTES, fields[i], LITTLE_ENDIAN);
        }
        return buffer;
    }
}
