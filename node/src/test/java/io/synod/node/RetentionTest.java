// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.retention.RetentionConfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A log that is cut while it is used, on three members with real files. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class RetentionTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;
    private static final int COMMAND_LENGTH = 1000;

    @TempDir
    private Path directory;

    private NodeSetup setup(final NodeSetup config, final long bytes)
    {
        return config.with(NodeOptions.SEGMENT_LENGTH, SEGMENT_LENGTH)
            .with(Setups.retention(new RetentionConfig(bytes, RetentionConfig.ALL, SEGMENT_LENGTH)));
    }

    private static void append(final SynodNode node, final int count) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 1; i <= count; i++)
        {
            last = node.append(ByteBuffer.allocate(COMMAND_LENGTH).putLong(0, i).array());
        }
        last.get(1, TimeUnit.MINUTES);
    }

    private long journalLength(final int memberId)
    {
        try (Stream<Path> files = Files.list(directory.resolve("member" + memberId).resolve("journal")))
        {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theDiskOfAMemberIsBoundedAndReadersAreToldWhatIsGone() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, i -> null, config -> setup(config, SEGMENT_LENGTH)))
        {
            final SynodNode node = cluster.node(0);
            append(node, 150_000);
            for (int i = 0; i < 3; i++)
            {
                final int memberId = i;
                TestCluster.await("a short journal", () -> journalLength(memberId) < 19L * SEGMENT_LENGTH);
                assertNull(cluster.node(i).fault());
            }
            final CommandHandler nobody = (sequence, timeNs, session, buffer, offset, length) -> {};
            try (Subscription subscription = node.subscribe(Start.beginning(), nobody))
            {
                final LogTruncatedException gone =
                    assertThrows(LogTruncatedException.class, () -> subscription.poll(1));
                assertTrue(gone.firstSequence() > 10_000);
            }
        }
    }

    @Test
    void aMemberThatNeedsASnapshotAlsoGetsTheRetainedCommands() throws Exception
    {
        final int retained = 20_000;
        try (TestCluster cluster =
            new TestCluster(directory, 3, i -> null, config -> setup(config, (long)retained * COMMAND_LENGTH)))
        {
            append(cluster.node(0), 100);
            cluster.stop(2);
            long last = 100;
            while (firstSequence(cluster.node(0)) == 1 || firstSequence(cluster.node(1)) == 1)
            {
                append(cluster.node(0), 10_000);
                last += 10_000;
            }
            cluster.start(2);
            // These commands precede the fetched ones in its journal. Truncation must not take them for the oldest.
            append(cluster.node(0), 100);
            TestCluster.assertDecided(last + 100, cluster.node(2));
            final long reported = Statuses.of(cluster.node(2).admin()).get(2).log.firstSequence();
            assertTrue(reported > 101, "the member claims to have the commands from " + reported);
            append(cluster.node(0), 10_000);
            last += 10_100;
            TestCluster.assertDecided(last, cluster.node(2));
            cluster.stop(2);
            cluster.start(2);
            TestCluster.assertDecided(last, cluster.node(2));

            final long first = firstSequence(cluster.node(2));
            assertTrue(first > 100 && first < last - retained * 9 / 10, first + " to " + last);
        }
    }

    private static long firstSequence(final SynodNode node)
    {
        try (Subscription subscription =
            node.subscribe(Start.beginning(), (sequence, timeNs, session, buffer, offset, length) -> {}))
        {
            // An empty poll proves nothing: a member reports its decided sequence just before readers can see it.
            TestCluster.await("the first command", () -> subscription.poll(1) > 0);
            return 1;
        }
        catch (final LogTruncatedException gone)
        {
            return gone.firstSequence();
        }
    }

    @Test
    void aMachineGoesOnBehindItsSnapshotAndAnAbsentMemberGetsAPeers() throws Exception
    {
        final Sum[] machines = {new Sum(), new Sum(), new Sum()};
        try (TestCluster cluster = new TestCluster(directory, 3, i -> machines[i], config -> setup(config, 0)))
        {
            append(cluster.node(0), 20_000);
            cluster.stop(2);
            append(cluster.node(0), 150_000);

            machines[2] = new Sum();
            cluster.start(2);
            TestCluster.await("the same sum", () -> machines[2].sum.get() == machines[0].sum.get());
            assertTrue(machines[2].restored.get() > 0);
            assertTrue(machines[2].applied.get() < 100_000);

            cluster.stop(1);
            machines[1] = new Sum();
            cluster.start(1);
            TestCluster.await("the same sum", () -> machines[1].sum.get() == machines[0].sum.get());
            assertEquals(1, machines[1].restored.get());
            append(cluster.node(0), 100);
            for (int i = 0; i < 3; i++)
            {
                final int member = i;
                TestCluster.await("all applied", () -> machines[member].sum.get() == machines[0].sum.get());
                assertNull(cluster.node(i).fault());
            }
        }
    }
}
