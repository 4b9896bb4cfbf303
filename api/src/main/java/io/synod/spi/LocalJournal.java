// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.util.Optional;

import io.synod.CommandHandler;

/**
 * Direct access to the journal of one replica of a named log, for a gateway in the same process. It never refers to a
 * later replica of the log, whose commands may differ after a recovery. No method blocks, or wakes the replica.
 */
public interface LocalJournal
{
    /** Whether the replica participates in its log, and has not stopped. */
    boolean isRunning();

    LocalReplica state();

    /** The last slot that the replica knows to be decided. */
    long decidedSlot();

    /** The last slot that the leader has reported as decided. */
    long leaderSlot();

    /** What the replica's state machine {@linkplain ReplicaHost#share shares}, if that has this type. */
    default <T> Optional<T> shared(final Class<T> type)
    {
        return Optional.empty();
    }

    /**
     * Subscribes to the commands as they are stored, without the reader of the log's machine kind. Returns empty unless
     * the replica is running. The handler must not block, because the replica cannot close during a poll.
     */
    Optional<JournalSubscription> subscribe(long fromSequence, CommandHandler handler);
}
