// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import io.synod.ReplicatedStateMachine;

/**
 * What happens to a service besides its commands. The service's class may implement this interface. Every member makes
 * each call between the same two commands, and a callback may do all that a command may.
 *
 * @param <T> the type of the timers' payloads: for example an id, a record, or a sealed interface of records. Use
 *            {@link Void} if the service has no timers.
 */
public interface ServiceCallbacks<T>
{
    /** Called when a timer from {@link ServiceContext#schedule} is due. An exception is logged, and ends the timer. */
    default void onTimer(final T payload)
    {
        throw new UnsupportedOperationException(getClass().getName() + " has a timer, and must implement onTimer");
    }

    /** Called when the last {@link Presence} with this name has ended. An exception is logged. */
    default void onPresenceEnded(final String name)
    {
        // Most services have no presences.
    }

    /**
     * Called once for each version that becomes active, starting with version 1 in a new log. Fields that the version
     * adds have their initial values. Members first call it on a copy of the state, and do not activate the version
     * while that fails, so it must have no side effects outside the service. Otherwise, an exception stops the member.
     */
    default void onUpgrade(final int version)
    {
        // Most versions need no migration.
    }

    /**
     * Called when an instance has got its fields: from its constructor at startup, from a snapshot, or at an activation
     * before {@link #onUpgrade}. Rebuild transient fields here, such as an index. Unlike the other callbacks, it runs
     * at different times on each member, and also on the copy that verifies a snapshot. So it must change nothing else.
     */
    default void onLoaded()
    {
        // Most services have no transient fields.
    }

    /** Called after a restore from a backup, like {@link ReplicatedStateMachine#onRestored}. It must not throw. */
    default void onRestored()
    {
        // Most services issue no numbers that must never repeat.
    }
}
