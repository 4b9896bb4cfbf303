// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A command is stored in order, or its caller learns that it was not, even if it ignores the future. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class UnnoticedLossTest
{
    private static final int COUNT = 1000;
    private static final byte[] COMMAND = new byte[8];
    private static final byte[] TOO_LONG = new byte[2 << 20];

    @TempDir
    private static Path directory;
    private static String members;
    private static SynodNode node;

    @BeforeAll
    static void start()
    {
        members = TestCluster.membersOn(TestCluster.freePorts(1));
        node = builder(members, "shared").namedLogs().start();
    }

    private static NodeBuilder builder(final String members, final String name)
    {
        return Steady.of(SynodNode.builder(0, members, directory.resolve(name))::option)
            .option("durability", "WRITTEN").option("segmentLength", "4m");
    }

    @AfterAll
    static void stop()
    {
        node.close();
    }

    private static SynodClient connect()
    {
        return SynodClient.builder(members).connect();
    }

    private static void appendAll(final OrderedLog log) throws InterruptedException
    {
        for (int i = 0; i < COUNT; i++)
        {
            ignore(log.append(COMMAND));
        }
    }

    private static void ignore(final CompletableFuture<?> future)
    {
        // As a careless application does.
    }

    private static long end()
    {
        return node.endSequence().join();
    }

    private static Reason reasonOf(final CompletableFuture<?> future)
    {
        return Causes.reasonOf(assertThrows(CompletionException.class, future::join));
    }

    @Test
    void anInterruptedThreadThatClosesAClientStoresTheCommandsOfAllLogs() throws InterruptedException
    {
        node.logs().create("closed-with-client", LogOptions.defaults().withReplicas(1)).join();
        final long before = end();
        final SynodClient client = connect();
        appendAll(client.log("closed-with-client"));
        appendAll(client);

        Thread.currentThread().interrupt();
        client.close();

        assertTrue(Thread.interrupted());
        assertEquals(before + COUNT, end());
        assertEquals(1 + COUNT, node.log("closed-with-client").endSequence().join());
    }

    @Test
    void aCallbackThatClosesTheClientStoresItsCommands() throws InterruptedException
    {
        final long before = end();
        final SynodClient client = connect();

        client.append(COMMAND).thenRun(() ->
        {
            Stream.generate(() -> client.appendAsync(COMMAND)).limit(COUNT).forEach(UnnoticedLossTest::ignore);
            client.close();
        }).join();

        assertEquals(before + 1 + COUNT, end());
    }

    @Test
    void closingANodeStoresItsCommands() throws InterruptedException
    {
        final String own = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodNode first = builder(own, "own").start())
        {
            appendAll(first);
        }
        try (SynodNode second = builder(own, "own").start())
        {
            assertEquals(1 + COUNT, second.endSequence().join());
        }
    }

    @Test
    void closingANamedLogStoresItsCommands() throws InterruptedException
    {
        node.logs().create("closed", LogOptions.defaults().withReplicas(1)).join();
        final CompletableFuture<Long> last;
        try (OrderedLog log = node.log("closed"))
        {
            appendAll(log);
            last = log.append(COMMAND);
        }
        assertEquals(1 + COUNT, last.getNow(0L));
    }

    @Test
    void closingAProducerStoresItsCommands() throws InterruptedException
    {
        final LogProducer producer = node.openProducer("closed").join();
        for (int number = 1; number <= COUNT; number++)
        {
            ignore(producer.append(number, COMMAND));
        }
        producer.close();
        assertEquals(COUNT, producer.lastNumber());
    }

    private static void offerAll(final Appender appender)
    {
        for (int i = 0; i < COUNT; i++)
        {
            assertTrue(appender.offer(new UnsafeBuffer(new byte[1000]), 0, 1000) > 0);
        }
    }

    private static Appender connected(final Appender appender)
    {
        TestCluster.await("connected", () -> appender.poll(TestCluster.NOBODY) >= 0 && appender.isConnected());
        return appender;
    }

    @Test
    void closingAnAppenderOrItsClientStoresItsCommands()
    {
        final long before = end();
        try (SynodClient client = connect())
        {
            try (Appender appender = connected(client.newAppender()))
            {
                offerAll(appender);
            }
            assertEquals(before + COUNT, end());
            offerAll(connected(client.newAppender()));
        }
        assertEquals(before + 2 * COUNT, end());
    }

    @Test
    void withoutALeaderCloseCountsWhatTheCallerWouldNotNoticeOnce() throws InterruptedException
    {
        final String own = TestCluster.membersOn(TestCluster.freePorts(1));
        final SynodNode lost = builder(own, "lost").start();
        final SynodClient client = SynodClient.builder(own).connect();
        final Appender appender = connected(client.newAppender());
        lost.close();
        offerAll(appender);
        assertThrows(TimeoutException.class, () -> client.append(COMMAND).get(1, TimeUnit.MILLISECONDS));
        final CompletableFuture<Reason> told = client.append(COMMAND).handle((sequence, ex) -> Causes.reasonOf(ex));
        ignore(client.append(COMMAND));
        ignore(client.append(COMMAND).thenApply(String::valueOf));

        final SynodException report = assertThrows(SynodException.class, client::close);

        assertTrue(report.getMessage().startsWith("close could not store 2 commands"), report.getMessage());
        assertTrue(report.getSuppressed()[0].getMessage().startsWith("close could not store 1000 commands"));
        assertFalse(report.isRetrySafe());
        assertEquals(Reason.CLOSED, told.join());
        assertEquals(Appender.CLOSED, appender.obstacle());
        client.close();
    }

    @Test
    void abortFailsTheFuturesAndReportsNothing() throws InterruptedException
    {
        final SynodClient client = SynodClient.builder(TestCluster.membersOn(TestCluster.freePorts(1))).connect();
        final CompletableFuture<Long> queued = client.append(COMMAND);
        client.abort();
        assertEquals(Reason.CLOSED, reasonOf(queued));
    }

    @Test
    void aThreadsCommandsFailAfterAFailureUntilItHasSeenOne() throws InterruptedException
    {
        final long before = end();
        final CompletableFuture<Long> earlier = node.append(COMMAND);
        ignore(node.append(TOO_LONG));
        final CompletableFuture<Long> later = node.append(COMMAND);
        final CompletableFuture<Long> last = node.append(COMMAND);
        assertEquals(before, earlier.join());
        assertEquals(before + 1, CompletableFuture.supplyAsync(() -> node.appendAsync(COMMAND).join()).join());

        assertEquals(Reason.AFTER_GAP, reasonOf(last));
        assertEquals(Reason.AFTER_GAP, reasonOf(later));
        assertEquals(before + 2, node.append(COMMAND).join());
    }

    @Test
    void aCallerThatUsesOnlyAllOfGetsPastAGap() throws InterruptedException
    {
        ignore(node.append(TOO_LONG));
        final CompletableFuture<Long> later = node.append(COMMAND);
        TestCluster.await("failed", later::isDone);

        assertEquals(Reason.AFTER_GAP, reasonOf(CompletableFuture.allOf(later)));
        assertEquals(end(), node.append(COMMAND).join());
    }

    @Test
    void aCommandAfterUnnoticedBackPressureFails()
    {
        final String own = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodClient client = SynodClient.builder(own).connect())
        {
            final List<CompletableFuture<Long>> futures = new ArrayList<>(List.of(client.appendAsync(COMMAND)));
            while (!futures.get(futures.size() - 1).isDone())
            {
                futures.add(client.appendAsync(COMMAND));
            }
            try (SynodNode late = builder(own, "late").start())
            {
                assertEquals(futures.size() - 1, futures.get(futures.size() - 2).thenApply(Long::intValue).join());

                assertEquals(Reason.AFTER_GAP, reasonOf(client.appendAsync(COMMAND)));
                assertEquals(futures.size(), late.endSequence().join());
            }
        }
    }

    @Test
    void closeReportsAnEarlierFailureThatNobodyHasSeen() throws InterruptedException
    {
        final SynodClient client = connect();
        ignore(client.append(TOO_LONG));
        ignore(client.append(COMMAND));

        final SynodException report = assertThrows(SynodException.class, client::close);

        assertTrue(report.getMessage().startsWith("close could not store 2 commands"), report.getMessage());
        assertEquals(Reason.TOO_LONG, Causes.reasonOf(report.getCause()));
    }
}
