// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

import io.synod.transactions.protocol.Progress;

/**
 * Keeps a trace ({@link Progress.Trace}) of each recent cross-partition transaction that has committed in this
 * partition. A snapshot read needs the traces only during the few round trips that it takes to open. The traces are not
 * part of the replicated state, and only queries use them.
 */
final class CommitTrail
{
    /** The maximum encoded length of all traces. They need about twice as much heap. */
    private static final int MAX_LENGTH = 512 << 10;
    /** The maximum length of the traces in one reply, which leaves space for the reply's other fields. */
    private static final int MAX_REPLY_LENGTH = 1_000_000;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Deque<Progress.Trace> commits = new ArrayDeque<>();
    private int length;
    private long position;
    /**
     * The trail contains all commits after this position. The value is {@link #UNKNOWN} from the start of the state
     * machine, or from the loading of its state from a snapshot, until the next command.
     */
    private long completeAfter = UNKNOWN;

    void onSequence(final long sequence)
    {
        position = Progress.positionAfter(sequence - 1);
        completeAfter = completeAfter == UNKNOWN ? position : completeAfter;
    }

    void onPrepared(final Prepared txn, final long revision)
    {
        txn.preparedAt = ++position;
        txn.revisionBefore = revision;
    }

    /** Records a commit. {@code revision} is 0 if the transaction changed nothing here. */
    void onCommitted(final Prepared txn, final long revision)
    {
        final Progress.Trace trace = traceOf(txn, ++position, revision);
        commits.add(trace);
        length += trace.length();
        while (length > MAX_LENGTH)
        {
            completeAfter = commits.element().committedAt();
            length -= commits.remove().length();
        }
    }

    private static Progress.Trace traceOf(final Prepared txn, final long committedAt, final long revision)
    {
        return new Progress.Trace(txn.id, txn.coordinator, List.copyOf(txn.participants), txn.preparedAt,
            txn.revisionBefore, committedAt, revision);
    }

    /** Returns the commits after a sequence, and the prepared transactions; null if the list would be incomplete. */
    List<Progress.Trace> since(final long sequence, final long lastSequence, final LockTable locks)
    {
        final long after = Progress.positionAfter(sequence);
        if (sequence != lastSequence && after < completeAfter)
        {
            return null;
        }
        final List<Progress.Trace> traces = new ArrayList<>();
        for (final Iterator<Progress.Trace> newest = commits.descendingIterator(); newest.hasNext(); )
        {
            final Progress.Trace trace = newest.next();
            if (trace.committedAt() <= after)
            {
                break;
            }
            traces.add(trace);
        }
        locks.all().forEach(txn -> traces.add(traceOf(txn, 0, 0)));
        return traces.stream().mapToLong(Progress.Trace::length).sum() <= MAX_REPLY_LENGTH ? traces : null;
    }

    long heapBytes()
    {
        return 2L * length;
    }

    /** Called when a snapshot has replaced the state. */
    void clear()
    {
        commits.clear();
        length = 0;
        completeAfter = UNKNOWN;
    }
}
