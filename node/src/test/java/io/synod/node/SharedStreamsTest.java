// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.logs.ClusterLogs;
import io.synod.failure.Reason;
import io.synod.member.metrics.Metric;
import io.synod.node.ManualPlacement.Numbers;

import static io.synod.node.ManualPlacement.command;
import static io.synod.node.ManualPlacement.resultOf;
import static io.synod.node.TestCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Subscriptions of one client that share a stream from a real member. */
@Tag("slow")
@Tag("once")
class SharedStreamsTest
{
    private static final Duration PATIENCE = Duration.ofNanos(TestCluster.DEADLINE_NS);
    /** This many commands of {@link #LONG} bytes exceed the largest ring. */
    private static final int RING_FULL = 100;
    private static final int LONG = 60_000;

    @TempDir
    private Path directory;

    private static void read(final Subscription subscription, final long through) throws InterruptedException
    {
        while (subscription.nextSequence() <= through)
        {
            assertTrue(subscription.poll(100, PATIENCE) > 0, "a command arrives");
        }
    }

    private static long append(final OrderedLog log, final long first, final int count, final int length)
        throws Exception
    {
        CompletableFuture<Long> last = null;
        for (long number = first; number < first + count; number++)
        {
            last = log.append(command(number, length));
        }
        return resultOf(last);
    }

    private static List<Long> numbers(final long count)
    {
        return LongStream.rangeClosed(1, count).boxed().toList();
    }

    private SynodNode start(final String members, final String name)
    {
        return SynodNode.builder(0, members, directory.resolve(name))
            .option("durability", "WRITTEN").option("segmentLength", "4m").start();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void threadsShareAStreamThatAStoppedReaderDoesNotHoldUp(final boolean isNamed) throws Exception
    {
        final int total = 20 + RING_FULL;
        try (ManualPlacement nodes = new ManualPlacement(directory, 1, UnaryOperator.identity());
            SynodClient client = SynodClient.builder(nodes.members).connect())
        {
            final OrderedLog log =
                isNamed ? ((ClusterLogs)client.logs()).open(nodes.create(1, 1), LogOptions.defaults()) : client;
            final List<Numbers> handlers = Stream.generate(Numbers::new).limit(9).toList();
            final List<Subscription> all =
                handlers.stream().map(handler -> log.subscribe(Start.beginning(), handler)).toList();
            // The first subscription had no other to share with, and stays on its stream while it is not polled.
            all.get(0).close();
            final List<FutureTask<Void>> readers = all.subList(2, all.size()).stream()
                .map(one -> new FutureTask<Void>(() ->
                {
                    read(one, total);
                    return null;
                })).toList();
            readers.forEach(reader -> new Thread(reader).start());

            for (int number = 1; number <= 20; number++)
            {
                append(log, number, 1, Long.BYTES);
            }
            read(all.get(1), 20);
            await("the member serves one stream", () -> 1 == (isNamed ?
                nodes.metric(0, 1, Metric.SUBSCRIPTIONS) : nodes.mainMetric(0, Metric.SUBSCRIPTIONS)));

            append(log, 21, RING_FULL, LONG);
            for (final FutureTask<Void> reader : readers)
            {
                reader.get(2 * TestCluster.DEADLINE_NS, TimeUnit.NANOSECONDS);
            }
            read(all.get(1), total);
            handlers.subList(1, handlers.size()).forEach(handler -> assertEquals(numbers(total), handler.all));
        }
    }

    @Test
    @SuppressWarnings("try") // The nodes only have to run.
    void aSubscriptionThatLeavesTheStreamDoesNotContinueInANewCluster() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final List<Subscription> all =
                Stream.generate(() -> client.subscribe(Start.beginning(), new Numbers())).limit(3).toList();
            try (SynodNode first = start(members, "first"))
            {
                read(all.get(1), append(first, 1, RING_FULL, LONG));
            }
            try (SynodNode second = start(members, "second"))
            {
                append(second, 1, 1, Long.BYTES);
                assertEquals(Reason.CLUSTER_REPLACED,
                    assertThrows(SynodException.class, () -> read(all.get(2), 1)).reason());
            }
        }
    }

    /** A lone subscription reads from its inbox, or from the buffer in which it joins the parts of a long entry. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleOrClosedSubscriptionFreesTheBuffersOfItsStream(final boolean isClosed) throws Exception
    {
        final List<WeakReference<Object>> buffers = new ArrayList<>();
        try (Bus bus = new Bus(directory))
        {
            final Subscription subscription =
                bus.client.subscribe(Start.beginning(), (sequence, timeNs, id, buffer, offset, length) ->
                buffers.add(new WeakReference<>(Objects.requireNonNullElse(buffer.byteArray(), buffer.byteBuffer()))));
            read(subscription, bus.fill(1, 1 << 20));
            read(subscription, bus.fill(1, 10_000));
            if (isClosed)
            {
                subscription.close();
            }

            final IdleStrategy betweenCollections = new SleepingMillisIdleStrategy(500);
            await("the buffers are collected", () ->
            {
                betweenCollections.idle();
                System.gc();
                return buffers.stream().allMatch(buffer -> buffer.refersTo(null));
            });
            assertEquals(3, subscription.nextSequence());
        }
    }
}
