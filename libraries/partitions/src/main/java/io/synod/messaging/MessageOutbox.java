// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import io.synod.NamedLogs;
import io.synod.support.Names;

/**
 * Stores the messages of a {@link MessagingMachine} until their targets have them. The outbox is replicated state, and
 * Synod includes it in snapshots. Send only while the state machine applies a command, a message or a timer.
 * <p>
 * The state machine must keep the outbox bounded: start new work with {@link #offer}, or after checking {@link
 * #hasRoom}, and reject that work if the outbox is full. Use {@link #send} for messages that finish work, such as
 * replies, which must not be lost.
 * <p>
 * A target must be a named log whose state machine is run by {@link Messaging}. Messages to a log that does not exist,
 * has no quorum or has another state machine wait in the outbox, and the sender's leader raises an alarm. If a target
 * has received messages and is then dropped, the messages still waiting for it are discarded after five minutes, with
 * an alarm and a warning in the leader's log.
 * <p>
 * Undelivered messages count in the node's heap budget. They reduce the heap that is offered to the state machine's
 * {@link io.synod.StateLimit}, so a state machine with many targets should have such a limit.
 */
public interface MessageOutbox
{
    /** The maximum length of a message in bytes: 512 KiB. */
    int MAX_MESSAGE_LENGTH = 512 << 10;

    /** The total size of undelivered messages to one target at which {@link #hasRoom} becomes false: 1 MiB. */
    int CAPACITY = 1 << 20;

    /**
     * Returns whether the undelivered messages to a target take less than {@link #CAPACITY}.
     *
     * @param target the name of a log.
     */
    boolean hasRoom(String target);

    /**
     * Sends a message, even if the outbox is full.
     *
     * @param target  the name of a log, which may be the sender's own.
     * @param message up to {@link #MAX_MESSAGE_LENGTH} bytes, which are copied.
     * @throws IllegalArgumentException if the message is too long, or the target is not {@linkplain #isName a name}.
     * @throws IllegalStateException    if no command, message or timer is being applied.
     */
    void send(String target, byte[] message);

    /**
     * Like {@link #send}, unless the outbox is full for the target.
     *
     * @param target  the name of a log.
     * @param message up to {@link #MAX_MESSAGE_LENGTH} bytes, which are copied.
     * @return false if nothing was sent.
     */
    default boolean offer(final String target, final byte[] message)
    {
        final boolean hasRoom = hasRoom(target);
        if (hasRoom)
        {
            send(target, message);
        }
        return hasRoom;
    }

    /**
     * Returns whether a {@link ConsistentCut} is being taken, which delays delivery for some milliseconds. If the state
     * machine rejects new work meanwhile, the cut also respects the real-time order of its clients' commands.
     */
    boolean isPaused();

    /**
     * Returns whether a text is a valid name for a log. Use it to check a target that comes from a command: {@link
     * #send} throws for an invalid name, and an exception stops the state machine.
     *
     * @param target any text.
     */
    static boolean isName(final String target)
    {
        return Names.isPath(target, NamedLogs.MAX_NAME_LENGTH);
    }
}
