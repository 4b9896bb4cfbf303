// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.retention.RetentionConfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The applications of three members say what they need no longer; real files and sockets. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ReleaseTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;

    @TempDir
    private Path directory;

    private static NodeSetup setup(final NodeSetup config, final long keptBytes)
    {
        return config
            .with(Setups.retention(new RetentionConfig(keptBytes, RetentionConfig.ALL, SEGMENT_LENGTH)));
    }

    private static void append(final SynodNode node, final int count) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 1; i <= count; i++)
        {
            last = node.append(ByteBuffer.allocate(1000).putLong(0, i).array());
        }
        last.get(1, TimeUnit.MINUTES);
    }

    private static List<Long> firstSequences(final ClusterAdmin admin)
    {
        return Statuses.of(admin).stream().map(status -> status.log.firstSequence()).toList();
    }

    private static void assertReadable(final SynodNode node, final long sequence)
    {
        final long[] read = new long[1];
        try (Subscription subscription = node.subscribe(
            Start.sequence(sequence), (found, timeNs, session, buffer, offset, length) -> read[0] = found))
        {
            TestCluster.await("a command", () -> subscription.poll(1) > 0);
        }
        assertEquals(sequence, read[0]);
    }

    @Test
    void logIsTruncatedBehindWhatAllHaveReleased() throws Exception
    {
        try (TestCluster cluster = new TestCluster(
            directory, 3, null, config -> setup(config, RetentionConfig.ALL));
            ClusterAdmin admin = SynodClient.builder(cluster.members()).connectAdmin())
        {
            cluster.node(0).releaseThrough(Long.MAX_VALUE);
            cluster.node(1).releaseThrough(30_000);
            append(cluster.node(0), 40_000);
            assertEquals(List.of(1L, 1L, 1L), firstSequences(admin));

            cluster.node(2).releaseThrough(20_000);
            cluster.node(2).releaseThrough(10_000);
            TestCluster.await("all know it and have two snapshots", () ->
            {
                appendSome(cluster.node(0));
                return firstSequences(admin).stream().allMatch(first -> first > 10_000);
            });
            for (int i = 0; i < 3; i++)
            {
                assertReadable(cluster.node(i), 20_001);
            }

            // A member that has just started does not know what its application has read.
            cluster.stop(2);
            cluster.start(2);
            cluster.node(0).releaseThrough(Long.MAX_VALUE);
            final long kept = firstSequences(admin).get(2);
            append(cluster.node(2), 40_000);
            assertEquals(kept, firstSequences(admin).get(2));
            assertTrue(firstSequences(admin).stream().allMatch(first -> first <= 20_001));
        }
    }

    private static void appendSome(final SynodNode node)
    {
        try
        {
            append(node, 1000);
        }
        catch (final Exception ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void memberWhoseOptionsOrMachineDecideRefuses()
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null, config -> setup(config, 1 << 30)))
        {
            final SynodNode node = cluster.node(0);
            assertThrows(IllegalArgumentException.class, () -> node.releaseThrough(0));
            final IllegalStateException refusal =
                assertThrows(IllegalStateException.class, () -> node.releaseThrough(1));
            assertEquals("member 0 truncates its log according to retention.bytes and retention.age: unset them to " +
                "use releaseThrough", refusal.getMessage());
        }
        try (TestCluster cluster = new TestCluster(directory, 1, i -> (command, reply) -> {}))
        {
            assertThrows(IllegalStateException.class, () -> cluster.node(0).releaseThrough(1));
        }
    }
}
