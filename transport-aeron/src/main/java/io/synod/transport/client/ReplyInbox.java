// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.session.ProducerState;

/**
 * Receives members' responses on the client. Each method matches one of {@link ReplyOutbox}, such as {@code onAcks} and
 * {@link ReplyOutbox#sendAcks}, and has the same arguments plus the member's id. The default methods ignore the
 * response, so a client overrides only the methods for the responses that it expects.
 */
@Internal
public interface ReplyInbox
{
    void onMemberState(int memberId, MemberState state);

    /** Takes the place of each response of a member whose version is below {@link ClientVersions#OLDEST}. */
    default void onOutdatedMember(final int memberId)
    {
    }

    /** Returns the receiver of the responses to administrative requests. */
    default AdminReplyInbox admin()
    {
        return AdminReplyInbox.NONE;
    }

    default void onSessionOpened(final int memberId, final long nonce, final long result)
    {
    }

    default void onProducerOpened(
        final int memberId, final long nonce, final long result, final long epoch, final ProducerState state)
    {
    }

    default void onAcks(final int memberId, final AckRuns runs)
    {
    }

    default void onExpected(final int memberId, final long sessionId, final long requestId)
    {
    }

    default void onSessionClosed(final int memberId, final long sessionId, final int reason)
    {
    }

    default void onSessionExpired(final int memberId, final long sessionId, final long lastRequestId)
    {
    }

    default void onResult(
        final int memberId,
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
    }

    default void onMachineAnswer(
        final int memberId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
    }

    /** Called with the parts of a long result, in order. Some parts may be missing. */
    default void onAnswerPart(final int memberId, final AnswerPart part)
    {
    }

    default void onAnswersLost(final int memberId, final long sessionId, final long throughRequest)
    {
    }

    default void onNoMachine(final int memberId, final long sessionId)
    {
    }

    /** Called before {@link #onMemberState} if the member's state machine is stuck. */
    default void onMachineStuck(final int memberId, final MachineMethod method)
    {
    }

    default void onClusterMembers(final int memberId, final ClusterMembers members)
    {
    }

    default void onCommandSkipped(final int memberId, final long sessionId, final long requestId)
    {
    }
}
