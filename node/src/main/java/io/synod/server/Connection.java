// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.function.LongPredicate;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.replica.Replica;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.SessionEnd;
import io.synod.transport.client.VersionDetails;

/** The state of one client connection, with the responses that are due to it. */
final class Connection
{
    final long connectionId;
    /** Identifies the client process, whose connections share a response channel and stream. */
    final String client;
    final ReplyOutbox answers;
    final WaitingAnswers results;
    final DroppedCommands dropped = new DroppedCommands();
    final int refusal;
    /** The client's schema version. */
    final int version;
    long heardNs;
    /** When the channel to the client was opened. */
    long openedNs;

    /** Whether it is in {@link ConnectionTable}'s list of connections with answers due. */
    boolean isBusy;
    boolean isStateDue = true;

    /** The membership that was last sent to the client. */
    ClusterMembers reportedMembers;

    long sessionId;
    /**
     * The ballot at which {@link #takenThrough} (the last request id proposed) and {@link #ackedThrough} (the last one
     * acknowledged) were recorded. They are valid only at this ballot.
     */
    long takenBallot;
    long takenThrough;
    long ackedThrough;
    /** Set by {@link ConnectionTable}, and valid only for this session. */
    AckMode ackMode = AckMode.DIRECT;
    /** Whether the client has sent requests in a wide window. */
    boolean isWide;
    boolean isExpectedDue;
    boolean isClosedDue;
    /** Once the session has ended: the last request whose outcome the client has; -1 until it has reported that. */
    long confirmedThrough = -1;
    boolean isCloseWanted;
    /** Why the session is closed, as in {@link SessionEnd}. */
    int closeReason = SessionEnd.CLOSED;

    private final PendingProposal[] proposals = new PendingProposal[PendingProposal.Kind.values().length];

    Connection(
        final long connectionId,
        final String client,
        final ReplyOutbox answers,
        final int refusal,
        final int version)
    {
        this.version = version;
        this.connectionId = connectionId;
        this.client = client;
        this.answers = answers;
        results = new WaitingAnswers(answers);
        this.refusal = refusal;
    }

    /**
     * Sends the member's status, preceded by the parts that need separate messages. If back pressure stops a part, the
     * client must ask again: it would take the missing part for an absent alarm or a disabled feature.
     */
    void sendStatus(final long nonce, final MemberStatus status)
    {
        if (sendMembers(nonce, status) && sendParts(nonce, status))
        {
            answers.sendStatus(nonce, status);
        }
    }

    private boolean sendMembers(final long nonce, final MemberStatus status)
    {
        if (status.members.isEmpty() || status.members.length() > MemberStatus.MAX_LIST_LENGTH)
        {
            return true;
        }
        final boolean isSent = status.voters == MemberSet.EMPTY || answers.sendClusterMembers(
            new ClusterMembers(status.epoch, status.voters, status.learners(), status.members));
        return isSent && answers.sendMemberList(nonce, status.members);
    }

    private boolean sendParts(final long nonce, final MemberStatus status)
    {
        return (status.log == null || answers.sendLogStatus(nonce, status.log)) &&
            (status.keys == null || answers.sendKeyStatus(nonce, status.keys)) &&
            (status.namedLogs == null || answers.sendNamedLogsStatus(nonce, status.namedLogs) &&
            answers.sendPlacementStatus(nonce, status.placement)) &&
            status.versions.stream().allMatch(version -> answers.sendVersionStatus(
                nonce, version, status.versionDetails().getOrDefault(version, VersionDetails.NONE))) &&
            status.links.stream().allMatch(link -> answers.sendLinkStatus(nonce, link)) &&
            status.alarms.stream().allMatch(alarm -> answers.sendAlarm(nonce, alarm));
    }

    /**
     * Adds a request that needs a log entry. A retry continues the earlier request.
     *
     * @param isValid whether the earlier request's result may be sent again.
     */
    void request(final PendingProposal request, final LongPredicate isValid)
    {
        final int kind = request.kind.ordinal();
        if (proposals[kind] != null && proposals[kind].nonce == request.nonce)
        {
            proposals[kind].repeat(isValid);
        }
        else
        {
            proposals[kind] = request;
        }
    }

    /** Proposes what the client has requested, and replies when it is decided. */
    int workProposals(final Replica replica)
    {
        int workCount = 0;
        for (final PendingProposal proposal : proposals)
        {
            workCount += isDue(proposal) ? proposal.work(replica) : 0;
        }
        return workCount;
    }

    private boolean isProposalDue()
    {
        for (final PendingProposal proposal : proposals)
        {
            if (isDue(proposal))
            {
                return true;
            }
        }
        return false;
    }

    private static boolean isDue(final PendingProposal proposal)
    {
        return proposal != null && !proposal.hasReplied();
    }

    /** Switches to another session, and discards the state of the previous one. */
    void use(final long newSessionId)
    {
        if (newSessionId != sessionId)
        {
            sessionId = newSessionId;
            takenBallot = Ballot.NONE;
            takenThrough = 0;
            ackedThrough = 0;
            dropped.clear();
            isExpectedDue = false;
            isClosedDue = false;
            confirmedThrough = -1;
            isCloseWanted = false;
            closeReason = SessionEnd.CLOSED;
        }
    }

    /**
     * Records the ballot at which a request arrives. At a new ballot, all requests before this one count as
     * acknowledged. Another leader may have acknowledged them, so this member must not wait for the client to resend
     * them. The same holds for a request beyond the window while none is open: either the connection began with a stale
     * request, or the session table will find a gap.
     */
    void lead(final long ballot, final long requestId, final int window)
    {
        if (ballot != takenBallot)
        {
            takenBallot = ballot;
            takenThrough = 0;
            ackedThrough = requestId - 1;
            dropped.clear();
        }
        else if (!isAckDue() && requestId > ackedThrough + window)
        {
            ackedThrough = requestId - 1;
        }
    }

    boolean isAckDue()
    {
        return takenThrough > ackedThrough;
    }

    boolean isAnythingDue()
    {
        return isStateDue || isAckDue() || !results.isEmpty() || isExpectedDue || isClosedDue || isCloseWanted ||
            isProposalDue() || dropped.isPending();
    }
}
