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

    /** The last command that the survivor had, without those of {@link #append}; 0 if there is none. */
    long lastSequence();

    /** Passes a snapshot and the commands after it to a new state machine, without those of {@link #append}. */
    void replay(ReplicatedStateMachine machine);

    /** Adds a command to the end of the copy. Every restored replica applies it before the cluster's first entry. */
    void append(byte[] command);
}
