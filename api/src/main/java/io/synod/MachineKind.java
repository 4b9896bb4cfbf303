// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.annotation.Internal;

/**
 * A factory for one type of state machine. A named log selects its kind by name, with {@link LogOptions#withMachine}.
 * Every member needs the same kinds. Register a kind with {@code NodeBuilder.machineKind}, or as a {@link
 * java.util.ServiceLoader} provider.
 */
public interface MachineKind
{
    /** Returns the name by which logs refer to this kind, such as {@code store}. */
    String name();

    /**
     * Creates an empty state machine each time this member opens a replica of a log. This method must not wait for any
     * log. If it throws, that replica stays closed and the member's other logs keep running.
     * <p>
     * If the kind {@link #allowsTrial}, a member calls this method twice for each replica: first for a spare instance,
     * and then for the real one.
     *
     * @param context describes the log and this member.
     * @return a new instance; may be null for a spare instance.
     */
    ReplicatedStateMachine create(MachineContext context);

    /**
     * Returns whether members may create a {@linkplain MachineContext#isTrial spare instance}, to prove that snapshots
     * can be restored before the log is truncated. Return true if instances share no state, files or ports. Otherwise,
     * a log whose state machine {@link ReplicatedStateMachine#needsTrialRestore} is never truncated.
     */
    default boolean allowsTrial()
    {
        return false;
    }

    /**
     * Wraps the handler of a subscription to a log of this kind. Override it if the log stores commands in a different
     * form from the one in which they were sent. This method is used only if the kind is a {@link
     * java.util.ServiceLoader} provider, not if it is only registered with {@code NodeBuilder.machineKind}. The result
     * of {@link Subscription#poll} also counts commands that the wrapper does not pass on.
     *
     * @param log     the log that is subscribed to.
     * @param handler the application's handler.
     */
    default CommandHandler reader(final OrderedLog log, final CommandHandler handler)
    {
        return handler;
    }

    /**
     * Returns whether a log without retention options keeps all its commands. Otherwise, snapshots truncate it.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default boolean keepsCommands()
    {
        return false;
    }

    /**
     * Returns whether the state needs at least as much heap as its snapshot is long, so that a restore can fail early.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default boolean holdsStateInHeap()
    {
        return false;
    }
}
