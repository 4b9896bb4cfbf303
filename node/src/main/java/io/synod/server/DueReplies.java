// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.Objects;

import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.session.ExpiredSessions.Outcomes;
import io.synod.session.SessionTable;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SessionEnd;
import io.synod.transport.upgrade.PreviousClientSchema;

/** Sends a client's due responses, all derived from the decided log. Under back pressure they are sent later. */
final class DueReplies
{
    private final Replica replica;
    private final DeskConfig config;
    private final MemberServices services;
    private final MemberState state = new MemberState();
    private final AckRuns runs = new AckRuns();
    private long reportedBallot;
    private ClusterMembers reportedMembers;
    private boolean wasLeader;
    private long omittedAcks;
    /** Whether {@link #runs} ends early, before or after a rejection. */
    private boolean endsAtRejection;
    private MachineMethod reportedStuck = MachineMethod.NONE;

    DueReplies(final Replica replica, final DeskConfig config, final MemberServices services)
    {
        this.replica = replica;
        this.config = config;
        this.services = services;
    }

    int work(final Connection connection, final boolean isJournalFull, final long nowNs)
    {
        int workCount = 0;
        if (connection.isStateDue && sendState(connection, isJournalFull))
        {
            connection.isStateDue = false;
            workCount++;
        }
        workCount += connection.workProposals(replica);
        if (connection.isAckDue() && connection.results.allowsAcksAfterLongAnswer())
        {
            // Send acknowledgements ahead of a queued answer that has many parts, because the parts would fill the
            // client's stream.
            workCount += sendAcks(connection);
        }
        if (!connection.results.isEmpty())
        {
            workCount += connection.results.send();
        }
        // Withhold acknowledgements while results are queued. Otherwise the client would send more requests, whose
        // results would fill its queue.
        if (connection.isAckDue() && connection.results.isEmpty())
        {
            workCount += sendAcks(connection);
        }
        if (connection.isCloseWanted)
        {
            workCount += workClose(connection);
        }
        if (connection.isExpectedDue && sendExpected(connection))
        {
            connection.isExpectedDue = false;
            workCount++;
        }
        if (connection.dropped.isPending())
        {
            workCount += connection.dropped.askIfDue(connection, replica.decidedThrough(), nowNs);
        }
        if (connection.isClosedDue)
        {
            workCount += sendClosed(connection);
        }
        return workCount;
    }

    /**
     * Whether a session is closed permanently: its first entry is decided, but it is not in the session table. Until
     * that entry is decided, a missing session may still open.
     *
     * @param sessionId the slot of its first entry.
     * @return false if it is open, or this member does not know yet.
     */
    boolean isClosed(final long sessionId)
    {
        return sessionId <= replica.decidedThrough() && !replica.sessions().isOpen(sessionId);
    }

    long omittedAcks()
    {
        return omittedAcks;
    }

    void formation(final long formation)
    {
        state.formation(formation);
    }

    /** Returns the {@link Proposal} code for a request beyond the in-flight limit, while acknowledgements are due. */
    long tooMany(final long sessionId)
    {
        if (replica.role() != Role.LEADER)
        {
            return Proposal.NOT_LEADER;
        }
        return isClosed(sessionId) ? Proposal.SESSION_UNKNOWN : Proposal.WINDOW_FULL;
    }

    private boolean sendState(final Connection connection, final boolean isJournalFull)
    {
        state
            .leader(replica.leaderBallot(), replica.role() == Role.LEADER)
            .limits(config.sessionTimeoutNs(), config.maxCommandLength(), config.maxInFlight())
            .wideWindow(ClientAppends.wideWindow(config.maxInFlight()))
            .log(config.durability(), replica.decidedSequence(), isJournalFull)
            .refusal(connection.refusal);
        final ClusterMembers members = services.members();
        if (!Objects.equals(members, connection.reportedMembers) && connection.answers.sendClusterMembers(members))
        {
            connection.reportedMembers = members;
        }
        final MachineMethod stuck = services.stuckMethod();
        return (stuck == MachineMethod.NONE || connection.answers.sendMachineStuck(stuck)) &&
            connection.answers.sendMemberState(state);
    }

    /** Notifies a client that this replica is closing, so that it need not wait for a timeout. */
    void sendClosing(final Connection connection)
    {
        connection.answers.sendMemberState(state
            .leader(Ballot.NONE, false)
            .limits(config.sessionTimeoutNs(), config.maxCommandLength(), config.maxInFlight())
            .log(config.durability(), 0, false)
            .refusal(Refusals.CLOSING));
    }

    private int workClose(final Connection connection)
    {
        if (isClosed(connection.sessionId))
        {
            connection.isCloseWanted =
                !connection.answers.sendSessionClosed(connection.sessionId, connection.closeReason);
            return connection.isCloseWanted ? 0 : 1;
        }
        final long result = replica.closeSession(connection.sessionId, BatchDescriptor.CLOSED);
        if (result == Proposal.NOT_LEADER || result == Proposal.HANDING_OVER)
        {
            connection.isCloseWanted = false;
            connection.isStateDue = true;
        }
        return 0;
    }

    private int sendAcks(final Connection connection)
    {
        int sent = sendRuns(connection);
        int workCount = sent;
        while (sent > 0 && endsAtRejection)
        {
            sent = sendRuns(connection);
            workCount += sent;
        }
        return workCount;
    }

    /** Adds a run unless the message is full. A rejection needs a separate message. */
    private boolean addRun(final long requestId, final long outcome, final int count)
    {
        endsAtRejection =
            runs.size() > 0 && (Rejection.isRejection(outcome) || Rejection.isRejection(runs.firstSequence(0)));
        return !endsAtRejection && runs.addRun(requestId, outcome, count);
    }

    private int sendRuns(final Connection connection)
    {
        endsAtRejection = false;
        final SessionTable sessions = replica.sessions();
        final long sessionId = connection.sessionId;
        final long last = Math.min(sessions.expectedRequestId(sessionId) - 1, connection.takenThrough);
        if (last <= connection.ackedThrough)
        {
            if (isClosed(sessionId))
            {
                connection.takenThrough = connection.ackedThrough;
                connection.isClosedDue = true;
            }
            return 0;
        }
        if (connection.ackMode == AckMode.NONE)
        {
            omittedAcks += last - connection.ackedThrough;
            connection.ackedThrough = last;
            return 1;
        }
        runs.start(sessionId, config.durability());
        for (long requestId = connection.ackedThrough + 1; requestId <= last;)
        {
            final long sequence = sessions.lookUp(sessionId, requestId);
            final long count =
                sequence <= 0 ? 0 : Math.min(sessions.restOfRun(sessionId, requestId), last + 1 - requestId);
            if (count == 0 || !addRun(requestId, sequence, (int)count))
            {
                break;
            }
            requestId += count;
        }
        if (runs.size() == 0)
        {
            // Skip these requests, because their sequences are no longer kept. The client has to ask for their outcome,
            // and then learns that the member has forgotten it.
            connection.ackedThrough = last - config.maxInFlight() > connection.ackedThrough ?
                last - config.maxInFlight() : last;
            return 1;
        }
        if (!connection.answers.sendAcks(runs))
        {
            return 0;
        }
        connection.ackedThrough = runs.lastRequestId();
        return 1;
    }

    private boolean sendExpected(final Connection connection)
    {
        final long expected = replica.sessions().expectedRequestId(connection.sessionId);
        return connection.answers.sendExpected(connection.sessionId, Math.max(1, expected));
    }

    private int sendClosed(final Connection connection)
    {
        final Outcomes expired = replica.sessions().expired().find(connection.sessionId);
        connection.isClosedDue = expired != null && !PreviousClientSchema.is(connection.version) ?
            !sendExpired(connection, expired) : !sendUnknown(connection);
        return connection.isClosedDue ? 0 : 1;
    }

    private static boolean sendUnknown(final Connection connection)
    {
        return connection.answers.sendSessionClosed(connection.sessionId, SessionEnd.UNKNOWN);
    }

    /** Sends the acknowledgements that the client lacks, and then where its session ends. False under back pressure. */
    private boolean sendExpired(final Connection connection, final Outcomes expired)
    {
        final long last = expired.lastRequestId();
        while (connection.confirmedThrough >= 0 && connection.confirmedThrough < last)
        {
            long requestId = connection.confirmedThrough + 1;
            if (expired.sequenceOf(requestId) == 0)
            {
                return sendUnknown(connection);
            }
            runs.start(connection.sessionId, config.durability());
            while (requestId <= last &&
                addRun(requestId, expired.sequenceOf(requestId), (int)expired.restOfRun(requestId)))
            {
                requestId = runs.lastRequestId() + 1;
            }
            if (!connection.answers.sendAcks(runs))
            {
                return false;
            }
            connection.confirmedThrough = runs.lastRequestId();
        }
        return connection.answers.sendSessionExpired(connection.sessionId, last);
    }

    /** Whether the leader or the membership has changed since the last call, so that clients must be notified. */
    boolean pollStateChange()
    {
        final boolean leads = replica.role() == Role.LEADER;
        final ClusterMembers members = services.members();
        final boolean isNew = replica.leaderBallot() != reportedBallot || leads != wasLeader ||
            !Objects.equals(members, reportedMembers) || services.stuckMethod() != reportedStuck;
        reportedStuck = services.stuckMethod();
        reportedMembers = members;
        reportedBallot = replica.leaderBallot();
        wasLeader = leads;
        return isNew;
    }
}
