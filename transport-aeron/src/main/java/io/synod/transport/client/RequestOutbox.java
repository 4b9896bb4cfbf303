// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

/**
 * Sends the requests of a client to one member. A call returns false if there is no room now: nothing was sent, and the
 * caller tries again later. Requests may get lost if the member fails, but none arrives twice or out of order.
 * {@link RequestInbox} takes them at the member.
 */
public interface RequestOutbox
{
    /**
     * Connects to the member and tells it where to send answers. To be repeated until an answer comes; repeating it has
     * no other effect.
     *
     * @param repliesStreamId  stream of the response channel on which answers are read.
     * @param commandsStreamId stream of the response channel on which commands are read.
     * @param responseChannel  Aeron channel of the client, ASCII, at most {@link RequestInbox#MAX_CHANNEL_LENGTH}.
     */
    boolean sendConnect(int repliesStreamId, int commandsStreamId, String responseChannel);

    /** Ends the connection. */
    boolean sendDisconnect();

    /**
     * Keeps the connection and a session alive.
     *
     * @param sessionId    of the session; 0 if there is none.
     * @param ackedThrough id of the last request up to which the client has all answers.
     */
    boolean sendKeepAlive(long sessionId, long ackedThrough);

    /** Asks for a new session. */
    boolean sendOpenSession(long nonce);

    /**
     * Asks to append a command.
     *
     * @param requestId one above the last one of the session.
     * @param buffer    with the command.
     * @param length    may be 0.
     */
    boolean sendAppend(long sessionId, long requestId, DirectBuffer buffer, int offset, int length);

    /**
     * Asks to append several commands. The member's inbox gets each of them separately.
     *
     * @param requestId of the first command, one above the last one of the session; the others follow without gaps.
     * @param buffer    with the commands, without gaps: for each its length as an int32, and then its bytes.
     * @param offset    of the first length.
     */
    boolean sendAppendBatch(long sessionId, long requestId, DirectBuffer buffer, int offset, int length);

    /** Asks to close a session. */
    boolean sendCloseSession(long sessionId);

    /**
     * Subscribes to all commands from a sequence on. If the subscription exists, it goes on from that sequence.
     *
     * @param subscriptionId chosen by the client, at least 1.
     * @param fromSequence   sequence of the first command, at least 1.
     */
    boolean sendSubscribe(long subscriptionId, long fromSequence);

    /** Ends a subscription. */
    boolean sendUnsubscribe(long subscriptionId);

    /** Asks for the status of the member. */
    boolean sendAskStatus(long nonce);

    /**
     * Wants the member to take a snapshot. To be repeated until it is written: each request is answered at once.
     *
     * @param nonce of the order: the same one each time.
     */
    default boolean sendTakeSnapshot(final long nonce)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * Asks for a backup of the member's log.
     *
     * @param backupId       chosen by the client, at least 1. While it is sent, asking again has no effect.
     * @param leastSlot      the member begins when it knows this slot to be decided.
     * @param bytesPerSecond the greatest rate, at least {@link RequestInbox#MIN_BACKUP_RATE}.
     */
    boolean sendAskBackup(long backupId, long leastSlot, long bytesPerSecond);

    /**
     * Asks to move or remove the position of a named subscription.
     *
     * @param name         1 to 64 printable ASCII characters without blanks.
     * @param nextSequence the next that the subscription needs; 0 removes the name.
     */
    boolean sendSavePosition(long nonce, String name, long nextSequence);

    /**
     * Asks for the position of the next name in ascending order.
     *
     * @param after names up to this one are left out; empty for the first one.
     */
    boolean sendAskPosition(long nonce, String after);

    /**
     * Asks the leader for each answer of the state machine to this session: those that it has given already, and from
     * now on also an empty one where the machine gives none.
     *
     * @param requestId the first one whose answer is missing.
     */
    boolean sendAskAnswers(long sessionId, long requestId);

    /**
     * Asks the state machine of a member.
     *
     * @param leastSequence the state must have this command; 0 for any state, {@link MachineReplies#LATEST}.
     * @param query      with the query.
     */
    boolean sendAskMachine(long nonce, long leastSequence, DirectBuffer query, int offset, int length);

    /**
     * Asks the leader for a change of the members.
     *
     * @param nonce comes back in the answer; the same for each repetition.
     * @param order what is to be done with which member.
     */
    boolean sendChangeMember(long nonce, MemberOrder order);
}
