// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery.copy;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;

/**
 * A surviving member's copy of one log, after the cluster has lost a majority of its members. {@code synod recover}
 * reads and repairs it. Its last commands may never have been decided.
 */
public interface LogCopy
{
    int id();

    String name();

    LogOptions options();

    /** The sequence of the last stored command, not counting those added by {@link #append}; 0 if there is none. */
    long lastSequence();

    /** Whether an operator has removed the later commands on purpose, so that no repair may bring them back. */
    default boolean isShortened()
    {
        return false;
    }

    /** Applies a snapshot and the later commands, except those added by {@link #append}, to a new state machine. */
    void replay(ReplicatedStateMachine machine);

    /**
     * Passes the retained commands, except those added by {@link #append}, to a handler. It needs no snapshot.
     *
     * @return a time that no truncated command is later than, in nanoseconds since 1970; 0 if none is truncated.
     */
    long read(CommandHandler handler);

    /** Adds a command to the copy's end. Each restored replica applies it before the recovered cluster's entries. */
    void append(byte[] command);
}
