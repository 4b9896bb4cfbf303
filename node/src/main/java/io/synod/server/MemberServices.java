// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;

import io.synod.protocol.Proposal;
import io.synod.session.Claimant;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/** What clients want of the member beside its log: its status, snapshots, changes of members, answers once more. */
@FunctionalInterface
public interface MemberServices
{
    /** Fills in the fields that it knows. */
    void fill(MemberStatus status);

    /**
     * Whether a member takes part that does not know entries with the position of a subscription. It would refuse them,
     * and two such members would hold up the log for good.
     *
     * @return true until the last one is upgraded.
     */
    default boolean hasOlderMember()
    {
        return false;
    }

    /** The lowest version of the protocol among the members; 0 while one of them has not been heard. */
    default int clusterVersion()
    {
        return Integer.MAX_VALUE;
    }

    /** Whose the session is to be that a client asks for just now, as {@link Sender#owner}; 0 for anybody's. */
    default long sessionOwner()
    {
        return 0;
    }

    /** The name in the keys of who sends the present command; empty for members, and without keys. */
    default String client()
    {
        return "";
    }

    /** The sender of the current request, as the owner of named subscriptions. */
    default Claimant claimant()
    {
        return Claimant.ANONYMOUS;
    }

    /** Whether the sender of the current request may see everything that is stored. */
    default boolean mayReadLog()
    {
        return true;
    }

    /** Takes a line for the audit log about a request that was rejected. */
    default void onRefused(final String line)
    {
        // There is no audit log.
    }

    /** A client has to wait, because it appends more than {@link ClientLimits} allow. */
    default void onHeldBack(final String line)
    {
        // Nobody writes a log.
    }

    /**
     * Who the members are.
     *
     * @return null if that has not changed since the cluster was formed; else another object after each change.
     */
    default ClusterMembers members()
    {
        return null;
    }

    /**
     * Changes a member, if this one leads.
     *
     * @param order what is to be done with which member.
     * @return the slot of the change, which is not decided yet; or a code of {@link io.synod.protocol.Proposal}.
     */
    default long changeMember(final MemberOrder order)
    {
        return Proposal.NOT_LEADER;
    }

    /**
     * What is appended in the place of a command that the state machine has no room for.
     *
     * @return null to append the command itself.
     */
    default DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return null;
    }

    /**
     * A client has all answers of the state machine up to a request.
     *
     * @param throughRequest the last of them.
     */
    default void onRepliesTaken(final long sessionId, final long throughRequest)
    {
        // Without a state machine none are kept.
    }

    /**
     * A client wants every answer of the state machine from a request on, also those that were given before.
     *
     * @param fromRequest the first one whose answer it lacks.
     */
    default void onRepliesAsked(final long connectionId, final long sessionId, final long fromRequest)
    {
        // Without a state machine nobody answers.
    }

    /**
     * An answer of the state machine was too long for a client of an earlier release, which was told that there is
     * none.
     */
    default void onReplyRefused()
    {
        // Nobody writes a log.
    }

    /**
     * Asks the state machine. The answer goes to {@link ClientService#onMachineAnswer}, now or later.
     *
     * @param leastSequence see {@link io.synod.transport.client.RequestOutbox#sendAskMachine}.
     * @param query      copied before the call returns.
     */
    default void askMachine(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer query,
        final int offset,
        final int length)
    {
        // Nobody answers.
    }

    /**
     * Takes a snapshot for a client, which asks again until it is written.
     *
     * @param nonce of its order.
     * @return how far the snapshot is, or why there is none.
     */
    default SnapshotAnswer takeSnapshot(final long connectionId, final long nonce)
    {
        return SnapshotAnswer.without(SnapshotOutcome.UNSUPPORTED);
    }
}
