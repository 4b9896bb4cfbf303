// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The consumer group coordinator for the duration of one {@link Term}: its state, request handlers and timers. {@link
 * Coordinator} creates a new instance each time this gateway takes over as coordinator.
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
    /** Completes when the groups are loaded. */
    final CompletableFuture<Void> ready;

    private final GroupTable table;
    private final TopicStores stores;
    private final Announcements announcements;
    private final List<Future<?>> timers = new ArrayList<>();

    ActiveCoordinator(final CoordinatorContext context, final GroupLimits limits)
    {
        term = new Term(context);
        table = new GroupTable(term, limits);
        stores = new TopicStores(term);
        announcements = new Announcements(term, stores);
        members = new MemberRequests(term, limits, table, announcements);
        commits = new OffsetCommits(table, stores, term);
        fetches = new OffsetFetches(table, stores, term);
        deletions = new Deletions(table, stores, term);
        descriptions = new Descriptions(table, term);
        ready = term.orEnd(term.begin().thenCompose(begun -> table.load()).thenRun(this::start));
    }

    private void start()
    {
        table.all().stream().filter(group -> !group.roster.isEmpty()).forEach(group ->
        {
            final Future<?> unused = announcements.update(group);
        });
        repeat(MemberRequests.EXPIRY_INTERVAL, members::expire);
        repeat(Duration.ofSeconds(1), announcements::repair);
        // Check whether another gateway has taken over. Heartbeats write nothing, so they would not reveal that.
        repeatAsync(Duration.ofSeconds(1), term::confirm);
        repeat(Duration.ofSeconds(30), () -> stores.closeUnused(announcements.topics()));
        repeatAsync(Duration.ofMinutes(1), () -> table.deleteUnused(term.nowNs()));
        repeatAsync(Duration.ofMinutes(10), deletions::forgetDroppedTopics);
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
        timers.forEach(timer -> timer.cancel(false));
        final Future<?> unused = term.context.executor().schedule(stores::close, HANDOVER_SECONDS, TimeUnit.SECONDS);
    }
}
