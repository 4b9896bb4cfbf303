// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * A set of watches that poll the store with one shared query at a time. Each query starts at the lowest revision that
 * any of the watches needs. Each watch skips what it has already received, so a watch can join at any time.
 */
final class WatchGroup
{
    /** Above this many ranges, the query asks for one covering range, and the watches filter the changes. */
    private static final int MAX_RANGES = 16;
    private static final int MAX_RANGES_LENGTH = 8 << 10;
    private static final long RETRY_MS = 100;
    /**
     * If an empty response arrives sooner than this, the member did not keep the query open as a long poll. The next
     * query is then delayed, to avoid a busy loop.
     */
    private static final long DELAY_NS = 20_000_000L;
    private static final long IDLE_MS = 5;

    private final StoreLog log;
    private final StoreThreads threads;
    private final Watches owner;
    /** The watches that are caught up with the group. */
    private final WatchIndex watches = new WatchIndex();
    private final WatchProgress reached = new WatchProgress();
    /** The watches that are not at the group's revision. The next query starts early enough for them. */
    private final Set<Watch> joining = new LinkedHashSet<>();
    /** The joining watches that the last query covered. */
    private Set<Watch> asked = Set.of();
    /** The watches that received changes from the last response. Their queues may be full. */
    private final List<Watch> notified = new ArrayList<>();
    /** The changes received so far from a revision that is split across responses. */
    private final List<Change> partial = new ArrayList<>();
    private long partialRevision;
    private int nextPart;
    private boolean isAsking;
    /** Whether the last query failed because the members now belong to a different cluster, as after a restore. */
    private boolean wasReplaced;

    WatchGroup(final StoreLog log, final StoreThreads threads, final Watches owner)
    {
        this.log = log.withoutWaiting(threads);
        this.threads = threads;
        this.owner = owner;
    }

    void add(final Watch watch)
    {
        if (watch.isOpen())
        {
            joining.add(watch);
        }
        ask();
    }

    void remove(final Watch watch)
    {
        joining.remove(watch);
        watches.remove(watch);
        watch.share(null);
    }

    private List<Watch> all()
    {
        final List<Watch> all = new ArrayList<>(joining);
        all.addAll(watches.all());
        return all;
    }

    void moveTo(final WatchGroup other)
    {
        for (final Watch watch : all())
        {
            remove(watch);
            other.add(watch);
        }
        // Stop checking these watches for full queues, because only one group may wait for space in a watch's queue.
        notified.clear();
    }

    private void ask()
    {
        if (isAsking || owner.isClosed())
        {
            return;
        }
        owner.removeEnded();
        removeFull();
        if (watches.isEmpty() && joining.isEmpty())
        {
            owner.onEmpty(this);
            return;
        }
        isAsking = true;
        final Set<Watch> before = asked;
        asked = new LinkedHashSet<>(joining);
        final long from = asked.stream().mapToLong(Watch::next)
            .reduce(watches.isEmpty() ? Long.MAX_VALUE : reached.next(), Math::min);
        if (from != partialRevision ||
            asked.stream().anyMatch(watch -> watch.next() <= partialRevision && !before.contains(watch)))
        {
            // Read the partial revision again: a new watch may need keys that the earlier query left out.
            partial.clear();
            partialRevision = from;
            nextPart = 0;
        }
        final long askedNs = threads.nowNs();
        final boolean hasOld = watches.hasOld() || asked.stream().anyMatch(watch -> watch.hasOld);
        final byte[] query = Request.changes(from, nextPart, hasOld, ranges());
        final List<Change> earlier = List.copyOf(partial);
        Futures.then(
            log.query(query, Consistency.LOCAL, ChangesPage::read).thenCompose(page ->
                hasOld ? new OldValues(log, earlier, page).completeFrom(0) : CompletableFuture.completedFuture(page)),
            threads.executor(), (page, ex) -> onAnswer(askedNs, page, ex));
    }

    /** Removes watches whose queues are full. They catch up separately once they have space. */
    private void removeFull()
    {
        for (final Watch watch : notified)
        {
            if (watch.isOpen() && !watch.awaitSpace(() -> threads.executor().execute(() -> owner.follow(watch))))
            {
                remove(watch);
            }
        }
        notified.clear();
    }

    private List<KeyRange> ranges()
    {
        final Set<KeyRange> ranges = new LinkedHashSet<>(watches.ranges(MAX_RANGES));
        asked.forEach(watch -> ranges.add(watch.range));
        final int length = ranges.stream().mapToInt(KeyRange::length).sum();
        return ranges.size() > MAX_RANGES || length > MAX_RANGES_LENGTH ? List.of(KeyRange.covering(ranges)) :
            List.copyOf(ranges);
    }

    private void onAnswer(final long askedNs, final ChangesPage page, final Throwable ex)
    {
        isAsking = false;
        // After a restore from a backup, one query of the cluster's main log fails with CLUSTER_REPLACED, and the next
        // reaches the new cluster. A named log fails that way for good. So give up only at the second failure in a row.
        final boolean isReplaced = Causes.hasReason(ex, Reason.CLUSTER_REPLACED);
        final boolean isGone = isReplaced && wasReplaced || Causes.hasReason(ex, Reason.NO_SUCH_LOG);
        wasReplaced = isReplaced;
        if (ex != null)
        {
            onFailure(Causes.unwrap(ex), isGone);
            return;
        }
        partial.addAll(page.changes());
        partialRevision = page.nextRevision();
        nextPart = page.nextPart();
        final List<Change> complete = partial.stream().filter(change ->
            change.revision() < page.nextRevision()).toList();
        partial.removeIf(change -> change.revision() < page.nextRevision());
        deliver(complete, page);
        final boolean isAtEnd = page.nextRevision() > page.revision();
        if (isAtEnd)
        {
            owner.onCaughtUp(this);
        }
        if (page.changes().isEmpty() && isAtEnd && threads.nowNs() - askedNs < DELAY_NS)
        {
            later(IDLE_MS);
        }
        else
        {
            ask();
        }
    }

    /** Delivers the changes, and promotes the joining watches that have caught up with the group. */
    private void deliver(final List<Change> changes, final ChangesPage page)
    {
        final long nextRevision = page.nextRevision();
        watches.forEach(changes, (watch, matching) ->
        {
            watch.take(matching, nextRevision);
            notified.add(watch);
        });
        // A watch that starts at a future revision must not advance the others.
        reached.advance(Math.max(reached.next(), Math.min(nextRevision, page.revision() + 1)));
        for (final Watch watch : asked)
        {
            watch.take(watch.range.of(changes), nextRevision);
            notified.add(watch);
            if (watch.next() == reached.next() && joining.remove(watch))
            {
                watches.add(watch);
                watch.share(reached);
            }
        }
    }

    private void onFailure(final Throwable ex, final boolean isGone)
    {
        if (Futures.refusalOf(ex) == Refusal.COMPACTED)
        {
            // End only the watches that need the compacted revision. Those at later revisions may be able to continue.
            end(all().stream().filter(watch -> watch.next() <= partialRevision).toList(), ex);
            ask();
        }
        else if (isGone || ex instanceof StoreException)
        {
            end(all(), ex);
        }
        else
        {
            later(RETRY_MS);
        }
    }

    private void end(final List<Watch> ended, final Throwable ex)
    {
        ended.forEach(watch ->
        {
            remove(watch);
            watch.end(ex);
        });
    }

    private void later(final long delayMs)
    {
        if (!owner.isClosed())
        {
            isAsking = true;
            threads.later(delayMs, () ->
            {
                isAsking = false;
                ask();
            });
        }
    }
}
