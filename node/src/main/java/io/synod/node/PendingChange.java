// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.concurrent.TimeUnit;

import io.synod.client.AdminRequests.Changed;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

/**
 * The client side of one membership change. It sends an administrator's request to the leader, and retries until the
 * outcome is known or the time is up. The leader replies once the change is decided.
 */
final class PendingChange
{
    /** The timeout for a response that the leader can give immediately. */
    private static final long ANSWER_NS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final long PAUSE_MS = 100;

    /** How long to wait for a new member's join request. A script may have launched its JVM only a moment ago. */
    private static final long APPLICANT_NS = TimeUnit.SECONDS.toNanos(20);

    /** How long a leadership transfer may take before the leader is asked again. */
    private static final long HAND_OVER_NS = TimeUnit.SECONDS.toNanos(3);

    private final AdminCalls calls;
    private final MemberOrder order;
    private final long startNs = System.nanoTime();
    private MemberChangeResult result = MemberChangeResult.NO_LEADER;
    /** Whether a leader may have proposed the change without reporting the outcome. */
    private boolean mayBeDone;

    PendingChange(final AdminCalls calls, final MemberOrder order)
    {
        this.calls = calls;
        this.order = order;
    }

    /** Asks the leader at least once, and retries transient rejections until the timeout. */
    MemberChangeResult run(final long timeoutNs) throws InterruptedException
    {
        Changed reply = ask(order, Math.max(ANSWER_NS, timeoutNs));
        while (reply != null && !settle(reply) && elapsedNs() < timeoutNs)
        {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            reply = ask(order, Math.max(ANSWER_NS, timeoutNs - elapsedNs()));
        }
        return result;
    }

    private long elapsedNs()
    {
        return System.nanoTime() - startNs;
    }

    private Changed ask(final MemberOrder wanted, final long timeoutNs) throws InterruptedException
    {
        return calls.askLeader(
            (leader, nonce) -> leader.sendChangeMember(nonce, wanted), Changed.class, reply -> true, timeoutNs);
    }

    /** Sets {@link #result} from the leader's reply. Returns false if the leader has to be asked again. */
    private boolean settle(final Changed reply) throws InterruptedException
    {
        if (order.change() == MemberChange.TRANSFER ? awaitTransfer(reply) : reply.result() > 0)
        {
            result = MemberChangeResult.DONE;
            return true;
        }
        // Record whether the change may still take effect: a transfer may complete late, and a deposed leader does
        // not know the outcome.
        result = reply.result() > 0 ? MemberChangeResult.BUSY : MemberChangeResult.of(reply.result());
        mayBeDone |= reply.result() > 0 || result == MemberChangeResult.NO_LEADER;
        if (result == MemberChangeResult.LEADER_LEAVES)
        {
            handOver();
        }
        return result.isFinal() && confirmRefusal();
    }

    /** Waits for the new leader. This sends no requests, because members announce a new leader unasked. */
    private boolean awaitTransfer(final Changed reply) throws InterruptedException
    {
        return calls.awaitLeader(order.memberId(), reply.result() > 0 ? HAND_OVER_NS : 0);
    }

    /** After a final rejection, checks whether the change was already made, automatically or by an earlier attempt. */
    private boolean confirmRefusal() throws InterruptedException
    {
        final boolean isEarly = result == MemberChangeResult.NO_APPLICANT && elapsedNs() < APPLICANT_NS;
        final MemberStatus leader = isEarly && !mayBeDone ? null : calls.askLeader(ANSWER_NS);
        if (leader != null && isAsWanted(leader))
        {
            result = MemberChangeResult.DONE;
            return true;
        }
        return leader != null && !isEarly;
    }

    private boolean isAsWanted(final MemberStatus leader)
    {
        final int id = order.memberId();
        final boolean isLearner = MemberSet.contains(leader.learners(), id);
        final boolean isVoter = MemberSet.contains(leader.voters, id);
        if (result == MemberChangeResult.NO_APPLICANT)
        {
            // The new member may already have replaced the voter, in which case it no longer asks to join.
            return mayBeDone && order.change() == MemberChange.ADMIT && isVoter &&
                MemberSet.contains(heardBy(leader), id);
        }
        return result == MemberChangeResult.NO_CHANGE && switch (order.change())
        {
            case ADMIT, ADMIT_LEARNER, DEMOTE -> isLearner;
            case PROMOTE -> isVoter;
            case PRIORITY -> isLearner || isVoter;
            case REMOVE -> !isLearner && !isVoter;
            case TRANSFER -> false;
        };
    }

    private static long heardBy(final MemberStatus leader)
    {
        return leader.peers.stream().filter(MemberStatus.Peer::isHeard).mapToLong(peer -> MemberSet.of(peer.memberId()))
            .reduce(MemberSet.EMPTY, (some, more) -> some | more);
    }

    /** Transfers leadership to another voter, because a leader cannot remove or demote itself. */
    private void handOver() throws InterruptedException
    {
        final MemberStatus leader = calls.askLeader(ANSWER_NS);
        final int next = leader == null ? MemberSet.NOBODY :
            MemberSet.first(heardBy(leader) & MemberSet.without(leader.voters, order.memberId()));
        if (next != MemberSet.NOBODY)
        {
            ask(new MemberOrder(MemberChange.TRANSFER, next), ANSWER_NS);
            calls.awaitLeader(next, HAND_OVER_NS);
        }
    }
}
