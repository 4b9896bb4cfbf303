// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import io.synod.feed.EntryReader;
import io.synod.feed.FeedTable;
import io.synod.feed.TimeSearch;
import io.synod.journal.JournalReader;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.config.Tuning;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.retention.BackupSender;
import io.synod.retention.SnapshotTransfer;

/**
 * Sends commands to subscribers, backups to clients and snapshots to peers, and measures disk usage. It has a dedicated
 * thread, because all of this may block on the disk. The replica thread takes a turn for short entries at the end of
 * the log, which saves two hand-offs: to this thread, and back to the media driver.
 */
final class FeederAgent implements Agent
{
    /** This many segments stay mapped, so that subscriptions at different positions rarely remap. */
    private static final int MAPPED_SEGMENTS = 8;

    private final Member member;
    private final EntryReader reader;
    private final FeedTable feeds;
    private final AeronResponseLinks links;
    private final MemberMetrics metrics;
    private final SnapshotTransfer snapshots;
    private final DiskReport disk;
    private final BackupSender backups;
    private final Runnable onWork;
    private final NanoClock clock;
    /** Whether this agent's next iteration must report work that the replica thread has done in its place. */
    private boolean isWorkUnreported;

    FeederAgent(final Member member, final Runnable onWork)
    {
        final JournalReader journal = member.journal().newReader(MAPPED_SEGMENTS);
        reader = member.entries(journal);
        this.member = member;
        links = member.links();
        metrics = member.metrics();
        disk = new DiskReport(member, journal);
        snapshots = member.snapshots().newTransfer(member.hasMachine());
        backups = member.snapshots().newBackupSender(reader, member.hasMachine(), member.wiring().level()::isCurrent);
        final Tuning tuning = member.config().tuning();
        feeds = new FeedTable(reader, tuning.commandsPart(), tuning.feedHeartbeatNs(), links.isNamedLog());
        this.onWork = onWork;
        clock = member.config().environment();
    }

    @Override
    public int doWork()
    {
        links.feederTurn.lock();
        try
        {
            return work();
        }
        finally
        {
            links.feederTurn.unlock();
        }
    }

    /** Sends newly decided entries on the replica thread. Returns true if this agent's thread need not be woken. */
    boolean feedShort(final long decided, final long nowNs)
    {
        if (!links.feederTurn.tryLock())
        {
            return false;
        }
        try
        {
            if (!feeds.isShort(decided))
            {
                return false;
            }
            final boolean isDone = feeds.workShort(decided, nowNs);
            // A thread that finds no work sleeps through a skip's time, and a named log's task through the heartbeats.
            isWorkUnreported |= !isDone || links.isNamedLog();
            return isDone;
        }
        finally
        {
            links.feederTurn.unlock();
        }
    }

    private int work()
    {
        int workCount = isWorkUnreported ? 1 : 0;
        isWorkUnreported = false;
        for (AeronResponseLinks.Order order = links.orders.poll(); order != null; order = links.orders.poll())
        {
            order.run(feeds, backups);
            workCount++;
        }
        final long nowNs = clock.nanoTime();
        disk.work(nowNs);
        final long decided = member.decidedThrough();
        final TimeSearch search = links.searches.poll();
        if (search != null)
        {
            search.run(reader, member.decidedThrough());
            workCount++;
        }
        workCount += snapshots.work(nowNs) + feeds.work(decided, nowNs) + backups.work(decided, nowNs);
        if (workCount > 0)
        {
            metrics.set(Metric.SUBSCRIPTIONS, feeds.feedCount());
            metrics.set(Metric.REFUSED_SUBSCRIPTIONS, feeds.refused());
            disk.recordBackups(backups.completed());
            onWork.run();
        }
        return workCount;
    }

    @Override
    public void onClose()
    {
        CloseHelper.closeAll(snapshots, backups);
    }

    @Override
    public String roleName()
    {
        return "synod-feeder";
    }
}
