// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import io.synod.ReplicatedStateMachine;
import io.synod.annotation.Internal;

/**
 * A state machine that exchanges messages with the state machines of other named logs. It sends them through the
 * {@link MessageOutbox} that {@link Messaging} passes to its factory.
 */
public interface MessagingMachine extends ReplicatedStateMachine
{
    /**
     * Applies a message from another log. Each message is applied exactly once, and the messages of one sender are
     * applied in the order in which they were sent. Like {@link #onCommand}, this method runs on every replica at the
     * same point of the log, must be deterministic, and must not throw.
     *
     * @param sender  the name of the sending log. Only members can deliver messages, so clients cannot forge it.
     * @param message the bytes that the sender passed to its outbox. The state machine may keep the array.
     * @param timeNs  this log's replicated time in nanoseconds since the Unix epoch.
     */
    void onMessage(String sender, byte[] message, long timeNs);

    /**
     * Like {@link #isShort}: returns whether {@link #onMessage} applies this message quickly.
     *
     * @param message the bytes that the sender passed to its outbox.
     * @return false by default.
     */
    default boolean isShortMessage(final byte[] message)
    {
        return false;
    }

    /**
     * Called before each command of the log, including one that delivers messages.
     *
     * @param sequence the command's position in the log.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default void onSequence(final long sequence)
    {
        // Few state machines need the sequence of a message.
    }
}
