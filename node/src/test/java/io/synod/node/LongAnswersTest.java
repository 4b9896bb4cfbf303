// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.transport.client.AnswerLimits;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/**
 * Answers up to the greatest length, whose bytes are known. That leaders may die meanwhile is in {@link SubmitTest}.
 */
@Tag("once")
final class LongAnswersTest
{
    private static final int LONGEST = ReplicatedStateMachine.Reply.MAX_LENGTH;
    private static final int AT_ONCE = 40;

    @TempDir
    private Path directory;

    /** Answers with as many bytes as it is asked for. */
    private static final class Wordy implements ReplicatedStateMachine
    {
        private final UnsafeBuffer answer = new UnsafeBuffer(new byte[LONGEST]);

        private void answer(final DirectBuffer buffer, final int offset, final Reply reply)
        {
            final int length = buffer.getInt(offset);
            answer.putBytes(0, bytes(length));
            reply.reply(answer, 0, length);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            answer(command.buffer(), command.offset(), reply);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            answer(query.buffer(), query.offset(), reply);
        }
    }

    /** They differ for each length, and at each place. */
    private static byte[] bytes(final int length)
    {
        final byte[] bytes = new byte[length];
        int next = length;
        for (int i = 0; i < length; i++)
        {
            next = next * 1_103_515_245 + 12_345;
            bytes[i] = (byte)(next >> 16);
        }
        return bytes;
    }

    private static byte[] wish(final int answerLength, final int length)
    {
        final UnsafeBuffer wish = new UnsafeBuffer(new byte[length]);
        wish.putInt(0, answerLength);
        return wish.byteArray();
    }

    private static void check(final int length, final CompletableFuture<byte[]> answer) throws Exception
    {
        assertArrayEquals(bytes(length), answer.get(30, TimeUnit.SECONDS), () -> "answer of " + length + " bytes");
    }

    @Test
    void answersAreAsLongAsCommandsMayBe() throws Exception
    {
        assertEquals(AnswerLimits.MAX_LENGTH, LONGEST);
        try (TestCluster cluster = new TestCluster(directory, 3, i -> new Wordy());
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            for (final OrderedLog log : List.of(cluster.node(0), client))
            {
                for (final int length : new int[]{ 0, 16 << 10, (16 << 10) + 1, LONGEST })
                {
                    check(length, log.submit(wish(length, 4)));
                    check(length, log.query(wish(length, 4), Consistency.LINEARIZABLE));
                }
            }
            check(7, client.query(wish(7, ReplicatedStateMachine.Query.MAX_LENGTH), Consistency.LOCAL));
            final ExecutionException refusal = assertThrows(ExecutionException.class, () ->
                client.query(wish(7, ReplicatedStateMachine.Query.MAX_LENGTH + 1), Consistency.LOCAL).get());
            assertInstanceOf(IllegalArgumentException.class, refusal.getCause());
        }
    }

    /** Far more than a client's stream holds, and than a member keeps for it; short ones are among them. */
    @Test
    void manyAtOnceAllArrive() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, i -> new Wordy());
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final List<CompletableFuture<byte[]>> answers = new ArrayList<>();
            for (int i = 0; i < AT_ONCE; i++)
            {
                answers.add(client.submit(wish(LONGEST - i, 4)));
                answers.add(client.query(wish(LONGEST - i, 4), Consistency.LINEARIZABLE));
                answers.add(client.submit(wish(i, 4)));
                answers.add(client.query(wish(i, 4), Consistency.LOCAL));
            }
            for (int i = 0; i < answers.size(); i++)
            {
                check(i % 4 < 2 ? LONGEST - i / 4 : i / 4, answers.get(i));
            }
        }
    }
}
