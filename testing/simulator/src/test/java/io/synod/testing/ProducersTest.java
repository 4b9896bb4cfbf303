// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.testkit.Steady;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("slow")
@Tag("once")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ProducersTest
{
    private static LocalCluster cluster;
    private static SynodClient client;

    @BeforeAll
    static void start()
    {
        cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start();
        client = cluster.newClient();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static byte[] bytes(final Object text)
    {
        return text.toString().getBytes(US_ASCII);
    }

    private static List<byte[]> numbers(final int first, final int last)
    {
        return IntStream.rangeClosed(first, last).mapToObj(ProducersTest::bytes).toList();
    }

    private static void assertFails(final Reason reason, final CompletableFuture<?> future)
    {
        final ExecutionException thrown = assertThrows(ExecutionException.class, future::get);
        assertEquals(reason, SynodException.failureOf(thrown).orElseThrow().reason(), thrown::toString);
    }

    private static List<String> readFrom(final OrderedLog log, final long first) throws Exception
    {
        final long end = log.endSequence().get();
        final List<String> read = new ArrayList<>();
        try (Subscription subscription =
            log.subscribe(Start.sequence(first), (sequence, timeNs, sessionId, buffer, offset, length) ->
                read.add(buffer.getStringWithoutLengthAscii(offset, length))))
        {
            while (first + read.size() < end)
            {
                subscription.poll(1000, Duration.ofSeconds(1));
            }
        }
        return read;
    }

    @Test
    void duplicatesGapsAndFencingBehaveAlikeOnEveryKindOfLog() throws Exception
    {
        client.logs().create("orders", LogOptions.defaults()).get();
        check(client, "remote");
        check(cluster.node(0), "embedded");
        check(client.log("orders"), "remote");
        check(cluster.node(1).log("orders"), "embedded");
    }

    private static void check(final OrderedLog log, final String name) throws Exception
    {
        try (LogProducer first = log.openProducer(name).get())
        {
            assertFails(Reason.PRODUCER_EXPIRED, first.append(7, bytes(7)));
            final long sequence = first.append(1, bytes(1)).get();
            final CompletableFuture<Long> original = first.appendAll(2, numbers(2, 4));
            assertEquals(sequence + 1, first.appendAll(2, numbers(2, 4)).get());
            assertEquals(sequence + 1, original.get());
            assertFails(Reason.OUT_OF_ORDER, first.append(6, bytes(6)));
            assertFails(Reason.OUT_OF_ORDER, first.appendAll(4, numbers(4, 5)));
            try (LogProducer second = log.openProducer(name).get())
            {
                assertEquals(List.of(2L, 4L), List.of(second.epoch(), second.lastNumber()));
                assertFails(Reason.PRODUCER_FENCED, first.append(5, bytes("zombie")));
                assertEquals(sequence + 2, second.append(3, bytes(3)).get());
                assertEquals(sequence + 4, second.append(5, bytes(5)).get());
                assertFails(Reason.PRODUCER_FENCED, log.openProducer(name, ProducerOptions.defaults().withEpoch(1)));
            }
            try (LogProducer again = log.openProducer(name, ProducerOptions.defaults().withEpoch(2)).get())
            {
                assertEquals(List.of(4L, 5L), List.of(again.lastNumberBeforeEpoch(), again.lastNumber()));
            }
            assertEquals(List.of("1", "2", "3", "4", "5"), readFrom(log, sequence));
        }
    }

    @Test
    void anAtomicAppendIsContiguousAmongOthersEvenAboveTheLimitOfRequestsInFlight() throws Exception
    {
        final long start = client.endSequence().get();
        final List<CompletableFuture<Long>> firsts = new ArrayList<>();
        final int[] sizes = {2, 700, OrderedLog.MAX_ATOMIC_COMMANDS, 1, 1500, 700};
        for (final int size : sizes)
        {
            firsts.add(client.appendAll(numbers(1, size)));
            firsts.add(cluster.node(2).appendAll(numbers(1, size)));
            final CompletableFuture<Long> unused = client.append(bytes("single"));
        }
        CompletableFuture.allOf(firsts.toArray(CompletableFuture<?>[]::new)).get();
        client.append(bytes("last")).get();

        final List<String> read = readFrom(client, start);
        assertEquals(2 * IntStream.of(sizes).sum() + sizes.length + 1, read.size());
        for (int i = 0; i < firsts.size(); i++)
        {
            final int from = (int)(firsts.get(i).get() - start);
            assertEquals(IntStream.rangeClosed(1, sizes[i / 2]).mapToObj(Integer::toString).toList(),
                read.subList(from, from + sizes[i / 2]));
        }
    }

    @Test
    void anAtomicAppendAboveItsLimitsAppendsNothing() throws Exception
    {
        final int half = (1 << 19) - OrderedLog.ATOMIC_COMMAND_OVERHEAD;
        final long first = client.appendAll(List.of(new byte[half], new byte[half])).get();

        assertFails(Reason.TOO_LONG, client.appendAll(List.of(new byte[half], new byte[half + 1])));
        assertFails(Reason.TOO_LONG, client.appendAll(numbers(0, OrderedLog.MAX_ATOMIC_COMMANDS)));
        assertThrows(IllegalArgumentException.class, () -> client.appendAll(List.of()));
        assertEquals(first + 2, client.endSequence().get());
    }

    @Test
    void numbersSurviveSnapshotsAndARestartOfAllMembers() throws Exception
    {
        client.logs().create("unused", LogOptions.defaults()).get();
        final ProducerOptions options = ProducerOptions.defaults().withStartAfter(100);
        try (LogProducer producer = client.openProducer("durable", options).get())
        {
            final long sequence = producer.appendAll(101, numbers(101, 103)).get();
            for (int memberId = 0; memberId < 3; memberId++)
            {
                client.admin().takeSnapshot(memberId, Duration.ofMinutes(1));
            }
            IntStream.range(0, 3).forEach(cluster::stop);
            IntStream.range(0, 2).forEach(cluster::restart);
            // A log's first producer does not need the member that is still down.
            client.log("unused").openProducer("first").get().close();
            cluster.restart(2);
            producer.append(104, bytes(104)).get();
            try (LogProducer next = client.openProducer("durable").get())
            {
                assertEquals(104, next.lastNumber());
                assertEquals(sequence, next.appendAll(101, numbers(101, 103)).get());
            }
        }
    }
}
