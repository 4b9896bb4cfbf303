// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.synod.LogOptions;
import io.synod.client.AdminRequests;
import io.synod.client.loop.AdminCall;
import io.synod.download.BackupClient;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.Messaging;
import io.synod.node.FutureLog;
import io.synod.protocol.MemberSet;
import io.synod.spi.PartitionMarks;
import io.synod.topics.compaction.Compaction;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.StartFound;

/**
 * A log of a running cluster that is to be backed up.
 *
 * @param replicas returns the members that should have a replica, as a {@link MemberSet}.
 * @param copiers  opens a connection for copying the log, which the caller must close.
 */
record SourceLog(
    int id, String name, LogOptions options, FutureLog log, LongSupplier replicas, Supplier<BackupClient> copiers)
{
    private static final long RETRY_NS = 100_000_000L;

    /**
     * The order in which a backup determines where each log ends: first the main log, then logs that may store
     * positions (such as consumer offsets), then logs of records. A log that is referred to is thus read after the log
     * that refers to it. So no stored position is beyond the end of its log, and the main log never refers to a
     * transaction whose commit the backup lacks.
     */
    enum Rank
    {
        MAIN, POSITIONS, RECORDS;

        /**
         * Returns a log's rank. A log with a state machine may store positions, unless it is an atomic appender's
         * target, which only tracks duplicates, or a compacted partition.
         */
        static Rank of(final int id, final LogOptions options)
        {
            final boolean mayContainPositions =
                options.machine().isPresent() && !AtomicAppender.isTarget(options) && !Compaction.isOn(options);
            return id == 0 ? MAIN : mayContainPositions ? POSITIONS : RECORDS;
        }
    }

    /** Whether a log exchanges messages with other logs. A restore must end such a log at a consistent cut. */
    static boolean exchangesMessages(final LogOptions options)
    {
        return Messaging.hasOutbox(options) || AtomicAppender.isTarget(options);
    }

    Rank rank()
    {
        return Rank.of(id, options);
    }

    /**
     * Orders the logs of one rank. Those come first that may soon be truncated beyond the cut: partitions whose
     * application deletes what it has read, and then compacted ones.
     */
    int turn()
    {
        return new PartitionMarks(name, options).deletedThrough(id) > 0 ? 0 : Compaction.isOn(options) ? 1 : 2;
    }

    /** Whether the copy must end exactly at the cut. A log of records may end later, unless it has transactions. */
    boolean dependsOnCut()
    {
        return rank() != Rank.RECORDS || AtomicAppender.isTarget(options);
    }

    SourceLog with(final LogOptions newOptions)
    {
        return new SourceLog(id, name, newOptions, log, replicas, copiers);
    }

    /** Reads the last sequence linearizably; empty if {@code isOver} becomes true before a leader responds. */
    CompletableFuture<OptionalLong> end(final BooleanSupplier isOver)
    {
        final AtomicLong next = new AtomicLong();
        return call(new AdminCall(
            requests -> requests.ask(AdminRequests.LEADER, RETRY_NS,
                (member, nonce) -> member.sendAskStart(nonce, StartFound.END_OF_LOG, ""), StartFound.class,
                (memberId, found) -> found.sequence() != 0 && next.compareAndSet(0, found.sequence())),
            polled -> next.get() != 0 || isOver.getAsBoolean()))
            .thenApply(done -> next.get() == 0 ? OptionalLong.empty() : OptionalLong.of(next.get() - 1));
    }

    /** Collects the newest status of each replica, until {@code isOver} returns true for the statuses so far. */
    CompletableFuture<Map<Integer, MemberStatus>> statuses(final Predicate<Map<Integer, MemberStatus>> isOver)
    {
        final Map<Integer, MemberStatus> statuses = new ConcurrentSkipListMap<>();
        return call(new AdminCall(
            requests -> requests.ask(AdminRequests.ALL, RETRY_NS, RequestOutbox::sendAskStatus, MemberStatus.class,
                (memberId, status) ->
                {
                    statuses.put(memberId, status);
                    return false;
                }),
            polled -> isOver.test(statuses))).thenApply(done -> new TreeMap<>(statuses));
    }

    private CompletableFuture<Void> call(final AdminCall call)
    {
        return CompletableFuture.completedFuture(call).thenCompose(FutureLog.accessOf(log)::call);
    }

    @Override
    public String toString()
    {
        return BackupSet.titleOf(name);
    }
}
