// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.synod.kafka.term.CoordinatorContext;
import io.synod.kafka.term.Flusher;
import io.synod.kafka.term.Term;
import io.synod.kafka.transactions.TransactionCoordinator;
import io.synod.kafka.transactions.TransactionMetrics;
import io.synod.kafka.transactions.TransactionRequests;

/**
 * The coordinator of groups and transactions for the duration of one {@link Term}: its state, request handlers and
 * timers. {@link Coordinator} creates a new instance each time this gateway takes over as coordinator.
 */
final class ActiveCoordinator
{
    /**
     * How long the {@link Announcements} remain after the term ends. Until the next term has written its own, they keep
     * non-Kafka consumers from joining the groups.
     */
    private static final long HANDOVER_SECONDS = 5;

    final Term term;
    final MemberRequests members;
    final OffsetCommits commits;
    final OffsetFetches fetches;
    final Deletions deletions;
    final Descriptions descriptions;
    final TransactionRequests transactionRequests;
    /** Completes when the groups and transactions are loaded. */
    final CompletableFuture<Void> ready;

    private final TransactionCoordinator transactions;
    private final GroupTable table;
    private final TopicStores stores;
    private final Announcements announcements;
    private final GroupHolds holds;
    private final List<Future<?>> timers = new ArrayList<>();

    ActiveCoordinator(final CoordinatorContext context, final GroupLimits limits, final TransactionMetrics metrics)
    {
        term = new Term(context);
        table = new GroupTable(term, limits);
        stores = new TopicStores(term);
        announcements = new Announcements(term, stores);
        members = new MemberRequests(term, limits, table, announcements);
        transactions = new TransactionCoordinator(term, new OffsetWrites(stores, term)::onCommitted, metrics);
        transactionRequests = new TransactionRequests(transactions);
        holds = new GroupHolds(stores, transactions.pendingOffsets());
        commits = new OffsetCommits(table, stores, term, transactions, holds);
        fetches = new OffsetFetches(table, stores, term, transactions.pendingOffsets());
        deletions = new Deletions(table, stores, term, transactions.pendingOffsets());
        descriptions = new Descriptions(table, term);
        ready = term.orEnd(
            term.begin().thenCompose(begun -> CompletableFuture.allOf(table.load(), term.orEnd(transactions.load())))
            .thenRun(this::start));
    }

    private void start()
    {
        table.all().stream().filter(group -> !group.roster.isEmpty()).forEach(group ->
        {
            final Future<?> unused = announcements.update(group);
        });
        if (transactions.isInUse())
        {
            table.all().forEach(holds::inherit);
            // A store can have transactions without being protected yet.
            repeatAsync(Duration.ofSeconds(1), transactions::protectStore);
        }
        repeatAsync(GroupHolds.RELEASE_INTERVAL, holds::releaseUnneeded);
        repeat(MemberRequests.EXPIRY_INTERVAL, members::expire);
        repeat(Duration.ofSeconds(1), announcements::repair);
        // Check whether another gateway has taken over. Heartbeats write nothing, so they would not reveal that.
        repeatAsync(Duration.ofSeconds(1), term::confirm);
        repeat(Duration.ofSeconds(30), () -> stores.closeUnused(announcements.topics()));
        repeatAsync(Duration.ofMinutes(1), () -> table.deleteUnused(term.nowNs()));
        repeatAsync(Duration.ofMinutes(10), deletions::forgetDroppedTopics);
        repeat(TransactionCoordinator.EXPIRY_INTERVAL, transactions::expire);
        repeatAsync(Duration.ofSeconds(2), transactions::abortLost);
        repeatAsync(Duration.ofMinutes(10), transactions::forgetDroppedPartitions);
        term.context.offsetRetention().map(retention -> new OffsetExpiry(term, table, stores, retention))
            .ifPresent(expiry -> repeatAsync(expiry.interval(), expiry::run));
    }

    private void repeatAsync(final Duration interval, final Supplier<CompletableFuture<Void>> task)
    {
        final Flusher runs = new Flusher(task);
        repeat(interval, () ->
        {
            final Future<?> unused = runs.flush();
        });
    }

    /** Runs a task periodically. An exception ends the term, because the task may have left a group half changed. */
    private void repeat(final Duration interval, final Runnable task)
    {
        timers.add(term.context.executor().scheduleWithFixedDelay(() ->
        {
            if (!term.isOver())
            {
                final Future<?> unused = term.orEnd(CompletableFuture.runAsync(task, Runnable::run));
            }
        }, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS));
    }

    void close()
    {
        term.end();
        transactions.close();
        timers.forEach(timer -> timer.cancel(false));
        final Future<?> unused = term.context.executor().schedule(stores::close, HANDOVER_SECONDS, TimeUnit.SECONDS);
    }
}
