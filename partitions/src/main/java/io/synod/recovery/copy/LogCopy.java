// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery.copy;

import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;

/** A survivor's copy of one log. Its last commands may never have been decided. */
public interface LogCopy
{
    int id();

    String name();

    LogOptions options();

    /**
     * The sequence of the survivor's last command, not counting commands added by {@link #append}; 0 if there is none.
     */
    long lastSequence();

    /**
     * Applies a snapshot and the commands after it to a new state machine. Commands added by {@link #append} are left
     * out.
     */
    void replay(ReplicatedStateMachine machine);

    /** Adds a command to the end of the copy. Every restored replica applies it before the cluster's first entry. */
    void append(byte[] command);
}
