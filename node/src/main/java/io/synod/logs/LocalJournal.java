// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.synod.CommandHandler;
import io.synod.annotation.Internal;
import io.synod.member.clients.JournalSubscription;

/**
 * Direct access to the journal of one replica of a named log, for a gateway in the same process. It never refers to a
 * later replica of the log, whose commands may differ after a recovery. No method blocks, or wakes the replica.
 */
@Internal
public interface LocalJournal
{
    /** Returns the journal of a replica, which need not be open yet. */
    static LocalJournal of(final NamedReplica replica, final BooleanSupplier hasNodeFailed)
    {
        return new ReplicaJournal(replica, hasNodeFailed);
    }

    /** Whether the replica participates in its log, and has not stopped. */
    boolean isRunning();

    LocalReplica state();

    /** The last slot that the replica knows to be decided. */
    long decidedSlot();

    /** The last slot that the leader has reported as decided. */
    long leaderSlot();

    /**
     * Subscribes to the commands as they are stored, without the reader of the log's machine kind. Returns empty unless
     * the replica is running. The handler must not block, because the replica cannot close during a poll.
     */
    Optional<JournalSubscription> subscribe(long fromSequence, CommandHandler handler);
}
