// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Append;
import io.synod.ConflictException;
import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.member.metrics.Metric;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A follower acknowledges the commands of its own client, on three real members. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
final class FollowerAppendsTest
{
    @TempDir
    private Path directory;
    /** The number of commands so far. Each has its expected sequence as its contents. */
    private long count;

    private byte[] nextCommand()
    {
        return ByteBuffer.allocate(8).order(ByteOrder.nativeOrder()).putLong(++count).array();
    }

    private CompletableFuture<Long> append(final SynodNode node)
    {
        return node.appendAsync(nextCommand());
    }

    private static double omittedAcks(final SynodNode leader)
    {
        return MemberPagesTest.sampleOf(leader.metrics(), "synod_omitted_acks_total");
    }

    /** Repeats a round of requests until the leader has omitted acknowledgements of them. */
    private static void repeatUntilOmitted(final SynodNode leader, final Runnable round)
    {
        TestCluster.await("the leader leaves acknowledgements to the follower", () ->
        {
            final double before = omittedAcks(leader);
            round.run();
            return omittedAcks(leader) > before;
        });
    }

    private void appendUntilTheLeaderOmitsAcks(final SynodNode follower, final SynodNode leader)
    {
        repeatUntilOmitted(leader, () ->
        {
            for (int i = 0; i < 20; i++)
            {
                final long sequence = append(follower).join();
                assertEquals(count, sequence);
            }
            assertTrue(follower.endSequence().join() > count, "a linearizable read includes the commands");
        });
    }

    private static <T extends Throwable> T failureOf(final Class<T> type, final CompletableFuture<?> future)
    {
        return assertInstanceOf(type, assertThrows(CompletionException.class, future::join).getCause());
    }

    private void assertLogIsComplete(final SynodNode node)
    {
        assertEquals(count + 1, node.endSequence().join());
        assertEquals(LongStream.rangeClosed(1, count).boxed().toList(), TestCluster.read(node, (int)count));
    }

    @Test
    void resultsComeFromASilentLeaderAndFromItsSuccessor()
    {
        try (TestCluster cluster = new TestCluster(directory, 3, member ->
            (command, reply) -> reply.reply(command.buffer(), command.offset(), command.length())))
        {
            final int first = cluster.leader();
            final SynodNode follower = cluster.node((first + 1) % 3);
            repeatUntilOmitted(cluster.node(first), () -> submit(follower, () -> {}));

            submit(follower, () -> cluster.stop(first));

            assertLogIsComplete(follower);
        }
    }

    /** Submits a pipeline of commands, runs an action in the middle of it, and checks that each is echoed. */
    private void submit(final SynodNode node, final Runnable meanwhile)
    {
        final List<byte[]> commands = Stream.generate(this::nextCommand).limit(50).toList();
        final List<CompletableFuture<byte[]>> results = new ArrayList<>();
        for (final byte[] command : commands)
        {
            results.add(node.submitAsync(command));
            if (results.size() == commands.size() / 2)
            {
                meanwhile.run();
            }
        }
        IntStream.range(0, commands.size()).forEach(i -> assertArrayEquals(commands.get(i), results.get(i).join()));
    }

    @Test
    void aFollowerReportsWhichConditionHasLost()
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final SynodNode leader = cluster.node(cluster.leader());
            final SynodNode follower = cluster.node((cluster.leader() + 1) % 3);

            repeatUntilOmitted(leader, () -> IntStream.range(0, 10).forEach(i -> competeForSubject(follower)));

            assertLogIsComplete(follower);
        }
    }

    /** Both conditions name the last acknowledged command, which the leader may not have decided yet. */
    private void competeForSubject(final SynodNode node)
    {
        final long seen = count;
        final CompletableFuture<Long> winner =
            node.publishAsync(Append.to("account", nextCommand()).unlessSubjectAfter(seen));
        final CompletableFuture<Long> loser =
            node.publishAsync(Append.to("account", new byte[8]).unlessSubjectAfter(seen));

        assertEquals(count, winner.join());
        assertEquals(count, failureOf(ConflictException.class, loser).sequence());
    }

    @Test
    void aFollowerAcknowledgesNothingThatAFencedProducerHasNotStored()
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final int leader = cluster.leader();
            final SynodNode follower = cluster.node((leader + 1) % 3);
            final LogProducer old = follower.openProducer("importer").join();
            repeatUntilOmitted(cluster.node(leader),
                () -> IntStream.range(0, 20).forEach(i -> assertEquals(count + 1, produce(old).join())));
            final long stored = count;

            try (LogProducer successor = cluster.node((leader + 2) % 3).openProducer("importer").join())
            {
                assertEquals(stored, successor.lastNumber());
                // The successor's command gets the number and the sequence that the fenced one would have had.
                final CompletableFuture<Long> fenced = old.appendAllAsync(stored + 1, List.of(new byte[8]));
                assertEquals(stored + 1, produce(successor).join());
                assertEquals(Reason.PRODUCER_FENCED, failureOf(SynodException.class, fenced).reason());
            }
            old.close();
            assertLogIsComplete(follower);
        }
    }

    private CompletableFuture<Long> produce(final LogProducer producer)
    {
        return producer.appendAllAsync(count + 1, List.of(nextCommand()));
    }

    @Test
    void theFollowerOfANamedLogAcknowledgesToo()
    {
        try (TestCluster cluster =
            new TestCluster(directory, 3, null, setup -> setup.with(NodeOptions.NAMED_LOGS, true)))
        {
            final int id = cluster.node(0).logs().create("orders", LogOptions.defaults()).join().id();
            final List<? extends OrderedLog> logs =
                IntStream.range(0, 3).mapToObj(member -> cluster.node(member).log("orders")).toList();

            TestCluster.await("the leader leaves acknowledgements to a follower", () ->
            {
                logs.forEach(log -> assertEquals(++count, log.appendAsync(new byte[8]).join()));
                return IntStream.range(0, 3).mapToObj(cluster::node)
                    .anyMatch(node -> node.metricOf(id, Metric.OMITTED_ACKS) > 0);
            });
        }
    }

    @Test
    void commandsAreStoredOnceAndInOrderWhenTheLeaderDies()
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null, new Credentials(directory)::setup))
        {
            final int first = cluster.leader();
            final SynodNode follower = cluster.node((first + 1) % 3);
            appendUntilTheLeaderOmitsAcks(follower, cluster.node(first));

            final long before = count;
            final List<CompletableFuture<Long>> futures = new ArrayList<>();
            for (int i = 0; i < 1000; i++)
            {
                futures.add(append(follower));
                if (i == 500)
                {
                    cluster.stop(first);
                }
            }
            assertEquals(LongStream.rangeClosed(before + 1, count).boxed().toList(),
                futures.stream().map(CompletableFuture::join).toList());

            final int second = cluster.leader();
            final SynodNode remaining = cluster.node(3 - first - second);
            appendUntilTheLeaderOmitsAcks(remaining, cluster.node(second));
            assertLogIsComplete(remaining);
        }
    }
}
