// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.InputStream;

import io.synod.ReplicatedStateMachine;

/**
 * Lets a service's class write its own snapshots, for a state that is large or on disk. Synod then does not look at the
 * class's fields. It still stores the timers, presences and events. The methods follow the rules of {@link
 * ReplicatedStateMachine}.
 * <p>
 * Synod restores each snapshot into a second instance and compares the digests, unless two instances might share
 * something, such as files. The class then {@link #needsTrialRestore}.
 */
public interface ManualState
{
    /** Captures the state, as {@link ReplicatedStateMachine#snapshot} does. It must not return null. */
    ReplicatedStateMachine.Snapshot snapshot();

    /**
     * Replaces the state, as {@link ReplicatedStateMachine#restore} does. {@link ServiceContext#version} is that of the
     * snapshot.
     */
    void restore(InputStream in) throws IOException;

    /**
     * Replaces the state with the fields of a previous version that had no {@code ManualState}; see {@link
     * Service#replacing}. It is called at the activation, and again whenever a member replays that.
     *
     * @param previous the instance of the previous version's class.
     */
    default void adopt(final Migration.Old previous) throws IOException
    {
        throw new UnsupportedOperationException(getClass().getName() + " must implement adopt");
    }

    /**
     * As {@link ReplicatedStateMachine#needsTrialRestore}, for the snapshots that the service cannot verify itself.
     *
     * @return true by default: without {@code stateMachineFactory}, the member then retains its entire log.
     */
    default boolean needsTrialRestore()
    {
        return true;
    }

    /** Returns an incremental checksum of the state. Without one, members compare only results, events and timers. */
    default long digest()
    {
        return 0;
    }
}
