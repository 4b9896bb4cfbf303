// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/** Validates, locks and applies this partition's part of a transaction. It never waits, so it cannot deadlock. */
final class Participant
{
    /** How long a report of a full heap is valid. A member whose heap stays full reports again before then. */
    private static final long FULL_NS = 3 * PartitionLimit.REPORT_INTERVAL_NS;

    private final PartitionKeys keys;
    private final LockTable locks;
    private final ClaimTable claims;
    private final Splitter splitter;
    private final Siblings siblings;
    private final CommitTrail trail;
    private long fullUntilNs;

    Participant(
        final PartitionKeys keys,
        final LockTable locks,
        final ClaimTable claims,
        final Splitter splitter,
        final Siblings siblings,
        final CommitTrail trail)
    {
        this.trail = trail;
        this.keys = keys;
        this.locks = locks;
        this.claims = claims;
        this.splitter = splitter;
        this.siblings = siblings;
    }

    void onHeapFull(final long timeNs)
    {
        fullUntilNs = timeNs + FULL_NS;
    }

    /**
     * Returns why a transaction's part cannot commit, or OK. Every check is made here, before the vote, because a
     * prepared part must be able to commit.
     */
    Verdict judge(final Stamp ticket, final TxnPart part, final long timeNs)
    {
        if (!keys.owns(part))
        {
            return Verdict.MOVED;
        }
        if (splitter.isMoving(part) || locks.isFull())
        {
            return Verdict.BUSY;
        }
        if (timeNs < fullUntilNs && part.mayGrow())
        {
            return Verdict.FULL;
        }
        return isBlocked(ticket, part) || !keys.areUnchanged(part.reads()) ? Verdict.CONFLICT : keys.judgeChanges(part);
    }

    private boolean isBlocked(final Stamp ticket, final TxnPart part)
    {
        if (locks.isEmpty() && claims.size() == 0)
        {
            return false;
        }
        final Footprint footprint = part.footprint();
        return locks.blockerOf(footprint) != null || claims.hasEarlierConflict(ticket, footprint);
    }

    void apply(final Stamp ticket, final TxnPart part)
    {
        keys.apply(part);
        claims.remove(ticket);
    }

    void lock(final Prepared txn)
    {
        locks.add(txn);
        trail.onPrepared(txn, keys.keyspace.revision());
    }

    void finish(final Prepared txn, final boolean isCommitted)
    {
        if (isCommitted)
        {
            final long before = keys.keyspace.revision();
            apply(txn.ticket, txn.part);
            trail.onCommitted(txn, keys.keyspace.revision() == before ? 0 : keys.keyspace.revision());
        }
        locks.remove(txn);
        splitter.onUnlocked();
    }

    void onPrepare(final Prepared txn)
    {
        final Verdict vote = locks.get(txn.id) != null ? Verdict.CONFLICT : judge(txn.ticket, txn.part, txn.sinceNs);
        if (vote == Verdict.OK)
        {
            lock(txn);
        }
        final FieldWriter out = Wire.begin(Wire.VOTE, txn.id);
        vote.write(out);
        siblings.send(txn.coordinator, out);
    }

    void onDecision(final int from, final Stamp id, final boolean isCommitted)
    {
        final Prepared txn = locks.get(id);
        if (txn != null && txn.coordinator == from)
        {
            finish(txn, isCommitted);
        }
    }

    void write(final FieldWriter out)
    {
        out.writeLong(fullUntilNs);
    }

    void read(final FieldReader in)
    {
        fullUntilNs = in.readLong();
    }
}
