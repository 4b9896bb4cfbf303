// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.Subscription;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Applications that poll on a timer, more rarely than every timeout of the client protocol. */
@Tag("slow")
final class RarePollingTest
{
    private static final long PERIOD_MS = Long.getLong("synod.pollPeriodMs", 3_000);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(2);
    /** Two are enough on a quiet machine. */
    private static final int MAX_POLLS = 8;
    private static final int COUNT = 5_000;

    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);

    @TempDir
    private Path directory;

    @AfterEach
    void stop()
    {
        timer.shutdownNow();
    }

    private static final class Echo implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply.reply(command.buffer(), command.offset(), command.length());
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply.reply(query.buffer(), query.offset(), query.length());
        }
    }

    @Test
    void subscriptionsAppendersAndQueriersMakeProgress() throws Exception
    {
        final List<SynodClient> clients = new ArrayList<>();
        try (TestCluster cluster = new TestCluster(
            directory, 1, id -> new Echo(), config ->
                config.with(NodeOptions.SESSION_TIMEOUT, SESSION_TIMEOUT.toNanos())))
        {
            final SynodNode node = cluster.node(0);
            try (Appender appender = node.newAppender())
            {
                TestCluster.append(appender, 1, COUNT, TestCluster.NOBODY);
            }
            clients.add(SynodClient.builder(cluster.members()).connect());
            final Map<String, BooleanSupplier> polls = new TreeMap<>();
            for (final OrderedLog log : List.of(node, clients.get(0)))
            {
                final String side = log.getClass().getSimpleName();
                polls.put(side + " subscription", reading(log.subscribe(Start.beginning(), (s, t, id, b, o, l) -> {})));
                polls.put(side + " name", reading(log.subscribe(side, Start.beginning(), (s, t, id, b, o, l) -> {})));
                polls.put(side + " submitter", new Submitting(log.newSubmitter()));
                polls.put(side + " querier", asking(log.newQuerier()));
            }
            for (int i = 0; i < MAX_POLLS && !polls.isEmpty(); i++)
            {
                timer.schedule(() -> polls.values().removeIf(BooleanSupplier::getAsBoolean),
                    PERIOD_MS, TimeUnit.MILLISECONDS).get();
            }
            assertEquals(List.of(), List.copyOf(polls.keySet()), "not done");
        }
        finally
        {
            CloseHelper.closeAll(clients);
        }
    }

    private static BooleanSupplier reading(final Subscription subscription)
    {
        return () -> subscription.poll(COUNT) >= 0 && subscription.nextSequence() > COUNT;
    }

    private static BooleanSupplier asking(final Querier querier)
    {
        final UnsafeBuffer query = new UnsafeBuffer(new byte[] { 7 });
        final List<Byte> answers = new ArrayList<>();
        final boolean[] isAsked = { false };
        return () ->
        {
            assertEquals(isAsked[0] ? 1 : 0, querier.waiting());
            querier.poll((id, sequence, buffer, offset, length) -> answers.add(buffer.getByte(offset)));
            isAsked[0] = isAsked[0] || querier.ask(query, 0, 1, Consistency.LINEARIZABLE) > 0;
            return answers.equals(List.of((byte)7));
        };
    }

    /** Submits a command after each poll, until one has its acknowledgement and its result. */
    private static final class Submitting implements BooleanSupplier, AckHandler
    {
        private final Appender appender;
        private Thread poller;
        private long requestId;
        private long acknowledged;
        private boolean hasResult;

        Submitting(final Appender appender)
        {
            this.appender = appender;
        }

        @Override
        public boolean getAsBoolean()
        {
            poller = Thread.currentThread();
            if (requestId > acknowledged)
            {
                assertTrue(appender.inFlight() > 0, "until a poll reports it");
            }
            appender.poll(this);
            requestId = appender.offer(new UnsafeBuffer(new byte[] { 9 }), 0, 1);
            return acknowledged > 0 && hasResult;
        }

        @Override
        public void onAck(final long id, final long sequence, final Acknowledged durability)
        {
            assertSame(poller, Thread.currentThread());
            acknowledged = id;
        }

        @Override
        public void onResult(
            final long id, final long sequence, final DirectBuffer buffer, final int offset, final int length)
        {
            hasResult = length == 1 && buffer.getByte(offset) == 9;
        }
    }
}
