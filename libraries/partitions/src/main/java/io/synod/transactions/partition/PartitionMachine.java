// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import org.agrona.DirectBuffer;

import io.synod.StateLimit;
import io.synod.messaging.MessagingMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;
import io.synod.messaging.codec.PrefixedSnapshot;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.Progress;
import io.synod.transactions.protocol.ReadPoint;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * The state machine of one partition of a {@code PartitionedStore}. It decodes commands, messages and queries, and
 * passes them to its components. It also manages the partition's timers and snapshots.
 */
final class PartitionMachine implements MessagingMachine
{
    private static final int FORMAT = 1;
    private static final long LOCK_TIMER = 1;
    private static final long SWEEP_TIMER = 2;
    private static final long ALARM_INTERVAL_NS = 1_000_000_000L;
    private static final int MAX_SHORT_LENGTH = 1024;
    /** Above this many locks and claims, no command is quick to apply, because each is compared with them all. */
    private static final int MAX_SHORT_SEARCH = 128;

    final LockTable locks = new LockTable();
    final PartitionKeys keys;
    final Splitter splitter;
    final Coordinator coordinator;

    /** Stores the keys, and serves watches. No command is ever passed to it. */
    private final StoreMachine store = new StoreMachine();
    private final ClaimTable claims = new ClaimTable();
    private final OutcomeTable outcomes = new OutcomeTable();
    private final CommitTrail trail = new CommitTrail();
    private final PartitionLimit limit;
    private final FieldWriter out = new FieldWriter();
    private final Siblings siblings;
    private final Participant participant;
    private final PartitionQueries queries;
    private Timers timers;

    PartitionMachine(final Siblings siblings, final Duration history)
    {
        this.siblings = siblings;
        keys = new PartitionKeys(store.keyspace(), siblings.self == 0);
        limit = new PartitionLimit(keys.keyspace, siblings.prefix, history, trail);
        splitter = new Splitter(keys, locks, siblings);
        participant = new Participant(keys, locks, claims, splitter, siblings, trail);
        coordinator = new Coordinator(locks, outcomes, participant, siblings);
        queries = new PartitionQueries(keys, locks, claims);
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    public void onSequence(final long sequence)
    {
        trail.onSequence(sequence);
    }

    private static boolean isPartitionRequest(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > 0 && buffer.getByte(offset) >= Wire.COMMIT;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        if (!isPartitionRequest(command.buffer(), command.offset(), command.length()))
        {
            store.refuse("this log is a partition of a PartitionedStore: write to it only with transact", reply);
            return;
        }
        final long timeNs = command.timeNs();
        final boolean hadLocks = !locks.isEmpty();
        claims.expire(timeNs);
        outcomes.expire(timeNs);
        try
        {
            final FieldReader in = new FieldReader(command.buffer(), command.offset(), command.length());
            run(in.readByte(), in, command.length(), timeNs);
        }
        catch (final MalformedException ex)
        {
            begin(Verdict.MALFORMED, timeNs).writeText(ex.getMessage());
        }
        reply.reply(out.buffer(), 0, out.length());
        endStep(hadLocks, timeNs);
    }

    private void run(final int kind, final FieldReader in, final int length, final long timeNs)
    {
        FieldReader.require(length <= (kind == Wire.COMMIT ? Wire.MAX_COMMIT_LENGTH : Wire.MAX_CLAIM_LENGTH),
            "the command is too long");
        switch (kind)
        {
            case Wire.COMMIT -> begin(coordinator.onCommit(CommitRequest.read(in, siblings), timeNs), timeNs);
            case Wire.RESOLVE -> begin(coordinator.resolve(Stamp.read(in), timeNs), timeNs);
            case Wire.CLAIM ->
            {
                final Stamp ticket = Stamp.read(in);
                claims.put(ticket, Footprint.read(in), timeNs);
                begin(queries.turn(ticket, timeNs), timeNs).writeLong(claims.lastTicketNs());
            }
            case Wire.UNCLAIM ->
            {
                claims.remove(Stamp.read(in));
                begin(Verdict.OK, timeNs);
            }
            case Wire.SPLIT ->
            {
                final byte[] key = in.readBytes();
                final int target = Wire.readPartition(in);
                FieldReader.require(siblings.canReach(target), "the target of a split is not another partition");
                FieldReader.require(key.length <= Store.MAX_KEY_LENGTH, "the key of a split is too long");
                begin(splitter.begin(key, target, timeNs), timeNs);
            }
            case Wire.HEAP_FULL ->
            {
                participant.onHeapFull(timeNs);
                begin(Verdict.OK, timeNs);
            }
            default -> refuse(kind, in, timeNs);
        }
    }

    private void refuse(final int kind, final FieldReader in, final long timeNs)
    {
        FieldReader.require(kind == Wire.FORBIDDEN, "the request is not known to this release");
        final String why = in.readText();
        begin(Verdict.FORBIDDEN, timeNs).writeText(why);
    }

    private FieldWriter begin(final Verdict verdict, final long timeNs)
    {
        return begin(new PartitionVerdict(verdict, siblings.self), timeNs);
    }

    private FieldWriter begin(final PartitionVerdict ruling, final long timeNs)
    {
        ruling.write(out.clear());
        return out.writeLong(timeNs);
    }

    @Override
    public void onMessage(final String sender, final byte[] message, final long timeNs)
    {
        final int from = siblings.numberOf(sender);
        if (from == Wire.NOBODY)
        {
            return;
        }
        final boolean hadLocks = !locks.isEmpty();
        claims.expire(timeNs);
        final FieldReader in = new FieldReader(message);
        final int kind = in.readByte();
        switch (kind)
        {
            case Wire.PREPARE ->
                participant.onPrepare(new Prepared(Stamp.read(in), Stamp.read(in), from, timeNs, TxnPart.read(in)));
            case Wire.VOTE -> coordinator.onVote(from, Stamp.read(in), Verdict.read(in));
            case Wire.DECISION -> participant.onDecision(from, Stamp.read(in), in.readBoolean());
            case Wire.RECOVER -> recover(RecoveryOrder.read(in));
            default -> splitter.onMessage(from, kind, in);
        }
        endStep(hadLocks, timeNs);
    }

    /**
     * Applies the decisions of a recovery. Any split in progress is cancelled first, because releasing the last lock
     * would otherwise make the split start copying keys.
     */
    private void recover(final RecoveryOrder order)
    {
        splitter.cancel();
        for (final Prepared txn : List.copyOf(locks.all()))
        {
            coordinator.finishRecovered(txn, order.committed().contains(txn.id));
        }
        splitter.own(order.span(), order.next());
    }

    /** Updates the lock timer. A partition without locks has no timer, so that its log can be idle. */
    private void endStep(final boolean hadLocks, final long timeNs)
    {
        if (hadLocks && locks.isEmpty())
        {
            timers.cancel(LOCK_TIMER);
            limit.onWaiting(null);
        }
        else if (!hadLocks && !locks.isEmpty())
        {
            timers.schedule(LOCK_TIMER, timeNs + Coordinator.VOTE_TIMEOUT_NS);
        }
        if (splitter.isSweeping())
        {
            timers.schedule(SWEEP_TIMER, timeNs + 1);
        }
        limit.onStep(timeNs);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        final boolean hadLocks = !locks.isEmpty();
        if (timerId == SWEEP_TIMER && splitter.isSweeping())
        {
            splitter.sweep();
        }
        else if (timerId == LOCK_TIMER)
        {
            coordinator.abortOverdue(timeNs);
            watchLocks(timeNs);
        }
        endStep(hadLocks, timeNs);
    }

    private void watchLocks(final long timeNs)
    {
        final List<Prepared> overdue =
            locks.all().stream().filter(txn -> timeNs - txn.sinceNs >= Coordinator.VOTE_TIMEOUT_NS).toList();
        limit.onWaiting(overdue.isEmpty() ? null : overdue.size() + " transactions hold locks while they wait for " +
            overdue.stream().map(txn -> siblings.nameOf(txn.coordinator)).distinct().collect(Collectors.joining(", ")) +
            ", which may have no quorum; the oldest is " + overdue.get(0).id + "@" + overdue.get(0).coordinator);
        locks.all().stream()
            .mapToLong(txn -> txn.sinceNs + Coordinator.VOTE_TIMEOUT_NS)
            .map(dueNs -> dueNs > timeNs ? dueNs : timeNs + ALARM_INTERVAL_NS)
            .min().ifPresent(dueNs -> timers.schedule(LOCK_TIMER, dueNs));
    }

    @Override
    public void onRestored(final long timeNs)
    {
        store.onRestored(timeNs);
        keys.onRestored();
    }

    @Override
    public boolean isShort(final Command command)
    {
        if (command.length() > MAX_SHORT_LENGTH || !isSearchShort())
        {
            return false;
        }
        final FieldReader in = new FieldReader(command.buffer(), command.offset(), command.length());
        final int kind = in.readByte();
        return kind == Wire.CLAIM || kind == Wire.UNCLAIM ||
            kind == Wire.COMMIT && CommitRequest.read(in, siblings).own().isShort();
    }

    private boolean isSearchShort()
    {
        return locks.all().size() + claims.size() <= MAX_SHORT_SEARCH;
    }

    /**
     * Returns whether a message is quick to apply. During a split, a vote or decision is not, because releasing a lock
     * may make the split start copying keys.
     */
    @Override
    public boolean isShortMessage(final byte[] message)
    {
        final FieldReader in = new FieldReader(message);
        final int kind = in.readByte();
        if (kind == Wire.PREPARE)
        {
            Stamp.read(in);
            Stamp.read(in);
            return isSearchShort() && TxnPart.read(in).isShort();
        }
        final Prepared txn = kind == Wire.VOTE || kind == Wire.DECISION ? locks.get(Stamp.read(in)) : null;
        return txn != null && txn.part.isShort() && txn.participants.size() <= MAX_SHORT_SEARCH &&
            splitter.target() == Wire.NOBODY;
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        if (!isPartitionRequest(query.buffer(), query.offset(), query.length()))
        {
            store.onQuery(query, reply);
            return;
        }
        try
        {
            answer(new FieldReader(query.buffer(), query.offset(), query.length()), query.sequence(), query.timeNs());
        }
        catch (final MalformedException ex)
        {
            begin(Verdict.MALFORMED, query.timeNs()).writeText(ex.getMessage());
        }
        if (Verdict.read(new FieldReader(out.buffer(), 0, 1)) != Verdict.PENDING || !query.waitForChange())
        {
            reply.reply(out.buffer(), 0, out.length());
        }
    }

    private void answer(final FieldReader in, final long sequence, final long timeNs)
    {
        final int kind = in.readByte();
        if (kind == Wire.PROGRESS || kind == Wire.READ_AT)
        {
            limit.onSnapshotRead();
        }
        switch (kind)
        {
            case Wire.READ, Wire.READ_BACK, Wire.READ_AT ->
            {
                final PartitionQueries.Page page = new PartitionQueries.Page(
                    Span.read(in), in.readInt(), kind == Wire.READ_AT ? in.readBoolean() : kind == Wire.READ_BACK);
                final Verdict verdict =
                    kind == Wire.READ_AT ? queries.readAt(page, ReadPoint.read(in)) : queries.read(page);
                begin(verdict, timeNs);
                if (verdict == Verdict.OK)
                {
                    page.write(out);
                }
            }
            case Wire.CHECK -> begin(queries.check(in.readBoolean(), TxnPart.read(in)), timeNs);
            case Wire.OUTCOME -> begin(coordinator.outcomeOf(Stamp.read(in)), timeNs);
            case Wire.TURN -> begin(queries.turn(Stamp.read(in), timeNs), timeNs);
            case Wire.DESCRIBE -> queries.describe(splitter, timeNs).write(begin(Verdict.OK, timeNs));
            case Wire.PROGRESS -> writeProgress(in.readLong(), sequence, timeNs);
            default -> refuse(kind, in, timeNs);
        }
    }

    private void writeProgress(final long since, final long sequence, final long timeNs)
    {
        final List<Progress.Trace> traces = since < 0 ? List.of() : trail.since(since, sequence, locks);
        begin(traces == null ? Verdict.TRUNCATED : Verdict.OK, timeNs);
        if (traces != null)
        {
            new Progress(keys.span, keys.next, keys.restoredAt(), sequence, keys.keyspace.revision(), traces)
                .write(out);
        }
    }

    @Override
    public StateLimit limit()
    {
        return limit;
    }

    @Override
    public long digest()
    {
        return store.digest() + 31L * (locks.all().size() + 1_031L * (claims.size() + 1_031L * outcomes.size()));
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        final FieldWriter own = new FieldWriter().writeByte(FORMAT);
        keys.write(own);
        locks.write(own);
        claims.write(own);
        outcomes.write(own);
        splitter.write(own);
        participant.write(own);
        return new PrefixedSnapshot(own, store.snapshot());
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final FieldReader own = FieldReader.readFrom(in);
        if (own.readByte() != FORMAT)
        {
            throw new IOException("the snapshot of the partition is from a newer release: start that release");
        }
        keys.read(own);
        locks.read(own);
        claims.read(own);
        outcomes.read(own);
        splitter.read(own);
        participant.read(own);
        store.restore(in);
        trail.clear();
        limit.onChanged();
        limit.onWaiting(null);
    }
}
