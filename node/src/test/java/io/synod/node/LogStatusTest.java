// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.retention.RetentionConfig;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What people see of a log that is truncated, on members with real files. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class LogStatusTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;

    @TempDir
    private Path directory;

    private static void append(final SynodNode node, final int count) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 1; i <= count; i++)
        {
            last = node.append(ByteBuffer.allocate(1000).putLong(0, i).array());
        }
        last.get(1, TimeUnit.MINUTES);
    }

    @Test
    void membersSayWhatTheyKeepOfTheLog() throws Exception
    {
        final RetentionConfig retention = new RetentionConfig(SEGMENT_LENGTH, RetentionConfig.ALL, SEGMENT_LENGTH);
        try (TestCluster cluster = new TestCluster(
            directory, 1, null, config -> config.with(Setups.retention(retention)));
            ClusterAdmin admin = SynodClient.builder(cluster.members()).connectAdmin())
        {
            TestCluster.await("the disk is measured", () -> ask(admin).log.freeBytes() > 0);
            final LogStatus whole = ask(admin).log;
            assertEquals(1, whole.firstSequence());
            assertEquals(0, whole.snapshotSlot());
            assertEquals(SnapshotOutcome.NONE, whole.snapshotOutcome());
            assertTrue(whole.journalBytes() >= SEGMENT_LENGTH, whole.toString());
            assertTrue(whole.freeBytes() > 0, whole.toString());
            assertEquals(LogStatus.UNKNOWN, whole.growth());

            append(cluster.node(0), 60_000);
            TestCluster.await("a log that is cut behind a snapshot", () -> ask(admin).log.firstSequence() > 10_000);
            final MemberStatus status = ask(admin);
            final LogStatus log = status.log;
            assertEquals(60_000, status.decidedSequence);
            assertTrue(log.snapshotSequence() > log.firstSequence() && log.snapshotSequence() <= 60_000, log::toString);
            assertTrue(log.snapshotSlot() > 0 && log.snapshotAgeMs() < 60_000, log::toString);
            TestCluster.await("snapshots that have caught up", () -> ask(admin).log.missedSnapshots() == 0);

            TestCluster.await("a report that says what clients are told", () -> saysTheSame(ask(admin).log));
        }
    }

    /** Whether the member's report has these figures: the log may be cut once more between the two. */
    private boolean saysTheSame(final LogStatus log)
    {
        try
        {
            final NodeReport report = NodeReport.read(directory.resolve("member0"));
            return report.counter("snapshotSlot") == log.snapshotSlot() &&
                report.counter("firstSequence") == log.firstSequence() &&
                report.counter("freeBytes") > 0 == log.freeBytes() > 0;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static MemberStatus ask(final ClusterAdmin admin)
    {
        return Statuses.of(admin).get(0);
    }
}
