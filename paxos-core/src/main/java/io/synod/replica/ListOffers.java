// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.CommandList;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.role.Limits;
import io.synod.role.Proposer;

/**
 * Appends the commands of an {@link AppendRequest}. A failed condition becomes an entry too, so that the session has no
 * gap, and the client learns of the failure only once the winner is decided.
 */
final class ListOffers
{
    final Conditions conditions;

    private final Leader leader;
    private final Proposer proposer;

    ListOffers(final Leader leader)
    {
        this.leader = leader;
        proposer = leader.proposer;
        conditions = new Conditions(leader);
    }

    /** See {@link Replica#offer(AppendRequest)}. */
    long offer(final AppendRequest request)
    {
        final long sessionId = request.sessionId();
        final long firstRequestId = request.firstRequestId();
        final DirectBuffer list = request.buffer();
        final int offset = request.offset();
        final int length = request.length();
        if (request.isPlainCommand())
        {
            return leader.offer(
                sessionId, firstRequestId, list, offset + CommandList.HEAD_LENGTH, length - CommandList.HEAD_LENGTH);
        }
        if (leader.isHandingOver())
        {
            return Proposal.HANDING_OVER;
        }
        if (proposer.lookUp(sessionId, firstRequestId) != 0)
        {
            return retry(request);
        }
        final long bytes = CommandList.batchLength(list, offset, length);
        if (isTooLong(request, bytes))
        {
            return Proposal.TOO_LONG;
        }
        final long rejection = request.isTagged() ? conditions.judge(list, offset, length, proposer.lastSequence()) : 0;
        if (rejection != 0)
        {
            return rejection < 0 ? rejection : reject(request, rejection);
        }
        final long last = addToBatch(request, (int)bytes);
        if (last > 0 && request.isTagged())
        {
            conditions.onAppended(list, offset, length, last - request.count() + 1);
        }
        return last == Proposal.JOURNAL_FULL ? leader.refusalForNoSpace() : last;
    }

    private boolean isTooLong(final AppendRequest request, final long bytes)
    {
        final Limits limits = leader.config.limits();
        return request.count() == 1 ? request.length() - CommandList.HEAD_LENGTH > limits.maxCommandLength() :
            bytes > (request.isTagged() ? limits.maxBatchLength() : limits.maxAtomicLength());
    }

    private long addToBatch(final AppendRequest request, final int bytes)
    {
        leader.space.expect(bytes);
        if (!proposer.hasCapacity(bytes))
        {
            leader.closeBatch();
        }
        final long refusal = leader.refusal(proposer.openLength() + bytes);
        if (refusal != 0)
        {
            return refusal;
        }
        final long timeNs = leader.step.timeNs();
        return request.isTagged() ?
            proposer.offerTagged(request.sessionId(), request.firstRequestId(),
                request.buffer(), request.offset(), request.length(), bytes, timeNs) :
            proposer.offerAll(request.sessionId(), request.firstRequestId(),
                request.buffer(), request.offset(), request.length(), timeNs);
    }

    /** See {@link Replica#offerPacked}. */
    long offerPacked(final AppendRequest request)
    {
        final long unpacked = offer(request);
        final long packedBytes = CommandList.packedLength(request.buffer(), request.offset(), request.length());
        if (unpacked != Proposal.TOO_LONG || packedBytes > leader.config.limits().maxAtomicLength())
        {
            return unpacked;
        }
        leader.space.expect((int)packedBytes);
        leader.closeBatch();
        final long noCapacity = leader.refusal((int)packedBytes);
        final long last = noCapacity != 0 ? noCapacity : proposer.offerPacked(request.sessionId(),
            request.firstRequestId(), request.buffer(), request.offset(), request.length(), leader.step.timeNs());
        leader.closeBatch(); // A packed batch has nothing else, because it cannot have subjects.
        return last == Proposal.JOURNAL_FULL ? leader.refusalForNoSpace() : last;
    }

    /** The chain has all of the requests or none. For a retry, the last one is remembered longest. */
    private long retry(final AppendRequest request)
    {
        final long known = proposer.lookUp(request.sessionId(), request.lastRequestId());
        return known == 0 ? Proposal.REQUEST_GAP : known;
    }

    /** See {@link Replica#refuse}. */
    long refuse(final AppendRequest request, final int cause)
    {
        return proposer.lookUp(request.sessionId(), request.firstRequestId()) != 0 ? retry(request) :
            reject(request, Rejection.ofCause(cause));
    }

    /** See {@link Replica#offerRun}. */
    int offerRun(final AppendRequest request, final int maxCount)
    {
        if (leader.refusal(0) != 0)
        {
            return 0;
        }
        return request.isTagged() ? offerTaggedRun(request, maxCount) :
            proposer.extend(request.sessionId(), request.firstRequestId(),
                request.buffer(), request.offset(), request.length(), maxCount, leader.pipeline.capacity());
    }

    private int offerTaggedRun(final AppendRequest request, final int maxCount)
    {
        final long sessionId = request.sessionId();
        final long firstRequestId = request.firstRequestId();
        if (!proposer.isOpen() || proposer.lookUp(sessionId, firstRequestId) != 0)
        {
            return 0;
        }
        final DirectBuffer list = request.buffer();
        final int offset = request.offset();
        final long before = proposer.lastSequence();
        final long capacity = leader.pipeline.capacity() - proposer.openLength();
        final int maxLength = leader.config.limits().maxCommandLength();
        int count = 0;
        int bytes = 0;
        int at = offset;
        while (at < offset + request.length() && count < maxCount)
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

    private long reject(final AppendRequest request, final long rejection)
    {
        final long sessionId = request.sessionId();
        if (proposer.producers().ofSession(sessionId) != null && Rejection.kind(rejection) != Rejection.REFUSED)
        {
            // Synod's clients send a producer no condition.
            return Proposal.SESSION_UNKNOWN;
        }
        leader.closeBatch();
        final long refusal = leader.refusal(0);
        final long slot = refusal != 0 ? refusal : leader.propose(proposer.makeRejection(leader.pipeline.nextSlot(),
            sessionId, request.firstRequestId(), request.count(), rejection, leader.step.timeNs()));
        return slot < 0 ? slot : rejection;
    }
}
