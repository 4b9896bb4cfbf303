// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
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

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.retention.RetentionConfig;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Subscriptions whose positions live in the cluster, on three members with real files. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class NamedSubscriptionTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final String NAME = "billing";

    @TempDir
    private Path directory;

    private final List<Long> read = new ArrayList<>();
    private final CommandHandler handler =
        (sequence, timeNs, sessionId, buffer, offset, length) -> read.add(sequence);

    private static void append(final SynodNode node, final int count, final int length) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 0; i < count; i++)
        {
            last = node.append(new byte[length]);
        }
        last.get(1, TimeUnit.MINUTES);
    }

    private static List<Long> range(final long from, final long through)
    {
        return LongStream.rangeClosed(from, through).boxed().toList();
    }

    private void pollThrough(final Subscription subscription, final long sequence)
    {
        TestCluster.await("command " + sequence, () ->
        {
            // One at a time: the poll that finds the saved position can jump ahead and deliver in the same call.
            int count = 1;
            while (count > 0 && subscription.nextSequence() <= sequence)
            {
                count = subscription.poll(1);
            }
            return subscription.nextSequence() > sequence;
        });
    }

    /** The sequences that a subscription of the name gets, up to one. */
    private List<Long> readThrough(final OrderedLog log, final long sequence)
    {
        return readThrough(log.subscribe(NAME, Start.beginning(), handler), sequence);
    }

    private List<Long> readThrough(final Subscription subscription, final long sequence)
    {
        read.clear();
        try (subscription)
        {
            pollThrough(subscription, sequence);
            // Closing saves too, but waits only a second for a leader.
            assertTrue(save(subscription));
        }
        return List.copyOf(read);
    }

    /** A client whose subscriptions wait ten seconds for their last save when they close. */
    static SynodClient patientClient(final TestCluster cluster)
    {
        return SynodClient.builder(cluster.members()).option("times.retryInterval", "5s").connect();
    }

    @Test
    void aNewReaderTakesTheNameAtOnceAndTheEarlierOneFails() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null);
            Subscription earlier = cluster.node(0).subscribe(NAME, Start.beginning(), handler))
        {
            append(cluster.node(0), 10, 8);
            pollThrough(earlier, 3);
            assertTrue(save(earlier));
            assertEquals(range(4, 5), readThrough(cluster.node(0), 5));

            final SynodException fenced = assertThrows(SynodException.class, () -> pollThrough(earlier, 11));

            assertEquals(Reason.REJECTED, fenced.reason());
            assertThrows(SynodException.class, () -> earlier.poll(1));
            assertEquals(range(6, 10), readThrough(cluster.node(0), 10));
        }
    }

    @Test
    void goesOnOnAnotherMemberOnAClientAndAfterARestart() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null); SynodClient client = patientClient(cluster))
        {
            append(cluster.node(0), 400, 8);
            assertEquals(range(1, 100), readThrough(cluster.node(0), 100));
            assertEquals(range(101, 200), readThrough(cluster.node(1), 200));
            read.clear();
            try (Subscription savedByClosing = client.subscribe(NAME, Start.beginning(), handler))
            {
                pollThrough(savedByClosing, 300);
            }
            assertEquals(range(201, 300), read);

            for (int i = 0; i < 3; i++)
            {
                cluster.stop(i);
            }
            for (int i = 0; i < 3; i++)
            {
                cluster.start(i);
            }
            assertEquals(range(301, 400), readThrough(cluster.node(2), 400));
        }
    }

    @Test
    void savesWhenItIsAskedAndAboutOnceASecond() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            append(cluster.node(0), 30, 8);
            final List<Boolean> saved = new ArrayList<>();
            final Subscription[] first = new Subscription[1];
            first[0] = cluster.node(0)
                .subscribe(NAME, Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
            {
                if (sequence == 20)
                {
                    saved.add(save(first[0]));
                    // Checked here, because the next position may be saved at any time after this handler returns.
                    assertEquals(20, savedIn(cluster), "the handler has not returned");
                }
            });
            pollThrough(first[0], 20);
            assertEquals(List.of(true), saved);

            pollThrough(first[0], 25);
            assertTrue(save(first[0]));
            assertEquals(26, savedIn(cluster));

            pollThrough(first[0], 30);
            TestCluster.await("saved by itself", () -> first[0].poll(1) == 0 && savedIn(cluster) == 31);
            first[0].close();
            assertFalse(save(first[0]));
        }
    }

    private static long savedIn(final TestCluster cluster)
    {
        return assertDoesNotThrow(() -> cluster.node(1).admin().subscriptions(Duration.ofMinutes(1)))
            .orElseThrow().get(0).nextSequence();
    }

    private static boolean save(final Subscription subscription)
    {
        try
        {
            return subscription.savePosition(Duration.ofNanos(TestCluster.DEADLINE_NS));
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void theLogIsKeptForItUpToTheCap() throws Exception
    {
        final RetentionConfig retention =
            new RetentionConfig(0, RetentionConfig.ALL, SEGMENT_LENGTH, 12L * SEGMENT_LENGTH);
        try (TestCluster cluster = new TestCluster(directory, 3, null,
            config -> config.with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH).with(Setups.retention(retention))))
        {
            final SynodNode node = cluster.node(0);
            append(node, 20, 1000);
            assertEquals(range(1, 10), readThrough(node, 10));
            append(node, 40_000, 1000);
            assertEquals(range(11, 15), readThrough(node, 15), "40 MB behind, of 48 MiB");

            // The subscription can read from any member, and each cuts its log in its own time.
            for (int count = 0; count < 100_000 && !haveAllTruncated(cluster, 16); count += 5000)
            {
                append(node, 5000, 1000);
            }
            TestCluster.await("all have cut their logs", () -> haveAllTruncated(cluster, 16));
            final LogTruncatedException gone =
                assertThrows(LogTruncatedException.class, () -> readThrough(node, 16));
            assertEquals(16, gone.wantedSequence());

            goesOnBehindTheGap(node, gone.firstSequence());

            read.clear();
            try (Subscription other = node.subscribe("new", Start.oldest(), handler))
            {
                TestCluster.await("the first that is kept", () -> other.poll(1) == 1);
            }
            assertTrue(read.get(0) >= gone.firstSequence());
        }
    }

    /** Does what a program does that is told of a gap: the log may be cut again before the cluster knows its place. */
    private void goesOnBehindTheGap(final SynodNode node, final long firstSequence)
    {
        try
        {
            assertEquals(
                List.of(firstSequence), readThrough(node.subscribe(NAME, firstSequence, handler), firstSequence));
            assertEquals(List.of(firstSequence + 1), readThrough(node, firstSequence + 1));
        }
        catch (final LogTruncatedException ex)
        {
            goesOnBehindTheGap(node, ex.firstSequence());
        }
    }

    /** A member may come back with a peer's snapshot, and keep less of the log than others. */
    @Test
    void readsTheLogsOfOthersWhereItsOwnMemberHasCutTheirs() throws Exception
    {
        final RetentionConfig none = new RetentionConfig(0, RetentionConfig.ALL, SEGMENT_LENGTH, 0);
        try (TestCluster cluster = new TestCluster(directory, 3, null,
            config -> config.memberId() == 2 ?
                config.with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH).with(Setups.retention(none)) : config))
        {
            append(cluster.node(0), 20, 1000);
            assertEquals(range(1, 10), readThrough(cluster.node(0), 10));
            append(cluster.node(0), 40_000, 1000);
            TestCluster.await("a shorter log", () -> isTruncated(cluster.node(2), 11));

            assertEquals(range(11, 30), readThrough(cluster.node(2), 30));
        }
    }

    private static boolean haveAllTruncated(final TestCluster cluster, final long sequence)
    {
        return IntStream.range(0, 3).allMatch(id -> isTruncated(cluster.node(id), sequence));
    }

    private static boolean isTruncated(final SynodNode node, final long sequence)
    {
        try (Subscription subscription =
            node.subscribe(Start.sequence(sequence), (found, timeNs, session, buffer, at, length) -> {}))
        {
            subscription.poll(1);
            return false;
        }
        catch (final LogTruncatedException ex)
        {
            return true;
        }
    }

    @Test
    void toolsListAndRemoveNames() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null);
            ClusterAdmin admin = SynodClient.builder(cluster.members()).connectAdmin())
        {
            assertEquals(List.of(), admin.subscriptions(Duration.ofNanos(TestCluster.DEADLINE_NS)).orElseThrow());
            append(cluster.node(0), 100, 8);
            readThrough(cluster.node(0), 40);
            try (Subscription other = cluster.node(1).subscribe("audit", Start.beginning(), handler))
            {
                pollThrough(other, 100);
                assertTrue(save(other));
            }
            final List<ClusterAdmin.NamedPosition> all =
                admin.subscriptions(Duration.ofNanos(TestCluster.DEADLINE_NS)).orElseThrow();
            assertEquals(List.of("audit 101 0", "billing 41 60"), all.stream()
                .map(position -> position.name() + " " + position.nextSequence() + " " + position.behind()).toList());
            assertTrue(
                !all.get(0).savedAgo().isNegative() && all.get(0).savedAgo().toNanos() < TestCluster.DEADLINE_NS);

            assertTrue(admin.removeSubscription(NAME, Duration.ofNanos(TestCluster.DEADLINE_NS)));
            assertEquals(1, admin.subscriptions(Duration.ofNanos(TestCluster.DEADLINE_NS)).orElseThrow().size());
            assertEquals(range(1, 2), readThrough(cluster.node(2), 2), "it begins anew");
        }
    }

    @Test
    void namesAreChecked() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            final SynodNode node = cluster.node(0);
            for (final String name : List.of("", "a b", "\u00e9", "x".repeat(65)))
            {
                assertThrows(
                    IllegalArgumentException.class, () -> node.subscribe(name, Start.beginning(), handler), name);
            }
            assertThrows(IllegalArgumentException.class, () -> node.subscribe("a", 0, handler));
            try (Subscription unnamed = node.subscribe(Start.beginning(), handler))
            {
                assertThrows(UnsupportedOperationException.class, () -> unnamed.savePosition(Duration.ofSeconds(1)));
            }
        }
    }
}
