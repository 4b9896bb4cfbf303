// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.List;

import io.synod.messaging.codec.FieldWriter;
import io.synod.store.engine.Version;
import io.synod.transactions.protocol.Description;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;

/**
 * Serves reads. They wait for prepared writes, because a client may hear that a transaction has committed before this
 * partition does.
 */
final class PartitionQueries
{
    private static final int PAGE_LENGTH = 256 << 10;
    private static final int PAGE_KEYS = 4096;
    private static final int MAX_DESCRIBED = 100;
    /** Far longer than a transaction holds its locks while all its partitions have leaders. */
    private static final long STUCK_NS = 1_000_000_000L;

    private final PartitionKeys keys;
    private final LockTable locks;
    private final ClaimTable claims;

    /** The keys that one reply holds, and the first key that it leaves out. */
    static final class Page
    {
        private final List<Version> found = new ArrayList<>();
        private ReadMark mark;
        private byte[] limit;
        private int length;
        private long newest;

        void write(final FieldWriter out)
        {
            mark.write(out);
            out.putAll(found, (version, to) -> to.putBytes(version.key()).putBytes(version.value())
                .putLong(version.revision()).putLong(version.created()).putLong(version.number()));
        }
    }

    PartitionQueries(final PartitionKeys keys, final LockTable locks, final ClaimTable claims)
    {
        this.keys = keys;
        this.locks = locks;
        this.claims = claims;
    }

    Verdict read(final Span wanted, final int mostKeys, final Page page)
    {
        if (keys.span == null || !keys.span.has(wanted.from()))
        {
            return Verdict.MOVED;
        }
        page.limit = Span.lowerLimit(wanted.limit(), keys.span.limit());
        keys.keyspace.scan(wanted.from(), page.limit, 0, version ->
        {
            page.found.add(version);
            page.length += version.key().length + version.value().length;
            page.newest = Math.max(page.newest, version.revision());
            final boolean isFull = page.found.size() >= Math.min(mostKeys, PAGE_KEYS) || page.length >= PAGE_LENGTH;
            page.limit = isFull ? Span.after(version.key()) : page.limit;
            return !isFull;
        });
        final Span covered = new Span(wanted.from(), page.limit);
        page.mark = new ReadMark(covered, page.found.size(), page.newest, keys.keyspace.revision());
        return locks.blockerOf(Footprint.reading(covered)) == null ? Verdict.OK : Verdict.PENDING;
    }

    /**
     * Checks the reads of a read-only transaction without locking. The checks of several partitions happen at different
     * times, so each must show that its keys were the same throughout, and not only that they are the same again.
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
