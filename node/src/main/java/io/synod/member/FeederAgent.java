// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.Queue;

import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import io.synod.feed.EntryReader;
import io.synod.feed.FeedTable;
import io.synod.feed.TimeSearch;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.config.MemberConfig;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.retention.BackupSender;
import io.synod.retention.SnapshotTransfer;

/**
 * Sends commands to subscribers, backups to clients and snapshots to peers, and measures disk usage. It has a dedicated
 * thread, because all of this may block on the disk.
 */
final class FeederAgent implements Agent
{
    private static final long HEARTBEAT_NS = 200_000_000L;

    private final EntryReader reader;
    private final FeedTable feeds;
    private final AeronResponseLinks links;
    private final MemberMetrics metrics;
    private final SnapshotTransfer courier;
    private final DiskReport disk;
    private final BackupSender backups;
    private final NanoClock clock;
    private final Runnable onWork;

    FeederAgent(
        final EntryReader reader,
        final AeronResponseLinks links,
        final MemberMetrics metrics,
        final SnapshotTransfer courier,
        final DiskReport disk,
        final BackupSender backups,
        final NanoClock clock,
        final Runnable onWork)
    {
        this.reader = reader;
        this.feeds = new FeedTable(reader, MemberConfig.MAX_PART_LENGTH, HEARTBEAT_NS, links.isNamedLog());
        this.links = links;
        this.metrics = metrics;
        this.courier = courier;
        this.disk = disk;
        this.backups = backups;
        this.clock = clock;
        this.onWork = onWork;
    }

    @Override
    public int doWork()
    {
        int workCount = 0;
        final Queue<AeronResponseLinks.Order> orders = links.orders;
        for (AeronResponseLinks.Order order = orders.poll(); order != null; order = orders.poll())
        {
            obey(order);
            workCount++;
        }
        final long nowNs = clock.nanoTime();
        disk.work(nowNs);
        final long decided = metrics.get(Metric.DECIDED_THROUGH);
        final TimeSearch search = links.searches.poll();
        if (search != null)
        {
            search.run(reader, metrics.get(Metric.DECIDED_THROUGH));
            workCount++;
        }
        workCount += courier.work(nowNs) + feeds.work(decided, nowNs) + backups.work(decided, nowNs);
        if (workCount > 0)
        {
            metrics.set(Metric.SUBSCRIPTIONS, feeds.feedCount());
            metrics.set(Metric.REFUSED_SUBSCRIPTIONS, feeds.refused());
            disk.noteBackups(backups.whole());
            onWork.run();
        }
        return workCount;
    }

    private void obey(final AeronResponseLinks.Order order)
    {
        switch (order.kind())
        {
            case SUBSCRIBE -> feeds.subscribe(
                order.connectionId(), order.outbox(), order.id(), order.from());
            case CREDIT -> feeds.credit(order.connectionId(), order.id(), order.from());
            case UNSUBSCRIBE -> feeds.unsubscribe(order.connectionId(), order.id());
            case BACK_UP -> backups.start(
                order.connectionId(), order.outbox(), order.id(), order.from(), order.bytesPerSecond());
            case FORGET ->
            {
                feeds.forget(order.connectionId());
                backups.forget(order.connectionId());
                links.forgotten.add(order.commands());
            }
            default -> throw new IllegalStateException(order.toString());
        }
    }

    @Override
    public void onClose()
    {
        CloseHelper.closeAll(courier, backups);
    }

    @Override
    public String roleName()
    {
        return "synod-feeder";
    }
}
