// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.List;

import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * Runs two-phase commit for the transactions that clients send to this partition. All its state is replicated, so it
 * continues on a new leader, and no transaction depends on its client.
 */
final class Coordinator
{
    /** A participant that has not voted within this time has probably lost its quorum. */
    static final long VOTE_TIMEOUT_NS = 3_000_000_000L;

    private final LockTable locks;
    private final OutcomeTable outcomes;
    private final Participant participant;
    private final Siblings siblings;
    private final PartitionVerdict committed;

    Coordinator(
        final LockTable locks, final OutcomeTable outcomes, final Participant participant, final Siblings siblings)
    {
        this.locks = locks;
        this.outcomes = outcomes;
        this.participant = participant;
        this.siblings = siblings;
        committed = own(Verdict.OK);
    }

    private PartitionVerdict own(final Verdict verdict)
    {
        return new PartitionVerdict(verdict, siblings.self);
    }

    PartitionVerdict onCommit(final CommitRequest request, final long timeNs)
    {
        request.seen().forEach(outcomes::forget);
        final PartitionVerdict known = outcomeOf(request.id());
        if (known.verdict() != Verdict.UNKNOWN)
        {
            return known;
        }
        if (!OutcomeTable.isFresh(request.id(), timeNs))
        {
            return own(Verdict.STALE);
        }
        final Verdict verdict =
            siblings.isPaused() ? Verdict.BUSY : participant.judge(request.ticket(), request.own(), timeNs);
        if (verdict != Verdict.OK)
        {
            return own(verdict);
        }
        if (request.parts().size() > 1)
        {
            return prepare(request, timeNs);
        }
        participant.apply(request.ticket(), request.own());
        outcomes.put(request.id(), committed);
        return committed;
    }

    private PartitionVerdict prepare(final CommitRequest request, final long timeNs)
    {
        for (final TxnPart part : request.others())
        {
            if (!siblings.hasRoom(part.partition()))
            {
                return new PartitionVerdict(Verdict.BUSY, part.partition());
            }
        }
        final Prepared txn = new Prepared(request.id(), request.ticket(), siblings.self, timeNs, request.own());
        participant.lock(txn);
        for (final TxnPart part : request.others())
        {
            txn.participants.add(part.partition());
            final FieldWriter out = Wire.begin(Wire.PREPARE, txn.id);
            txn.ticket.write(out);
            part.write(out);
            siblings.send(part.partition(), out);
        }
        txn.awaited.addAll(txn.participants);
        return own(Verdict.PENDING);
    }

    /**
     * Handles a vote. A vote that arrives after an abort needs no reply, because the participant receives the abort
     * after the prepare anyway.
     */
    void onVote(final int from, final Stamp id, final Verdict vote)
    {
        final Prepared txn = locks.get(id);
        if (txn == null || !txn.awaited.remove(from))
        {
            return;
        }
        if (vote != Verdict.OK)
        {
            txn.participants.remove(Integer.valueOf(from));
            decide(txn, new PartitionVerdict(vote, from));
        }
        else if (txn.awaited.isEmpty())
        {
            decide(txn, committed);
        }
    }

    /**
     * Aborts the transactions whose votes are overdue. Only a coordinator may time out: a participant that has voted
     * must wait for the decision.
     */
    void abortOverdue(final long timeNs)
    {
        for (final Prepared txn : List.copyOf(locks.all()))
        {
            if (txn.coordinator == siblings.self && timeNs - txn.sinceNs >= VOTE_TIMEOUT_NS)
            {
                decide(txn, new PartitionVerdict(Verdict.NO_VOTE, txn.waitsFor().get(0)));
            }
        }
    }

    private void decide(final Prepared txn, final PartitionVerdict ruling)
    {
        final boolean isCommitted = ruling.verdict() == Verdict.OK;
        outcomes.put(txn.id, ruling);
        final FieldWriter decision = Wire.begin(Wire.DECISION, txn.id).writeBoolean(isCommitted);
        txn.participants.forEach(partition -> siblings.send(partition, decision));
        participant.finish(txn, isCommitted);
    }

    /**
     * Commits or aborts a transaction as a recovery has decided. It sends no decision, because each partition receives
     * its own {@link RecoveryOrder}.
     */
    void finishRecovered(final Prepared txn, final boolean isCommitted)
    {
        if (txn.coordinator == siblings.self)
        {
            outcomes.put(txn.id, isCommitted ? committed : own(Verdict.FENCED));
        }
        participant.finish(txn, isCommitted);
    }

    PartitionVerdict outcomeOf(final Stamp id)
    {
        final PartitionVerdict ruling = outcomes.get(id);
        return ruling != null ? ruling : own(locks.get(id) != null ? Verdict.PENDING : Verdict.UNKNOWN);
    }

    /**
     * Returns a transaction's outcome. If this partition has no record of the transaction, its commit command may still
     * arrive. An abort is therefore recorded before it is reported, so that a late commit command is rejected.
     */
    PartitionVerdict resolve(final Stamp id, final long timeNs)
    {
        if (outcomeOf(id).verdict() == Verdict.UNKNOWN && !OutcomeTable.isExpired(id, timeNs))
        {
            outcomes.put(id, own(Verdict.FENCED));
        }
        return outcomeOf(id);
    }
}
