// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.Querier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Queries to banks on three members: what was transferred on one of them is seen by whoever asks another. */
@Tag("slow")
final class QueryTest
{
    private static final int TRANSFERS = 100;

    @TempDir
    private Path directory;

    private final Bank expected = new Bank();

    private static long ask(final OrderedLog log, final int account, final Consistency consistency) throws Exception
    {
        final UnsafeBuffer query = new UnsafeBuffer(new byte[Integer.BYTES]);
        query.putInt(0, account);
        return new UnsafeBuffer(log.query(query.byteArray(), consistency).get(30, TimeUnit.SECONDS)).getLong(0);
    }

    private int transfer(final OrderedLog log, final int number) throws Exception
    {
        final UnsafeBuffer command = new UnsafeBuffer(Bank.transfer(number));
        log.append(command.byteArray()).get(30, TimeUnit.SECONDS);
        expected.apply(command.getInt(0), command.getInt(4), command.getInt(8));
        return command.getInt(0);
    }

    @Test
    void whoeverAsksSeesWhatWasAcknowledgedBefore() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, i -> new Bank()))
        {
            for (int i = 1; i <= TRANSFERS; i++)
            {
                final int account = transfer(cluster.node(i % 3), i);
                final OrderedLog other = cluster.node((i + 1) % 3);
                assertEquals(expected.balance(account), ask(other, account, Consistency.LINEARIZABLE), "after " + i);
                final OrderedLog third = cluster.node((i + 2) % 3);
                assertEquals(expected.balance(account), ask(third, account, Consistency.atLeast(i)), "after " + i);
            }
            assertTrue(ask(cluster.node(0), 0, Consistency.LOCAL) >= 0);
            // Queries are not in the log.
            TestCluster.assertDecided(TRANSFERS, cluster.node(0));
        }
    }

    /** Nobody is asked for most of these queries, not even when the leader has just changed. */
    @Test
    void leaderWithALeaseMissesNothing() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, i -> new Bank(), config ->
            config.with(NodeOptions.READ_LEASE, config.get(NodeOptions.LEADER_TIMEOUT))))
        {
            int gone = -1;
            for (int i = 1; i <= TRANSFERS; i++)
            {
                if (i == TRANSFERS / 2)
                {
                    gone = cluster.leader();
                    cluster.stop(gone);
                }
                final int account = transfer(cluster.node(gone == 0 ? 1 : 0), i);
                final OrderedLog other = cluster.node(gone == 2 ? 1 : 2);
                assertEquals(expected.balance(account), ask(other, account, Consistency.LINEARIZABLE), "after " + i);
            }
        }
    }

    /** So whoever waits for what the program makes of it is woken once. */
    @Test
    void answersAreReadByTheWaitingThreadAndNeverByTheLoop() throws Exception
    {
        final CompletableFuture<String> later = new CompletableFuture<>();
        final IllegalStateException unreadable = new IllegalStateException("unreadable");
        try (TestCluster cluster = new TestCluster(directory, 1, i -> new Bank()))
        {
            final OrderedLog log = cluster.node(0);
            final byte[] transfer = Bank.transfer(1);
            final BiFunction<byte[], Throwable, CompletionStage<String>> reader = (answer, reason) ->
                CompletableFuture.completedFuture(answer.length + " " + Thread.currentThread().getName());
            final Set<String> readers = new HashSet<>();
            for (int i = 0; i < 100; i++)
            {
                readers.add(log.submit(transfer, reader).get(30, TimeUnit.SECONDS));
                readers.add(log.query(new byte[Integer.BYTES], Consistency.LOCAL, reader).get(30, TimeUnit.SECONDS));
            }
            readers.remove("8 synod-callbacks");
            assertEquals(Set.of("8 " + Thread.currentThread().getName()), readers);
            final CompletableFuture<String> unawaited = log.submit(transfer, reader);
            TestCluster.await("read", unawaited::isDone);
            assertEquals("8 synod-callbacks", unawaited.get());

            final CompletableFuture<String> waiting = log.submit(transfer, (answer, reason) -> later);
            final CompletableFuture<String> failed = log.submit(transfer, (answer, reason) ->
            {
                throw unreadable;
            });
            assertSame(unreadable, assertThrows(ExecutionException.class, failed::get).getCause());
            assertSame(unreadable, assertThrows(CompletionException.class, failed::join).getCause());
            assertFalse(waiting.isDone());
            later.complete("now");
            assertEquals("now", waiting.thenApply(word -> word).get(30, TimeUnit.SECONDS));
            assertEquals(true, log.submit(new byte[64 << 20], (answer, reason) ->
                CompletableFuture.completedFuture(reason instanceof IllegalArgumentException)).get());
        }
    }

    /** So a program learns what has changed without asking again and again. */
    @Test
    void queryWaitsForACommandToCome() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, i -> new Bank());
            Querier querier = cluster.node(0).newQuerier())
        {
            transfer(cluster.node(0), 1);
            final long[] seen = new long[1];
            final AnswerHandler handler = (queryId, sequence, buffer, offset, length) ->
            {
                assertEquals(1, queryId);
                seen[0] = sequence;
            };
            final UnsafeBuffer query = new UnsafeBuffer(new byte[Integer.BYTES]);
            assertEquals(1, querier.ask(query, 0, Integer.BYTES, Consistency.atLeast(2)));
            final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
            final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1500);
            while (System.nanoTime() - untilNs < 0)
            {
                idle.idle(querier.poll(handler));
            }
            assertEquals(1, querier.waiting());
            transfer(cluster.node(0), 2);
            while (seen[0] == 0)
            {
                idle.idle(querier.poll(handler));
            }
            assertEquals(2, seen[0]);
            final Querier closed = cluster.node(0).newQuerier();
            closed.close();
            assertEquals(Appender.CLOSED, closed.ask(query, 0, Integer.BYTES, Consistency.LOCAL));
        }
    }

    @Test
    void whoCannotAnswerSaysSo() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory.resolve("mute"), 1, i -> (command, reply) -> {}))
        {
            assertSays("threw an exception in onQuery", cluster);
        }
        try (TestCluster cluster = new TestCluster(directory.resolve("none"), 1, i -> null))
        {
            assertSays("hosts no state machine", cluster);
        }
    }

    private static void assertSays(final String part, final TestCluster cluster)
    {
        final ExecutionException refusal = assertThrows(
            ExecutionException.class, () -> ask(cluster.node(0), 0, Consistency.LINEARIZABLE));
        assertTrue(refusal.getCause().getMessage().contains(part), refusal.getCause().getMessage());
    }
}
