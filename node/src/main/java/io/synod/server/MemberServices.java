// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;

import io.synod.protocol.Proposal;
import io.synod.session.Claimant;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/** The member's services to clients beyond appending: status, snapshots, membership changes, queries and replies. */
@FunctionalInterface
public interface MemberServices
{
    void fill(MemberStatus status);

    /** Whether all members know the entries that record why a command was refused. */
    default boolean allowsRefusals()
    {
        return false;
    }

    /** Whether all members read packed batches, which came with the same release as refusals. */
    default boolean allowsPacking()
    {
        return allowsRefusals();
    }

    /** The owner of the session being opened, as in {@link Sender#owner}; 0 if any client may use it. */
    default long sessionOwner()
    {
        return 0;
    }

    /** The name in the current sender's credentials; empty for members, and without a key file. */
    default String client()
    {
        return "";
    }

    /** The identity under which the current request's sender owns named subscriptions. */
    default Claimant claimant()
    {
        return Claimant.ANONYMOUS;
    }

    /** Whether the sender of the current request may see everything that is stored. */
    default boolean mayReadLog()
    {
        return true;
    }

    /** Receives a line for the audit log about a request that was rejected, or a client that is throttled. */
    default void onRefused(final String line)
    {
        // There is no audit log.
    }

    /** The current membership; null if unchanged since the cluster formed. Each change creates a new object. */
    default ClusterMembers members()
    {
        return null;
    }

    /** Proposes a membership change. Returns its slot, which is not decided yet, or a code of {@link Proposal}. */
    default long changeMember(final MemberOrder order)
    {
        return Proposal.NOT_LEADER;
    }

    /** Whether each command must be passed to {@link #refusalOf}. */
    default boolean checksCommands()
    {
        return false;
    }

    /** The substitute for a command that would exceed the state machine's size limit; null to append the command. */
    default DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return null;
    }

    /** Called when a client confirms that it has the state machine's answers up to a request, inclusive. */
    default void onAnswersTaken(final long sessionId, final long throughRequest)
    {
        // Without a state machine, no answers are retained.
    }

    /** Called when a client asks for all answers from {@code fromRequest} on, including those already sent. */
    default void onAnswersAsked(final long connectionId, final long sessionId, final long fromRequest)
    {
        // Without a state machine there are no answers.
    }

    /**
     * Asks the state machine. The answer goes to {@link MachineAnswers#onMachineAnswer}, now or later.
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
        // There is no state machine by default.
    }

    /**
     * Starts a snapshot, and returns its progress or why there is none. A client polls by repeating the request with
     * the same nonce.
     */
    default SnapshotAnswer takeSnapshot(final long connectionId, final long nonce)
    {
        return SnapshotAnswer.without(SnapshotOutcome.UNSUPPORTED);
    }

    /** The method in which the state machine is stuck; {@link MachineMethod#NONE} if it is not. */
    default MachineMethod stuckMethod()
    {
        return MachineMethod.NONE;
    }

    /** Holds a client's command back if it must wait, as for a version's activation. Returns whether it did. */
    default boolean tryHoldCommand()
    {
        return false;
    }

    /** Called when an operator asks for new versions of the state machines to be activated. */
    default void activateVersions()
    {
        // There is no state machine by default.
    }

    /** Handles an operator's request about a failed command or timer of any of the node's logs. */
    default SkipStatus skip(final SkipRequest request)
    {
        return SkipStatus.NO_MACHINE;
    }
}
