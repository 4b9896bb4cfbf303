// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.failure.Reason;

/**
 * Watches that ask the store together, one query after the other, each from the first revision that one of them
 * still lacks. So a watch may join at any time: the next query begins early enough for it, and each watch leaves out
 * what it has had.
 */
final class WatchGroup
{
    /** With more ranges than this, one that has all of them is asked for, and the watches choose. */
    private static final int MAX_RANGES = 16;
    private static final int MAX_RANGES_LENGTH = 8 << 10;
    private static final long RETRY_MS = 100;
    /** An answer without news that comes sooner was not held back by the member. */
    private static final long HELD_BACK_NS = 20_000_000L;
    private static final long IDLE_MS = 5;

    private final StoreLog log;
    private final StoreThreads threads;
    private final Watches owner;
    /** Those that have come as far as this group. */
    private final WatchIndex watches = new WatchIndex();
    private final Reached reached = new Reached();
    /** Those that begin elsewhere: the next query begins early enough for them. */
    private final Set<Watch> joining = new LinkedHashSet<>();
    /** Those of them that the last query was for, too. */
    private Set<Watch> asked = Set.of();
    /** Those that were told something last, and may have no room for more. */
    private final List<Watch> told = new ArrayList<>();
    /** Changes of a revision of which more are to come. */
    private final List<Change> begun = new ArrayList<>();
    private long begunRevision;
    private int begunPart;
    private boolean isAsking;
    /** Whether the last query has failed because another cluster has taken over the addresses. */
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
        // Only one group may ask a watch whether it has room.
        told.clear();
    }

    private void ask()
    {
        if (isAsking || owner.isClosed())
        {
            return;
        }
        owner.removeEnded();
        leave();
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
        if (from != begunRevision ||
            asked.stream().anyMatch(watch -> watch.next() <= begunRevision && !before.contains(watch)))
        {
            // A new watch may need what was not asked for in the part of a revision that is here.
            begun.clear();
            begunRevision = from;
            begunPart = 0;
        }
        final long askedNs = threads.nowNs();
        final boolean hasOld = watches.hasOld() || asked.stream().anyMatch(watch -> watch.hasOld);
        final byte[] query = Request.changes(from, begunPart, hasOld, ranges());
        final List<Change> earlier = List.copyOf(begun);
        Futures.then(
            log.query(query, Consistency.LOCAL, ChangesPage::read).thenCompose(page ->
                hasOld ? OldValues.complete(log, earlier, page) : CompletableFuture.completedFuture(page)),
            threads.executor(), (page, ex) -> onAnswer(askedNs, page, ex));
    }

    /** Removes watches whose listeners are behind. */
    private void leave()
    {
        for (final Watch watch : told)
        {
            if (watch.isOpen() && !watch.awaitRoom(() -> threads.executor().execute(() -> owner.follow(watch))))
            {
                remove(watch);
            }
        }
        told.clear();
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
        // The main log fails one query after a restore, and then uses the new cluster. A named log fails all.
        final boolean isReplaced = ex != null && Futures.hasReason(ex, Reason.CLUSTER_REPLACED);
        final boolean isGone = isReplaced && wasReplaced || ex != null && Futures.hasReason(ex, Reason.NO_SUCH_LOG);
        wasReplaced = isReplaced;
        if (ex != null)
        {
            onFailure(Futures.causeOf(ex), isGone);
            return;
        }
        begun.addAll(page.changes());
        begunRevision = page.nextRevision();
        begunPart = page.nextPart();
        final List<Change> whole = begun.stream().filter(change -> change.revision() < page.nextRevision()).toList();
        begun.removeIf(change -> change.revision() < page.nextRevision());
        tell(whole, page);
        final boolean isAtEnd = page.nextRevision() > page.revision();
        if (isAtEnd)
        {
            owner.onCaughtUp(this);
        }
        if (page.changes().isEmpty() && isAtEnd && threads.nowNs() - askedNs < HELD_BACK_NS)
        {
            later(IDLE_MS);
        }
        else
        {
            ask();
        }
    }

    /** Hands on the changes. A watch that is then complete up to a revision joins the group that asks from there. */
    private void tell(final List<Change> changes, final ChangesPage page)
    {
        final long nextRevision = page.nextRevision();
        watches.forEach(changes, (watch, its) ->
        {
            watch.take(its, nextRevision);
            told.add(watch);
        });
        // A watch of a revision that is still to come must not take the others along.
        reached.advance(Math.max(reached.next(), Math.min(nextRevision, page.revision() + 1)));
        for (final Watch watch : asked)
        {
            watch.take(watch.range.of(changes), nextRevision);
            told.add(watch);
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
            // Those behind them may go on yet.
            end(all().stream().filter(watch -> watch.next() <= begunRevision).toList(), ex);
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
