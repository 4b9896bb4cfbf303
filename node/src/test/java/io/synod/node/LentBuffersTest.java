// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.StateLimit;
import io.synod.Subscription;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The buffers that machines and handlers get end where the command, query or answer ends. What lies behind it in a
 * journal or frame differs from member to member, and a machine that reads it would be found by divergence alone.
 */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LentBuffersTest
{
    private static final int COMMANDS = 3;

    @TempDir
    private Path directory;

    /** What a mistaken index reads, and what is left of the buffer after the call. */
    private static final class Reader
    {
        private final List<DirectBuffer> kept = new ArrayList<>();
        private int strangeBytes;
        private int calls;

        private void read(final DirectBuffer buffer, final int offset, final int length)
        {
            calls++;
            strangeBytes += isReadable(buffer, offset + length) ? 1 : 0;
            kept.add(buffer);
        }

        private static boolean isReadable(final DirectBuffer buffer, final int index)
        {
            try
            {
                buffer.getByte(index);
                return true;
            }
            catch (final IndexOutOfBoundsException ex)
            {
                return false;
            }
        }

        private void check(final String what, final int expectedCalls)
        {
            assertEquals(expectedCalls, calls, what);
            assertEquals(0, strangeBytes, () -> what + ": bytes behind it can be read");
            assertEquals(0, kept.stream().filter(buffer -> isReadable(buffer, 0)).count(),
                () -> what + ": it can be read after the call");
        }
    }

    /** Answers with 5 bytes. */
    private static final class Machine implements ReplicatedStateMachine, StateLimit
    {
        private final Reader commands = new Reader();
        private final Reader queries = new Reader();
        private final Reader offered = new Reader();

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            commands.read(command.buffer(), command.offset(), command.length());
            // As released programs do that know the bytes as a ByteBuffer.
            final byte first = command.buffer().byteBuffer().get(command.offset());
            reply.reply(new UnsafeBuffer(new byte[] {first, 0, 0, 0, 0}), 0, 5);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            queries.read(query.buffer(), query.offset(), query.length());
            reply.reply(new UnsafeBuffer(new byte[5]), 0, 5);
        }

        @Override
        public StateLimit limit()
        {
            return this;
        }

        @Override
        public void onStart(final int memberId, final long heapBytes)
        {
            // Refuses nothing.
        }

        @Override
        public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
        {
            offered.read(buffer, offset, length);
            return null;
        }

        @Override
        public byte[] ownCommand()
        {
            return null;
        }

        @Override
        public String alarm()
        {
            return null;
        }
    }

    private static void checkAnswers(final OrderedLog log)
    {
        final Reader replies = new Reader();
        final AckHandler handler = new AckHandler()
        {
            @Override
            public void onAck(final long requestId, final long sequence, final Acknowledged durability)
            {
                // The reply is waited for.
            }

            @Override
            public void onResult(final long requestId, final long sequence, final DirectBuffer buffer,
                final int offset, final int length)
            {
                replies.read(buffer, offset, length);
            }
        };
        try (Appender appender = log.newSubmitter(); Querier querier = log.newQuerier())
        {
            while (appender.offer(new UnsafeBuffer(new byte[3]), 0, 3) < 0)
            {
                appender.poll(handler);
            }
            querier.ask(new UnsafeBuffer(new byte[3]), 0, 3, Consistency.LINEARIZABLE);
            while (replies.calls < 2)
            {
                appender.poll(handler);
                querier.poll((queryId, sequence, buffer, offset, length) -> replies.read(buffer, offset, length));
            }
        }
        replies.check("an answer", 2);
    }

    private static void checkCommands(final OrderedLog log)
    {
        final Reader commands = new Reader();
        try (Subscription subscription =
            log.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
                commands.read(buffer, offset, length)))
        {
            while (commands.calls < COMMANDS)
            {
                subscription.poll(COMMANDS);
            }
        }
        commands.check("a command of a subscription", COMMANDS);
    }

    @Test
    void theyHaveNothingElseAndNothingAfterTheCall() throws Exception
    {
        final Machine machine = new Machine();
        try (TestCluster cluster = new TestCluster(directory, 1, i -> machine);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            assertEquals(7, client.submit(new byte[] {7, 8, 9}).get()[0]);
            for (final OrderedLog log : List.of(cluster.node(0), client))
            {
                checkAnswers(log);
            }
            for (final OrderedLog log : List.of(cluster.node(0), client))
            {
                checkCommands(log);
            }
        }
        machine.commands.check("a command", COMMANDS);
        machine.queries.check("a query", 2);
        assertEquals(0, machine.offered.strangeBytes, "behind what a limit is asked about");
    }
}
