// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.lang.reflect.Method;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import bank.Bank;
import bank.Requests;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.Codec;
import io.synod.Consistency;
import io.synod.Dependent;
import io.synod.ForwardingLog;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Querier;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two machines on a running node, each with clients that know nothing of the other. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MachineLogTest
{
    private static final long SECONDS = 30;

    @TempDir
    private Path directory;

    private SynodNode launch() throws SocketException
    {
        return SynodNode.builder(0, FreePorts.members(1), directory.resolve("member"))
            .stateMachine(new StateMachines().add("bank", new Bank()).add("alarm", new Alarm())).start();
    }

    private static void await(final BooleanSupplier condition)
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SECONDS), "in time");
            idle.idle();
        }
    }

    @Test
    void clientsUseTheirMachineAsIfItWereAlone() throws Exception
    {
        try (SynodNode node = launch())
        {
            final OrderedLog bank = MachineLog.of(node, "bank");
            final OrderedLog alarm = MachineLog.of(node, "alarm");
            assertTrue(bank.awaitLeader(Duration.ofSeconds(SECONDS)));
            assertEquals(70, number(bank.submit(Requests.transfer(0, 1, 30)).get(SECONDS, TimeUnit.SECONDS)));
            assertEquals(0, number(alarm.submit(Alarm.in(1, 1)).get(SECONDS, TimeUnit.SECONDS)));
            await(() -> number(ask(alarm, new byte[0])) == 1);
            assertEquals(130, number(ask(bank, Requests.balance(1))));
            assertEquals(3, bank.append(Requests.transfer(1, 0, 10)).get(SECONDS, TimeUnit.SECONDS));

            offer(bank);
            poll(bank);
            assertEquals(List.of("1: 12 bytes", "3: 12 bytes", "4: 12 bytes"), read(bank, 3));
            assertRefuses(MachineLog.of(node, "nobody"));
        }
    }

    private static long number(final byte[] answer)
    {
        return Requests.number(answer);
    }

    private static byte[] ask(final OrderedLog log, final byte[] query)
    {
        try
        {
            return log.query(query, Consistency.LINEARIZABLE).get(SECONDS, TimeUnit.SECONDS);
        }
        catch (final Exception ex)
        {
            throw new AssertionError(ex);
        }
    }

    /** By an appender that gets answers. */
    private static void offer(final OrderedLog bank)
    {
        final long[] answer = {-1};
        final AckHandler handler = new AckHandler()
        {
            @Override
            public void onAck(final long requestId, final long sequence, final Acknowledged durability)
            {
                assertEquals(4, sequence);
            }

            @Override
            public void onResult(final long requestId, final long sequence, final DirectBuffer buffer,
                final int offset, final int length)
            {
                answer[0] = buffer.getLong(offset);
            }
        };
        try (Appender appender = bank.newSubmitter())
        {
            await(() -> appender.poll(handler) >= 0 && appender.isConnected());
            assertEquals(Appender.TOO_LONG, appender.offer(new UnsafeBuffer(new byte[8]), 0, Integer.MAX_VALUE));
            final UnsafeBuffer command = new UnsafeBuffer(new byte[1000 + 12]);
            command.putBytes(1000, Requests.transfer(0, 1, 5));
            assertEquals(1, appender.offer(command, 1000, 12));
            await(() -> appender.poll(handler) >= 0 && answer[0] >= 0);
        }
        assertEquals(75, answer[0]);
    }

    /** A query without a future. */
    private static void poll(final OrderedLog bank)
    {
        final long[] answer = {-1};
        try (Querier querier = bank.newQuerier())
        {
            final UnsafeBuffer query = new UnsafeBuffer(Requests.balance(1));
            assertEquals(Appender.TOO_LONG, querier.ask(query, 0, Integer.MAX_VALUE, Consistency.LINEARIZABLE));
            assertEquals(1, querier.ask(query, 0, query.capacity(), Consistency.LINEARIZABLE));
            await(() -> querier.poll((queryId, sequence, buffer, offset, length) ->
                answer[0] = buffer.getLong(offset)) >= 0 && answer[0] >= 0);
            assertEquals(0, querier.waiting());
        }
        assertEquals(125, answer[0]);
    }

    private static List<String> read(final OrderedLog log, final int count)
    {
        final List<String> read = new ArrayList<>();
        try (Subscription subscription =
            log.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
                read.add(sequence + ": " + (buffer.capacity() - offset) + " bytes")))
        {
            await(() -> subscription.poll(10) >= 0 && read.size() >= count);
        }
        return read;
    }

    private static void assertRefuses(final OrderedLog nobody) throws InterruptedException
    {
        final ExecutionException refusal = assertThrows(ExecutionException.class,
            () -> nobody.submit(new byte[1]).get(SECONDS, TimeUnit.SECONDS));
        assertInstanceOf(IllegalStateException.class, refusal.getCause());
        assertTrue(refusal.getCause().getMessage().contains("no state machine is named 'nobody'"));
    }

    /** A method that the view inherits would pass commands on without the state machine's name. */
    @Test
    void aViewOverridesEveryMethodThatCarriesCommands()
    {
        final List<String> forwarded = Stream.of(MachineLog.class.getMethods())
            .filter(method -> method.getDeclaringClass() == ForwardingLog.class).map(Method::getName).sorted().toList();

        assertEquals(
            List.of("awaitLeader", "closeFirst", "endSequence", "isOwn", "logId", "logName", "unwrap"), forwarded);
    }

    @Test
    void listenersResumeAtStoredPositionsOnTheMainLogNamedLogsAndViews() throws Exception
    {
        try (SynodNode node = SynodNode.builder(0, FreePorts.members(1), directory).namedLogs().start())
        {
            node.logs().create("orders", LogOptions.defaults()).get(SECONDS, TimeUnit.SECONDS);
            final OrderedLog orders = node.log("orders");
            final OrderedLog view = MachineLog.of(orders, "bank");
            LogPosition last = null;
            for (final OrderedLog log : List.of(node, orders, view))
            {
                final long first = log.append("a", Codec.utf8()).get(SECONDS, TimeUnit.SECONDS);
                log.append("b", Codec.utf8()).get(SECONDS, TimeUnit.SECONDS);
                last = firstMessage(log, Start.sequence(first)).position(log);

                assertEquals("b", firstMessage(log, Start.position(last)).value());
                assertRejected(log, new LogPosition(last.logId(), last.nextSequence(), last.timeNs() - 1));
            }
            assertRejected(node, last);
            assertRejected(MachineLog.of(orders, "alarm"), last);
            final Start stored = Start.position(last);
            assertThrows(IllegalArgumentException.class, () -> view.listen("name", stored, Codec.utf8(), each -> {}));
        }
    }

    private static Message<String> firstMessage(final OrderedLog log, final Start start) throws Exception
    {
        final CompletableFuture<Message<String>> first = new CompletableFuture<>();
        try (Listener listener = log.listen(start, Codec.utf8(), first::complete))
        {
            CompletableFuture.anyOf(first, listener.completion()).get(SECONDS, TimeUnit.SECONDS);
            return first.join();
        }
    }

    private static void assertRejected(final OrderedLog log, final LogPosition position)
    {
        final Start start = Start.position(position);
        assertInstanceOf(
            PositionException.class, assertThrows(ExecutionException.class, () -> firstMessage(log, start)).getCause());
        try (Subscription polled = log.subscribe(start, (sequence, timeNs, sessionId, buffer, offset, length) -> {}))
        {
            assertThrows(PositionException.class, () -> polled.poll(1, Duration.ofSeconds(SECONDS)));
        }
    }

    @Test
    void aViewHasItsLogsNameAndClosesDependentsWithItsNode() throws Exception
    {
        final AtomicBoolean isClosed = new AtomicBoolean();
        try (SynodNode node = SynodNode.builder(0, FreePorts.members(1), directory).namedLogs().start())
        {
            node.logs().create("orders", LogOptions.defaults()).get(SECONDS, TimeUnit.SECONDS);
            final OrderedLog view = MachineLog.of(node.log("orders"), "bank");

            assertEquals("orders", view.logName());
            view.closeFirst(new Dependent()
            {
                @Override
                public void beginClose()
                {
                    isClosed.set(true);
                }

                @Override
                public void finishClose(final long deadlineNs)
                {
                    // Nothing is running.
                }
            });
        }
        assertTrue(isClosed.get());
    }
}
