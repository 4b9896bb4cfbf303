// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.synod.store.KeyValue;
import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Description;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.ReadPoint;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;

/**
 * Serves a partition's reads. A read of the current state waits while a prepared transaction has locked its keys for
 * writing, because a client may learn that a transaction has committed before this partition does.
 */
record PartitionQueries(PartitionKeys keys, LockTable locks, ClaimTable claims)
{
    private static final int PAGE_LENGTH = 256 << 10;
    private static final int PAGE_KEYS = 4096;
    /** Writers wait while a page is read, so snapshot reads, which may be long scans, use smaller pages. */
    private static final int SNAPSHOT_PAGE_KEYS = 512;
    private static final int MAX_DESCRIBED = 100;
    /** The age at which a lock counts as stuck. Locks are much shorter-lived while all partitions have leaders. */
    private static final long STUCK_NS = 1_000_000_000L;

    /** The keys of one reply, and the part of the wanted span that they cover. */
    static final class Page
    {
        private final List<KeyValue> found = new ArrayList<>();
        private final int mostKeys;
        private final boolean isReverse;
        private Span covered;
        private ReadMark mark;
        private int visited;
        private int length;
        private long newest;

        Page(final Span wanted, final int mostKeys, final boolean isReverse)
        {
            covered = wanted;
            this.mostKeys = mostKeys;
            this.isReverse = isReverse;
        }

        /** Adds a key, and returns false once the page is full. {@code value} is null if the snapshot lacks the key. */
        private boolean add(final byte[] key, final KeyValue value, final int mostVisited)
        {
            if (value != null)
            {
                found.add(value);
                length += key.length + value.value().length;
                newest = Math.max(newest, value.revision());
            }
            final boolean isFull = found.size() >= mostKeys || ++visited >= mostVisited || length >= PAGE_LENGTH;
            if (isFull)
            {
                covered = isReverse ? new Span(key, covered.limit()) : new Span(covered.from(), Span.after(key));
            }
            return !isFull;
        }

        private void end(final long revision)
        {
            mark = new ReadMark(covered, found.size(), newest, revision);
        }

        void write(final FieldWriter out)
        {
            mark.write(out);
            out.writeAll(found, (each, to) -> to.writeBytes(each.keyBytes()).writeBytes(each.value())
                .writeLong(each.revision()).writeLong(each.created()).writeLong(each.version()));
        }
    }

    /** Fills a page from the current state, in the page's direction, as far as this partition owns the keys. */
    Verdict read(final Page page)
    {
        final Span wanted = page.covered;
        final Span own = keys.span == null ? null : wanted.within(keys.span);
        if (own == null || (page.isReverse ? wanted.after(own) : wanted.before(own)) != null)
        {
            return Verdict.MOVED;
        }
        page.covered = own;
        final Predicate<Version> take = version -> page.add(version.key(), KeyHistory.keyValueOf(version), PAGE_KEYS);
        if (page.isReverse)
        {
            keys.keyspace.scanBack(own.from(), own.limit(), take);
        }
        else
        {
            keys.keyspace.scan(own.from(), own.limit(), 0, take);
        }
        page.end(keys.keyspace.revision());
        final Span covered = page.covered;
        return locks.blockerOf(Footprint.reading(covered)) == null ? Verdict.OK : Verdict.PENDING;
    }

    /**
     * Fills a page with the state that a snapshot read sees. The history also has the keys that a split has since moved
     * away, so the partition's current key range does not matter.
     */
    Verdict readAt(final Page page, final ReadPoint point)
    {
        if (point.restoredAt() != keys.restoredAt() || point.revision() > keys.keyspace.revision())
        {
            return Verdict.RESTORED;
        }
        if (point.revision() < keys.keyspace.oldestRetained())
        {
            return Verdict.TRUNCATED;
        }
        keys.keyspace.scanHistory(page.covered.from(), page.covered.limit(), page.isReverse,
            newest -> page.add(newest.key(), KeyHistory.at(newest, point), SNAPSHOT_PAGE_KEYS));
        page.end(point.revision());
        return Verdict.OK;
    }

    /**
     * Checks the reads of a read-only transaction without locking. The checks of several partitions happen at different
     * times, so each must show that its keys stayed unchanged since the read. A key that has changed and then changed
     * back does not count as unchanged.
     */
    Verdict check(final boolean isOnlyPart, final TxnPart part)
    {
        if (!keys.owns(part))
        {
            return Verdict.MOVED;
        }
        if (!keys.areUnchanged(part.reads()))
        {
            return Verdict.CONFLICT;
        }
        if (!isOnlyPart && part.reads().stream().anyMatch(keys::mayHaveChangedBack))
        {
            return Verdict.UNSURE;
        }
        return locks.blockerOf(part.footprint()) == null ? Verdict.OK : Verdict.PENDING;
    }

    Verdict turn(final Stamp ticket, final long timeNs)
    {
        final Footprint footprint = claims.footprintOf(ticket);
        if (footprint == null)
        {
            return Verdict.UNKNOWN;
        }
        final Prepared blocker = locks.blockerOf(footprint);
        if (blocker != null)
        {
            return timeNs - blocker.sinceNs >= STUCK_NS ? Verdict.STUCK : Verdict.PENDING;
        }
        return claims.hasEarlierConflict(ticket, footprint) ? Verdict.PENDING : Verdict.OK;
    }

    Description describe(final Splitter splitter, final long timeNs)
    {
        return new Description(keys.span, keys.next, splitter.target(), keys.keyspace.keys(), keys.keyspace.bytes(),
            locks.all().stream().limit(MAX_DESCRIBED)
                .map(txn -> new Description.Open(txn.id, txn.coordinator, timeNs - txn.sinceNs, txn.waitsFor()))
                .toList(), splitter.isUnused(), splitter.isMoving());
    }
}
