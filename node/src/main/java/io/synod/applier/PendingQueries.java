// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.transport.client.AnswerLimits;

/**
 * Queues each query until its <i>required slot</i> is known. That is the slot through which the state machine must have
 * applied the log before it answers. So a query that waits for a future command costs nothing until that command is
 * decided. Runs on the replica thread.
 * <p>
 * A linearizable query is run <i>early</i>, while a quorum is confirming that this member still leads. Its answer is
 * withheld until the quorum has confirmed. If a follower may have decided more than this leader, the query waits
 * instead.
 */
final class PendingQueries
{
    /** The maximum total size of waiting queries. */
    private static final int MAX_BYTES = 16 << 20;
    /** The maximum total size of answers that wait for the confirmation of leadership. */
    private static final int MAX_RETAINED_BYTES = 4 << 20;

    /** How many query objects are kept for reuse. Large ones are not kept. */
    private static final int MAX_SPARE = 1 << 12;

    private static final long SWEEP_INTERVAL_NS = 1_000_000_000L;

    private final Replica replica;
    private final ApplierMailbox mailbox;
    private final LongPredicate isConnected;
    private final QueryAnswerSink sink;
    private final BooleanSupplier hasLease;
    private final LongHashSet runningKeys = new LongHashSet();
    /** New linearizable queries. They move to {@code unconfirmed} when a leadership confirmation starts. */
    private final ArrayDeque<PendingQuery> latest = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> unconfirmed = new ArrayDeque<>();
    /** The queries that were passed to the state machine before leadership was confirmed. */
    private final Long2ObjectHashMap<PendingQuery> early = new Long2ObjectHashMap<>();
    /** The queries that wait for a command that is not decided yet, lowest sequence first. */
    private final PriorityQueue<PendingQuery> ahead =
        new PriorityQueue<>((left, right) -> Long.compare(left.leastSequence, right.leastSequence));
    private final ArrayDeque<PendingQuery> ready = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> spare = new ArrayDeque<>();
    private long waitingBytes;
    private long retainedBytes;
    private long sweptNs;
    private int passed;

    /** {@code hasLease} reads the clocks again, and returns whether the replica's read lease is valid. */
    PendingQueries(
        final Replica replica,
        final ApplierMailbox mailbox,
        final LongPredicate isConnected,
        final QueryAnswerSink sink,
        final BooleanSupplier hasLease)
    {
        this.sink = sink;
        this.replica = replica;
        this.mailbox = mailbox;
        this.isConnected = isConnected;
        this.hasLease = hasLease;
    }

    void add(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer text,
        final int offset,
        final int length)
    {
        // Queries that wait for future commands may use only half the space, because they can stay for a long time.
        final int maxBytes = leastSequence > replica.decidedSequence() ? MAX_BYTES / 2 : MAX_BYTES;
        // Drop the query if there is no space, or if it is a retry of a query that is still running.
        if (waitingBytes + PendingQuery.HEADER_LENGTH + length > maxBytes ||
            !runningKeys.add(PendingQuery.key(connectionId, nonce)))
        {
            return;
        }
        waitingBytes += PendingQuery.HEADER_LENGTH + length;
        final PendingQuery query = spare.isEmpty() ? new PendingQuery() : spare.removeLast();
        query.set(connectionId, nonce, text, offset, length);
        query.leastSequence = leastSequence;
        if (leastSequence == AnswerLimits.LATEST)
        {
            latest.add(query);
        }
        else if (leastSequence <= replica.decidedSequence())
        {
            pass(query, leastSequence == 0 ? 0 : replica.decidedThrough());
        }
        else
        {
            ahead.add(query);
        }
    }

    /**
     * Handles the state machine's answer to a query. An early query's answer is withheld until a quorum confirms that
     * this member led when the query arrived. It is dropped if the confirmation fails.
     */
    void onAnswer(
        final long connectionId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final long key = PendingQuery.key(connectionId, nonce);
        final PendingQuery query = early.get(key);
        if (query != null && query.isEarly)
        {
            keep(query, result, buffer, offset, length);
            return;
        }
        // From now on a retry runs the query again.
        runningKeys.remove(key);
        if (query != null)
        {
            early.remove(key);
            free(query);
        }
        if (query == null || !query.isLost)
        {
            sink.onAnswer(connectionId, nonce, result, buffer, offset, length);
        }
    }

    private void keep(
        final PendingQuery query, final long result, final DirectBuffer buffer, final int offset, final int length)
    {
        if (retainedBytes + length > MAX_RETAINED_BYTES)
        {
            // Drop the answer, and run the query again after the confirmation.
            early.remove(query.key());
            query.isEarly = false;
        }
        else
        {
            query.keep(result, buffer, offset, length, mailbox.outbox().isLong(length));
            retainedBytes += length;
        }
    }

    /**
     * Starts a leadership confirmation for the new linearizable queries, and passes them to the state machine at the
     * same time. With a valid read lease, they need not wait for the confirmation. Call this before the replica's
     * iteration.
     */
    int begin()
    {
        final long read = latest.isEmpty() ? Proposal.WINDOW_FULL : replica.reads().start();
        if (read == Proposal.WINDOW_FULL)
        {
            return 0;
        }
        // The lease must be valid at a time after the queries arrived.
        final boolean isCovered = read > 0 && hasLease.getAsBoolean();
        final long slot = replica.reads().slot();
        for (PendingQuery query = latest.poll(); query != null; query = latest.poll())
        {
            if (isCovered)
            {
                pass(query, replica.decidedThrough());
            }
            else if (read > 0)
            {
                query.read = read;
                query.ballot = replica.leaderBallot();
                query.bytes.putLong(0, slot);
                unconfirmed.add(query);
                // The applier must not wait for a slot that may never be decided.
                query.isEarly =
                    slot <= replica.decidedThrough() && ready.isEmpty() && mailbox.inbox().putQuery(query.bytes);
                if (query.isEarly)
                {
                    early.put(query.key(), query);
                    passed++;
                }
            }
            else
            {
                drop(query);
            }
        }
        return 1;
    }

    /**
     * Passes to the applier the queries whose required slot is known. Call this after the replica's iteration.
     *
     * @return the number of queries passed to the applier since the last call.
     */
    int work(final long nowNs)
    {
        if (waitingBytes > 0)
        {
            passKnown(nowNs);
        }
        final int count = passed;
        passed = 0;
        return count;
    }

    boolean isWaiting()
    {
        return waitingBytes > 0;
    }

    private void passKnown(final long nowNs)
    {
        while (!ready.isEmpty() && tryPass(ready.peek()))
        {
            ready.remove();
        }
        while (!unconfirmed.isEmpty() && isSettled(unconfirmed.peek()))
        {
            settle(unconfirmed.remove());
        }
        while (!ahead.isEmpty() && ahead.peek().leastSequence <= replica.decidedSequence())
        {
            pass(ahead.remove(), replica.decidedThrough());
        }
        if (!ahead.isEmpty() && nowNs - sweptNs >= SWEEP_INTERVAL_NS)
        {
            sweptNs = nowNs;
            ahead.removeIf(this::dropIfGone);
        }
    }

    /** Called once it is known whether this member still led when the query arrived. */
    private void settle(final PendingQuery query)
    {
        final boolean isStillLeader = isStillLeader(query);
        if (query.isEarly && !query.isAnswered())
        {
            query.isEarly = false;
            query.isLost = !isStillLeader;
        }
        else if (!isStillLeader)
        {
            drop(query);
        }
        else if (query.isEarly)
        {
            query.send(sink);
            drop(query);
        }
        else
        {
            pass(query, Math.min(query.slot(), replica.decidedThrough()));
        }
    }

    private boolean isSettled(final PendingQuery query)
    {
        return !isStillLeader(query) || replica.reads().isReady(query.read, query.slot());
    }

    private boolean isStillLeader(final PendingQuery query)
    {
        return replica.role() == Role.LEADER && replica.leaderBallot() == query.ballot;
    }

    private boolean dropIfGone(final PendingQuery query)
    {
        final boolean isGone = !isConnected.test(query.connectionId());
        if (isGone)
        {
            drop(query);
        }
        return isGone;
    }

    private void pass(final PendingQuery query, final long slot)
    {
        query.bytes.putLong(0, slot);
        if (!ready.isEmpty() || !tryPass(query))
        {
            ready.add(query);
        }
    }

    private boolean tryPass(final PendingQuery query)
    {
        final boolean isPut = mailbox.inbox().putQuery(query.bytes);
        if (isPut)
        {
            passed++;
            free(query);
        }
        return isPut;
    }

    /** Forgets a query. Its client either has the answer or will retry, here or on another member. */
    private void drop(final PendingQuery query)
    {
        runningKeys.remove(query.key());
        early.remove(query.key());
        free(query);
    }

    private void free(final PendingQuery query)
    {
        waitingBytes -= query.bytes.capacity();
        retainedBytes -= query.forgetAnswer();
        if (query.isSpare() && spare.size() < MAX_SPARE)
        {
            spare.add(query);
        }
    }
}
