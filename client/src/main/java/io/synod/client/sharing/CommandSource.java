// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import io.synod.CommandHandler;
import io.synod.handle.WaitingSubscription;

/**
 * A subscription that reads a log from its members. One thread at a time polls it, or waits for it. Any thread may call
 * the methods that this class adds, except {@link #pause}.
 */
public abstract class CommandSource extends WaitingSubscription
{
    /** Opens sources of one log. */
    @FunctionalInterface
    public interface Opener
    {
        /** The source fails unless the members belong to the cluster with this formation id; 0 accepts any cluster. */
        CommandSource open(long fromSequence, long formation, CommandHandler handler);
    }

    /** The formation id of the cluster whose commands this source delivers; 0 while that is unknown. */
    public abstract long formation();

    /** Whether the next command is known to be unavailable, so that a poll would throw. */
    public abstract boolean hasEnded();

    /** Whether the first command is known not to be truncated. */
    public boolean isAccepted()
    {
        return true;
    }

    /** Throws if the log no longer exists. */
    public abstract void refuseIfFailed();

    /** Ends the current poll after the current command. Only the handler may call this. */
    public abstract void pause();

    /** Sets an action that runs whenever a poll may have something new to report. It must neither block nor throw. */
    public abstract void onArrival(Runnable action);
}
