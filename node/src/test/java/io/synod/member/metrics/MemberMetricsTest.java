// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.environment.NodeEnvironment;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a status takes from the metrics. */
final class MemberMetricsTest
{
    private static final long HOUR_MS = 3_600_000;

    private final MemberMetrics metrics = new MemberMetrics(
        new UnsafeBuffer(ByteBuffer.allocateDirect(64 << 10)), new UnsafeBuffer(ByteBuffer.allocateDirect(16 << 10)),
            NodeEnvironment.SYSTEM);
    private final MemberStatus status = new MemberStatus();

    @Test
    void theLinkToARemovedMemberIsNotListed()
    {
        final MemberMetrics own = MemberMetrics.unshared(NodeEnvironment.SYSTEM);
        final LinkStatus kept = new LinkStatus(1, 1, 0, 0, 0, 0, 0, 0);
        own.links(() -> List.of(kept, new LinkStatus(2, 1, 0, 0, 0, 0, 0, 0)));
        own.set(Metric.MEMBERS, 0b011);

        assertEquals(List.of(kept), own.links());
    }

    @Test
    void eachNumberOfAStatusIsThatOfItsMetric()
    {
        for (final Metric metric : Metric.values())
        {
            metrics.set(metric, 100L + metric.ordinal());
        }
        metrics.set(Metric.SNAPSHOT_OUTCOME, SnapshotOutcome.FAILED.ordinal());
        metrics.copyTo(status);

        final Map<Metric, Number> told = new EnumMap<>(Metric.class);
        told.put(Metric.ROLE, status.role);
        told.put(Metric.PROMISED_BALLOT, status.promisedBallot);
        told.put(Metric.ACCEPTED_THROUGH, status.acceptedThrough);
        told.put(Metric.DECIDED_THROUGH, status.decidedThrough);
        told.put(Metric.DECIDED_SEQUENCE, status.decidedSequence);
        told.put(Metric.TAIL_POSITION, status.tailPosition);
        told.put(Metric.DURABLE_POSITION, status.durablePosition);
        told.put(Metric.CAMPAIGNS, status.campaigns);
        told.put(Metric.COMMANDS, status.commands);
        told.put(Metric.CONNECTIONS, status.connections);
        told.put(Metric.SESSIONS, status.sessions);
        told.put(Metric.SUBSCRIPTIONS, status.subscriptions);
        told.put(Metric.REFUSED_FRAMES, status.refusedFrames);
        told.put(Metric.FIRST_SEQUENCE, status.log.firstSequence());
        told.put(Metric.SNAPSHOT_SLOT, status.log.snapshotSlot());
        told.put(Metric.SNAPSHOT_SEQUENCE, status.log.snapshotSequence());
        told.put(Metric.MISSED_SNAPSHOTS, status.log.missedSnapshots());
        told.put(Metric.JOURNAL_BYTES, status.log.journalBytes());
        told.put(Metric.SNAPSHOT_BYTES, status.log.snapshotBytes());
        told.put(Metric.FREE_BYTES, status.log.freeBytes());
        told.put(Metric.DISK_GROWTH, status.log.growth());
        told.forEach((metric, number) -> assertEquals(metrics.get(metric), number.longValue(), metric.name()));
        assertEquals(SnapshotOutcome.FAILED, status.log.snapshotOutcome());
        assertTrue(status.isJournalFull);
    }

    @Test
    void timesAreToldAsAgesThatAreNeverNegative()
    {
        metrics.set(Metric.SNAPSHOT_SLOT, 1);
        metrics.set(Metric.SNAPSHOT_TIME, System.currentTimeMillis() - HOUR_MS);
        metrics.set(Metric.BACKUP_TIME, System.currentTimeMillis() + HOUR_MS);
        metrics.copyTo(status);

        assertEquals(1, status.log.snapshotAgeMs() / HOUR_MS);
        assertEquals(0, status.backupAgeMs);
    }

    @Test
    void aNewMemberHasNeitherBackupNorSnapshot()
    {
        metrics.copyTo(status);

        assertEquals(-1, status.backupAgeMs);
        assertEquals(0, status.log.snapshotAgeMs());
        assertEquals(1, status.log.firstSequence());
        assertFalse(status.isJournalFull);
    }
}
