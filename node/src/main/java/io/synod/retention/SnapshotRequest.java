// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.List;

import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/**
 * A client's request for a snapshot. The client polls by repeating it, and gets an immediate answer each time, so only
 * the last request has to be remembered.
 */
final class SnapshotRequest
{
    private final SnapshotTaker taker;
    private final SnapshotStore store;
    private long connectionId;
    private long nonce;
    private SnapshotAnswer answer;

    SnapshotRequest(final SnapshotTaker taker, final SnapshotStore store)
    {
        this.taker = taker;
        this.store = store;
    }

    /** Starts a snapshot, unless this repeats the last request. */
    SnapshotAnswer take(final long newConnectionId, final long newNonce)
    {
        if (answer != null && newConnectionId == connectionId && newNonce == nonce)
        {
            return answer;
        }
        final SnapshotAnswer first = SnapshotAnswer.without(taker.order());
        if (first.outcome() == SnapshotOutcome.UNDER_WAY)
        {
            connectionId = newConnectionId;
            nonce = newNonce;
            answer = first;
        }
        return first;
    }

    /**
     * Records the outcome once the requested snapshot has ended. Call this after each {@link SnapshotTaker#work},
     * because the next call of that method may start another snapshot.
     */
    void work()
    {
        if (answer == null || answer.outcome() != SnapshotOutcome.UNDER_WAY ||
            taker.outcome() == SnapshotOutcome.UNDER_WAY)
        {
            return;
        }
        final List<SnapshotInfo> snapshots = store.list();
        answer = taker.outcome() != SnapshotOutcome.WRITTEN || snapshots.isEmpty() ?
            SnapshotAnswer.without(taker.outcome()) : written(snapshots.get(0));
    }

    private static SnapshotAnswer written(final SnapshotInfo info)
    {
        return new SnapshotAnswer(
            SnapshotOutcome.WRITTEN, info.head().slot(), info.head().nextSequence() - 1, info.length());
    }
}
