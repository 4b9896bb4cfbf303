// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

/**
 * Sends the answers of a member to one client. A call returns false if there is no room now: nothing was sent.
 * {@link ReplyInbox} takes them at the client.
 */
public interface ReplyOutbox
{
    /**
     * Sends the present leader and the limits of the cluster.
     *
     * @param state copied before the call returns.
     */
    boolean sendMemberState(MemberState state);

    /**
     * Answers a request to open a session.
     *
     * @param result the session id, or a negative code of {@code Proposal}.
     */
    boolean sendSessionOpened(long nonce, long result);

    /**
     * Acknowledges decided requests.
     *
     * @param runs copied before the call returns; not empty.
     */
    boolean sendAcks(AckRuns runs);

    /**
     * Refuses a request that is out of order, and tells which one is expected.
     *
     * @param requestId the next one that would be accepted.
     */
    boolean sendExpected(long sessionId, long requestId);

    /**
     * Tells that a session is not open.
     *
     * @param reason one of {@link SessionEnd}.
     */
    boolean sendSessionClosed(long sessionId, int reason);

    /**
     * Sends the result of a command from the state machine.
     *
     * @param buffer with the result; copied before the call returns.
     * @param length may be 0.
     */
    boolean sendResult(
        long sessionId, long requestId, long sequence, DirectBuffer buffer, int offset, int length);

    /**
     * Sends the addresses of all members, as this member is configured. Its status follows.
     *
     * @param members the option {@code members}; at most {@link MemberStatus#MAX_LIST_LENGTH} characters of ASCII.
     */
    default boolean sendMemberList(final long nonce, final String members)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * Sends something that is wrong with this member. Its status follows.
     *
     * @param alarm whose cause is as {@link Alarm#causeOf} makes it.
     */
    default boolean sendAlarm(final long nonce, final Alarm alarm)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /** Sends what this member keeps of the log. Its status follows. */
    default boolean sendLogStatus(final long nonce, final LogStatus status)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * Sends what the state machine answers to a query.
     *
     * @param result the last command that the state has; or a code of {@link MachineReplies}.
     * @param buffer with the answer.
     */
    default boolean sendMachineAnswer(
        final long nonce, final long result, final DirectBuffer buffer, final int offset, final int length)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * The longest answer of a state machine that is sent whole. Longer ones are sent in parts of at least this length.
     *
     * @return bytes.
     */
    default int maxWholeReply()
    {
        return MachineReplies.MAX_PART_LENGTH;
    }

    /**
     * Sends a part of a long answer of the state machine. Only to clients that speak version
     * {@link MachineReplies#PARTS_SINCE_VERSION}.
     *
     * @param part copied before the call returns.
     */
    default boolean sendAnswerPart(final AnswerPart part)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * Tells that answers of the state machine are no longer kept. Only to clients as above.
     *
     * @param throughRequest the last request whose answer is lost, if the client lacks it.
     */
    default boolean sendAnswersLost(final long sessionId, final long throughRequest)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /** Sends how far a snapshot is that a client wants. */
    default boolean sendSnapshotTaken(final long nonce, final SnapshotAnswer answer)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * Tells where a named subscription goes on.
     *
     * @param position copied before the call returns.
     * @param result   0, or why it was not saved: a code of {@code Proposal}.
     */
    boolean sendSavedPosition(long nonce, SavedPosition position, long result);

    /**
     * Sends the status of this member.
     *
     * @param status copied before the call returns.
     */
    boolean sendStatus(long nonce, MemberStatus status);

    /**
     * Answers the wish for a change of the members.
     *
     * @param result slot of the change, which is decided; or a code of {@code Proposal}.
     */
    default boolean sendMemberChanged(final long nonce, final long result)
    {
        // Only implementations that send over a network need this.
        return true;
    }

    /**
     * Tells who the members are, if that has changed since the cluster was formed.
     *
     * @param members as this member knows them; at most {@link MemberStatus#MAX_LIST_LENGTH} characters of addresses.
     */
    default boolean sendClusterMembers(final ClusterMembers members)
    {
        // Only implementations that send over a network need this.
        return true;
    }
}
