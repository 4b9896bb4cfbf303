// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.function.LongConsumer;

import io.synod.annotation.Internal;
import io.synod.support.ServiceBuild;
import io.synod.support.ServiceState;

/**
 * Lets a {@link ReplicatedStateMachine} change its behavior in a rolling upgrade. Implement both interfaces.
 * <p>
 * The log has an <i>active version</i>, which starts at 0. Once all members run code with the same higher
 * {@link #version}, one log entry activates that version on all of them. Until then, the new code must behave exactly
 * like the old code, and can be rolled back. A member whose code is older than the active version stops with a {@link
 * StateMachineFault}. A state machine that does not implement this interface has version 0.
 * <p>
 * In a new log whose members all have the same version, it is activated before the first command.
 */
public interface Versioned
{
    /** The highest possible version: 65,535. */
    int MAX_VERSION = 0xffff;

    /** Returns the newest version that this code supports, from 0 to {@link #MAX_VERSION}. It must be constant. */
    int version();

    /**
     * Sets the active version. Keep it in a field, and behave as that version did in every later call, including
     * {@code snapshot}, {@code restore} and {@code digest}. This method is called before each {@link #onUpgrade}, and
     * with the snapshot's version before each restore. Until the first call, the active version is 0.
     * <p>
     * A replay activates each version at its original position in the log.
     *
     * @param version the active version; at most {@link #version}.
     */
    void onVersion(int version);

    /**
     * Migrates the state to a version that has just become active, between the same two commands on every member. If
     * an upgrade skips versions, this method is called for each of them in turn. It may schedule timers, and must not
     * throw.
     *
     * @param version the new version, at least 1.
     */
    default void onUpgrade(final int version)
    {
        // Versions that need no migration need not implement this.
    }

    /**
     * Describes what {@link #version} supports. The log stores the description with the activation, which requires
     * equal descriptions on all members.
     */
    @Internal
    default byte[] schema()
    {
        return new byte[0];
    }

    /**
     * Called once for each activation, before its calls of {@link #onVersion} and {@link #onUpgrade}, with the {@link
     * #schema} of the code that has activated it. It is not called for a restore. If it throws, the member stops.
     *
     * @param timeNs the replicated time of the activation.
     */
    @Internal
    default void onActivation(final int version, final byte[] schema, final long timeNs)
    {
        // Only services have a schema.
    }

    /** Returns the same object on every call if this is a service, and otherwise null. */
    @Internal
    default ServiceState serviceState()
    {
        return null;
    }

    /**
     * Returns null unless this is a service.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default ServiceBuild serviceBuild()
    {
        return null;
    }

    /**
     * Returns the versions of a state machine for the one that wraps it; null if {@code inner} is null.
     *
     * @param before runs before each activation, and gets its replicated time.
     * @param after  runs after each activation.
     */
    @Internal
    static Versioned wrap(final Versioned inner, final LongConsumer before, final Runnable after)
    {
        return inner == null ? null : new WrappedVersions(inner, before, after);
    }
}
