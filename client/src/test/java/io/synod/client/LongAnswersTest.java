// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.ReplyInbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Answers in parts of some letters. */
final class LongAnswersTest
{
    private static final long SESSION = 7;
    private static final int MIB = 1 << 20;

    private final LongAnswers answers = new LongAnswers();
    private final List<String> whole = new ArrayList<>();
    private final ReplyInbox inbox = new ReplyInbox()
    {
        @Override
        public void onMemberState(final int memberId, final MemberState state)
        {
            throw new AssertionError("nobody says it");
        }

        @Override
        public void onClusterMembers(final int memberId, final ClusterMembers members)
        {
            throw new AssertionError("nobody says it");
        }

        @Override
        public void onResult(
            final int memberId,
            final long session,
            final long requestId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length)
        {
            whole.add(memberId + ": " + requestId + " " + buffer.getStringWithoutLengthAscii(offset, length));
        }

        @Override
        public void onMachineAnswer(
            final int memberId,
            final long nonce,
            final long result,
            final DirectBuffer buffer,
            final int offset,
            final int length)
        {
            whole.add(memberId + "? " + nonce + " " + buffer.getStringWithoutLengthAscii(offset, length));
        }
    };

    private void add(final int memberId, final long source, final long requestId, final String text, final int from)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
        answers.add(memberId, new AnswerPart().answers(source, requestId, 50).at(from, text.length())
            .bytes(bytes, from, Math.min(3, text.length() - from)), inbox);
    }

    @Test
    void partsOfSeveralMembersArePutTogether()
    {
        add(0, 91, AnswerPart.QUERY, "abcdefgh", 0);
        add(1, 92, AnswerPart.QUERY, "ABCD", 0);
        add(0, 91, AnswerPart.QUERY, "abcdefgh", 3);
        add(1, 92, AnswerPart.QUERY, "ABCD", 3);
        add(0, 91, AnswerPart.QUERY, "abcdefgh", 6);

        assertEquals(List.of("1? 92 ABCD", "0? 91 abcdefgh"), whole);
    }

    @Test
    void answerWithAMissingPartIsNoneAndComesAgain()
    {
        add(0, SESSION, 1, "abcdefgh", 0);
        add(0, SESSION, 1, "abcdefgh", 6);
        add(0, SESSION, 2, "ABCDEFGH", 0);
        // The end of the second and the beginning of the third are missing.
        add(0, SESSION, 3, "12345678", 3);
        add(0, SESSION, 3, "12345678", 6);
        assertEquals(List.of(), whole);

        add(0, SESSION, 1, "abcd", 0);
        add(0, SESSION, 1, "abcd", 3);
        assertEquals(List.of("0: 1 abcd"), whole);
    }

    /** Only an earlier leader would not go on with its answers to commands. */
    @Test
    void answerToACommandDoesNotEndThoseToQueries()
    {
        add(0, 91, AnswerPart.QUERY, "abcd", 0);
        add(2, SESSION, 1, "1234", 0);
        add(1, SESSION, 1, "1234", 0);
        add(1, SESSION, 1, "1234", 3);
        add(0, 91, AnswerPart.QUERY, "abcd", 3);
        add(2, SESSION, 1, "1234", 3);

        assertEquals(List.of("1: 1 1234", "0? 91 abcd"), whole);
    }

    /** They share the room that members have with the answers to commands. */
    @Test
    void queriesUnderWayNeverFillTheRoomOfMembers()
    {
        final AnswerLengths lengths = AnswerLengths.ofQueries();
        assertEquals(7, lengths.limit(), "none is known yet");
        for (int i = 0; i < 200; i++)
        {
            lengths.add(AnswerLimits.MAX_PART_LENGTH);
        }
        assertEquals(448, lengths.limit());
        for (int i = 0; i < 200; i++)
        {
            lengths.add(100);
        }
        assertEquals(Integer.MAX_VALUE, lengths.limit());
    }

    @Test
    void fewRequestsAreUnderWayWhileAnswersAreLong()
    {
        final AnswerLengths lengths = AnswerLengths.ofCommands();
        assertEquals(8, lengths.limit(), "none is known yet");
        for (int i = 0; i < 100; i++)
        {
            lengths.add(100);
        }
        assertEquals(Integer.MAX_VALUE, lengths.limit());
        lengths.add(AnswerLimits.MAX_PART_LENGTH);
        assertEquals(Integer.MAX_VALUE, lengths.limit());

        lengths.add(MIB / 4);
        assertEquals(32, lengths.limit());
        lengths.add(MIB);
        assertEquals(8, lengths.limit());
    }
}
