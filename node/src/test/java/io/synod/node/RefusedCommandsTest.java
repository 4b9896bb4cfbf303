// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Append;
import io.synod.Appender;
import io.synod.Caller;
import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Every way to append reports a command that the state machine's limit has refused. */
@Timeout(value = 1, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class RefusedCommandsTest
{
    private static final byte[] PLAIN = "plain".getBytes(US_ASCII);
    private static final byte[] LARGE = "large".getBytes(US_ASCII);
    private static final byte[] SECRET = "secret".getBytes(US_ASCII);
    private static final byte[] DROPPED = "dropped".getBytes(US_ASCII);
    private static final byte[] SUBSTITUTE = "no".getBytes(US_ASCII);

    /** Echoes commands, refuses them by their first letter, and fails all queries. */
    private static final class Picky implements ReplicatedStateMachine, StateLimit
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply.reply(command.buffer(), command.offset(), command.length());
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            throw new IllegalArgumentException("no queries");
        }

        @Override
        public StateLimit limit()
        {
            return this;
        }

        @Override
        public DirectBuffer authorize(
            final Caller caller,
            final DirectBuffer request,
            final int offset,
            final int length,
            final Consumer<String> refusals)
        {
            if (request.getByte(offset) != SECRET[0])
            {
                return request.getByte(offset) == DROPPED[0] ? null : request;
            }
            refusals.accept("it is secret");
            return new UnsafeBuffer(SUBSTITUTE);
        }

        @Override
        public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
        {
            return buffer.getByte(offset) == LARGE[0] ? new UnsafeBuffer(SUBSTITUTE) : null;
        }

        @Override
        public void onStart(final int memberId, final long heapBytes)
        {
            // There is no state.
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

    @TempDir
    private static Path directory;
    private static TestCluster cluster;
    private static SynodClient client;

    @BeforeAll
    static void start()
    {
        final Credentials credentials = new Credentials(directory);
        cluster = new TestCluster(directory, 1, id -> new Picky(), credentials::setup);
        client = credentials.config(cluster, Credentials.party("app", "append,read", "")).connect();
    }

    @AfterAll
    static void stop()
    {
        client.close();
        cluster.close();
    }

    private static Reason reasonOf(final CompletableFuture<?> future)
    {
        return Causes.reasonOf(assertThrows(CompletionException.class, future::join));
    }

    @Test
    void aRefusedCommandFailsItsFuture() throws InterruptedException
    {
        assertEquals(Reason.LIMIT_REACHED, reasonOf(client.append(LARGE)));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.append(SECRET)));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.append(DROPPED)));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.publish(Append.to("a", SECRET))));
        assertEquals(Reason.LIMIT_REACHED, reasonOf(client.submitWithoutAnswer(LARGE)));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.submit(DROPPED)));
        assertArrayEquals(SUBSTITUTE, client.submit(SECRET).join());
        assertArrayEquals(PLAIN, client.submit(PLAIN).join());
    }

    @Test
    void anAtomicAppendWithARefusedCommandStoresNone() throws InterruptedException
    {
        final long end = client.endSequence().join();
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.appendAll(List.of(PLAIN, SECRET))));
        assertEquals(Reason.LIMIT_REACHED, reasonOf(client.appendAll(List.of(PLAIN, LARGE, PLAIN))));
        assertEquals(end, client.append(PLAIN).join());
    }

    @Test
    void aCommandAfterAnUnnoticedRefusalDoesNotSucceed() throws InterruptedException
    {
        final CompletableFuture<Long> refused = client.append(LARGE);
        final CompletableFuture<Long> last = client.append(PLAIN);

        assertEquals(Reason.LIMIT_REACHED,
            Causes.reasonOf(assertThrows(CompletionException.class, last::join).getCause().getCause()));
        assertEquals(Reason.LIMIT_REACHED, reasonOf(refused));
    }

    @Test
    void aProducersResendIsRefusedAgainAfterARestart() throws InterruptedException
    {
        try (LogProducer producer = client.openProducer("picky").join())
        {
            assertEquals(Reason.LIMIT_REACHED, reasonOf(producer.append(1, LARGE)));
            assertEquals(Reason.NOT_PERMITTED, reasonOf(producer.appendAll(2, List.of(PLAIN, SECRET))));
            assertEquals(Reason.LIMIT_REACHED, reasonOf(producer.append(1, LARGE)));
        }
        cluster.stop(0);
        cluster.start(0);
        try (LogProducer producer = client.openProducer("picky").join())
        {
            assertEquals(Reason.LIMIT_REACHED, reasonOf(producer.append(1, LARGE)));
            assertEquals(Reason.NOT_PERMITTED, reasonOf(producer.appendAll(2, List.of(PLAIN, SECRET))));
            assertEquals(client.endSequence().join(), producer.append(4, PLAIN).join());
        }
    }

    private static Reason reasonOfPoll(final Runnable poll)
    {
        return assertThrows(SynodException.class, () -> TestCluster.await("a failure", () ->
        {
            poll.run();
            return false;
        })).reason();
    }

    @Test
    void aHandlerThrowsByDefaultAndTheNextPollContinues()
    {
        try (Appender appender = client.newAppender())
        {
            final Runnable poll = () -> appender.poll((requestId, sequence, durability) -> assertEquals(3, requestId));
            TestCluster.await("connected", () -> appender.poll(TestCluster.NOBODY) >= 0 && appender.isConnected());
            List.of(SECRET, LARGE, PLAIN).forEach(command -> appender.offer(new UnsafeBuffer(command), 0, 5));

            assertEquals(Reason.NOT_PERMITTED, reasonOfPoll(poll));
            assertEquals(Reason.LIMIT_REACHED, reasonOfPoll(poll));
        }
    }

    @Test
    void aHandlerOfQueriesThrowsByDefault()
    {
        try (Querier querier = client.newQuerier())
        {
            querier.ask(new UnsafeBuffer(PLAIN), 0, PLAIN.length, Consistency.LOCAL);
            assertEquals(Reason.QUERY_FAILED,
                reasonOfPoll(() -> querier.poll((queryId, sequence, buffer, offset, length) -> {})));
        }
    }
}
