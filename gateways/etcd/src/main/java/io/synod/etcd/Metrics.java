// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import io.synod.node.SynodNode;
import io.synod.spi.MetricsPage;
import io.synod.store.StoreCapacity;
import io.synod.store.StoreStatus;

/**
 * Renders {@code /metrics}, with the names and meanings that etcd dashboards expect. Metrics without an equivalent in
 * Synod are omitted: an empty graph is better than a misleading one.
 */
final class Metrics
{
    /** How long to wait for the store's metrics. This is shorter than Prometheus's scrape timeout. */
    private static final long TIMEOUT_SECONDS = 3;

    private final LeaderWatch leader;
    /** Null if there is no member in this process. */
    private final SynodNode node;
    private final WatchService watches;
    private final CallCounts calls;
    private final LongAdder leaderChanges = new LongAdder();

    Metrics(final LeaderWatch leader, final SynodNode node, final WatchService watches, final CallCounts calls)
    {
        this.leader = leader;
        this.node = node;
        this.watches = watches;
        this.calls = calls;
        if (node != null)
        {
            // The node never drops a listener, so capture only the counter: a closed gateway must not stay reachable.
            final LongAdder changes = leaderChanges;
            node.onLeaderChange((memberId, ballot) -> changes.add(memberId < 0 ? 0 : 1));
        }
    }

    /** Renders the page. Omits the store's metrics if they do not arrive in time, as when there is no leader. */
    CompletableFuture<String> text()
    {
        return leader.capacity().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .handle((capacity, ex) -> text(Optional.ofNullable(capacity)));
    }

    private String text(final Optional<StoreCapacity> capacity)
    {
        final MetricsPage page = new MetricsPage();
        if (node != null)
        {
            final int leader = node.leaderMemberId();
            page.gauge("etcd_server_has_leader", "1 if this member knows a leader.", leader < 0 ? 0 : 1)
                .gauge("etcd_server_is_leader", "1 if this member is the leader.",
                    leader == node.setup().memberId() ? 1 : 0)
                .counter("etcd_server_leader_changes_seen_total", "Leader changes seen since startup.",
                    leaderChanges.sum())
                .gauge("etcd_server_proposals_committed_total", "Commands that this member knows are committed.",
                    node.decidedSequence())
                .gauge("etcd_server_proposals_applied_total", "Commands applied to this member's store.",
                    node.appliedSequence());
        }
        capacity.ifPresent(found -> writeStore(found, page));
        page.gauge("etcd_debugging_mvcc_watch_stream_total", "Open watch streams.", watches.streams())
            .gauge("etcd_debugging_mvcc_watcher_total", "Watches.", watches.watches());
        calls.writeTo(page);
        return page.process().toString();
    }

    private static void writeStore(final StoreCapacity capacity, final MetricsPage page)
    {
        final StoreStatus status = capacity.status();
        page.gauge("etcd_debugging_mvcc_compact_revision", "Oldest revision retained; -1 if none is compacted.",
            status.oldestRevision() > 1 ? status.oldestRevision() : -1)
            .gauge("etcd_debugging_mvcc_current_revision", "The newest revision.", status.revision())
            .gauge("etcd_debugging_mvcc_keys_total", "Keys.", status.keys())
            .gauge("etcd_mvcc_db_total_size_in_bytes", "Estimated heap of the store, including history.",
                MaintenanceService.sizeOf(capacity))
            .gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Estimated size of current keys and values.",
                status.bytes())
            .gauge("etcd_server_quota_backend_bytes", "Heap above which puts are refused.", capacity.heapLimit());
    }
}
