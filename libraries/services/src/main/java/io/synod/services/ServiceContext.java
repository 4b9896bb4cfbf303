// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.time.Instant;
import java.util.Optional;
import java.util.Random;

import io.synod.Caller;
import io.synod.SynodException;

/**
 * Gives a service replicated time, randomness, timers and events. The service's constructor receives it, and may keep
 * it in a field. Use it only in commands, queries and {@link ServiceCallbacks}. Methods that change something throw
 * {@link SynodException} in a query.
 */
public interface ServiceContext
{
    /** Returns replicated time. It never decreases, and does not advance during a call. */
    Instant now();

    /**
     * Returns the current command's position in the log. Outside a command, it returns the position of the service's
     * last command, so use {@link #newId} for ids.
     */
    long sequence();

    /**
     * Returns a number that is greater than all earlier ids of this service, also in a callback and after a restore
     * from a backup. Ids are not consecutive, and can be guessed.
     */
    default long newId()
    {
        throw new UnsupportedOperationException(getClass().getName() + " must implement newId");
    }

    /**
     * Returns the client that sent the current call, as a member has verified it. It is empty if the client has the
     * cluster's own key file, or if the cluster admits clients without credentials and this is one.
     *
     * @throws SynodException outside a method that has {@link ChecksCaller} in the active version.
     */
    default Optional<Caller> caller()
    {
        throw new UnsupportedOperationException(getClass().getName() + " must implement caller");
    }

    /** Returns the active version. It is lower than {@link Service#withVersion} until all members are upgraded. */
    int version();

    /**
     * Returns a generator that gives the same numbers on every member. It is valid during the current call. Anyone who
     * can read the log can predict its numbers, so do not use it for secrets.
     */
    Random random();

    /**
     * Sends an event to the listeners of a key.
     *
     * @param key   1 to 1,000 bytes in UTF-8, such as the name of a user.
     * @param event of a type in {@link Emits}; at most 256 KiB as JSON.
     */
    void emit(String key, Object event);

    /** Like {@link #emit}, but sends the event to all listeners, whatever their keys. */
    void broadcast(Object event);

    /**
     * Schedules a call of {@link ServiceCallbacks#onTimer}. It replaces a timer with the same name.
     *
     * @param name    identifies the timer, for {@link #cancel}.
     * @param payload is copied now, and passed to the callback.
     */
    void schedule(String name, Instant deadline, Object payload);

    /** Cancels a timer. Does nothing if there is no timer with this name. */
    void cancel(String name);

    /** Returns whether a client holds a {@link Presence} with this name. */
    boolean isPresent(String name);
}
