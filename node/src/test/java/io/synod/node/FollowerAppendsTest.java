// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.member.metrics.Metric;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

    private CompletableFuture<Long> append(final SynodNode node)
    {
        return node.appendAsync(ByteBuffer.allocate(8).order(ByteOrder.nativeOrder()).putLong(++count).array());
    }

    private void appendUntilTheLeaderOmitsAcks(final SynodNode follower, final SynodNode leader)
    {
        TestCluster.await("the leader leaves acknowledgements to the follower", () ->
        {
            for (int i = 0; i < 20; i++)
            {
                final long sequence = append(follower).join();
                assertEquals(count, sequence);
            }
            assertTrue(follower.endSequence().join() > count, "a linearizable read includes the commands");
            return MemberPagesTest.sampleOf(leader.metrics(), "synod_omitted_acks_total") > 0;
        });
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
            assertEquals(LongStream.rangeClosed(1, count).boxed().toList(), TestCluster.read(remaining, (int)count));
        }
    }
}
