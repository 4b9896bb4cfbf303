// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.CommandList;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.role.Limits;
import io.synod.role.Proposer;

/**
 * Appends commands that have subjects or conditions. A failed condition becomes an entry too, so that the session has
 * no gap, and the client learns of the failure only once the winner is decided.
 */
final class TaggedOffers
{
    final Conditions conditions;

    private final Leader leader;
    private final Proposer proposer;

    TaggedOffers(final Leader leader)
    {
        this.leader = leader;
        proposer = leader.proposer;
        conditions = new Conditions(leader);
    }

    /** See {@link Replica#offerTagged}. */
    long offer(
        final long sessionId, final long firstRequestId, final DirectBuffer list, final int offset, final int length)
    {
        if (leader.isHandingOver())
        {
            return Proposal.HANDING_OVER;
        }
        final int count = CommandList.count(list, offset, length);
        if (proposer.lookUp(sessionId, firstRequestId) != 0)
        {
            return retry(sessionId, firstRequestId, count);
        }
        final Limits limits = leader.config.limits();
        final long bytes = CommandList.batchLength(list, offset, length);
        if (count == 1 ? length - CommandList.HEAD_LENGTH > limits.maxCommandLength() : bytes > limits.maxBatchLength())
        {
            return Proposal.TOO_LONG;
        }
        final long rejection = conditions.judge(list, offset, length, proposer.lastSequence());
        if (rejection != 0)
        {
            return rejection < 0 ? rejection : reject(sessionId, firstRequestId, count, rejection);
        }
        if (!proposer.hasCapacity((int)bytes))
        {
            leader.closeBatch();
        }
        final long refusal = leader.refusal(proposer.openLength() + (int)bytes);
        final long last = refusal != 0 ? refusal :
            proposer.offerTagged(sessionId, firstRequestId, list, offset, length, (int)bytes, leader.step.timeNs());
        if (last > 0)
        {
            conditions.onAppended(list, offset, length, last - count + 1);
        }
        return last == Proposal.JOURNAL_FULL ? leader.refusalForNoSpace() : last;
    }

    /** The chain has all of the requests or none. For a retry, the last one is remembered longest. */
    private long retry(final long sessionId, final long firstRequestId, final int count)
    {
        final long known = proposer.lookUp(sessionId, firstRequestId + count - 1);
        return known == 0 ? Proposal.REQUEST_GAP : known;
    }

    /** See {@link Replica#refuse}. */
    long refuse(final long sessionId, final long firstRequestId, final int count, final int cause)
    {
        return proposer.lookUp(sessionId, firstRequestId) != 0 ? retry(sessionId, firstRequestId, count) :
            reject(sessionId, firstRequestId, count, Rejection.ofCause(cause));
    }

    /** See {@link Replica#offerTaggedRun}. */
    int offerRun(
        final long sessionId,
        final long firstRequestId,
        final DirectBuffer list,
        final int offset,
        final int length,
        final int maxCount)
    {
        if (!proposer.isOpen() || leader.refusal(0) != 0 || proposer.lookUp(sessionId, firstRequestId) != 0)
        {
            return 0;
        }
        final long before = proposer.lastSequence();
        final long capacity = leader.pipeline.capacity() - proposer.openLength();
        final int maxLength = leader.config.limits().maxCommandLength();
        int count = 0;
        int bytes = 0;
        int at = offset;
        while (at < offset + length && count < maxCount)
        {
            final int commandLength = CommandList.lengthAt(list, at);
            final int size = CommandList.HEAD_LENGTH + commandLength;
            bytes += BatchDescriptor.alignedLength(commandLength);
            if (commandLength > maxLength || bytes > capacity || !proposer.hasCapacity(bytes) ||
                !conditions.isReadyFor(list, at + size) || conditions.judge(list, at, size, before + count) != 0)
            {
                break;
            }
            conditions.onAppended(list, at, size, before + ++count);
            at += size;
        }
        if (count > 0)
        {
            proposer.offerTagged(sessionId, firstRequestId, list, offset, at - offset, bytes, leader.step.timeNs());
        }
        return count;
    }

    private long reject(final long sessionId, final long firstRequestId, final int count, final long rejection)
    {
        if (proposer.producers().ofSession(sessionId) != null && Rejection.kind(rejection) != Rejection.REFUSED)
        {
            // Synod's clients send a producer no condition.
            return Proposal.SESSION_UNKNOWN;
        }
        leader.closeBatch();
        final long refusal = leader.refusal(0);
        final long slot = refusal != 0 ? refusal : leader.propose(proposer.makeRejection(
            leader.pipeline.nextSlot(), sessionId, firstRequestId, count, rejection, leader.step.timeNs()));
        return slot < 0 ? slot : rejection;
    }
}
