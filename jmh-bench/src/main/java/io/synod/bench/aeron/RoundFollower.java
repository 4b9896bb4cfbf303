// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

import io.synod.bench.system.ClusterSetup;

/** A follower of {@link AeronRound}. It receives the leader's commands, and sends one cumulative receipt per poll. */
final class RoundFollower
{
    /** The most fragments per poll. One receipt should cover many commands, but must not be delayed for long. */
    private static final int FRAGMENT_LIMIT = 64;

    private final int memberId;
    private final RoundFeed feed;
    private final Subscription copies;
    private final ExclusivePublication receipts;
    private final FragmentAssembler handler = new FragmentAssembler(this::onCopy);
    private final BufferClaim claim = new BufferClaim();
    private long receivedThrough;
    private long reportedThrough;

    RoundFollower(final Aeron aeron, final ClusterSetup setup, final int memberId)
    {
        this.memberId = memberId;
        feed = new RoundFeed(aeron, setup, memberId);
        copies = aeron.addSubscription(AeronRound.channel(setup, memberId), AeronRound.COPIES_STREAM_ID);
        receipts = aeron.addExclusivePublication(
            AeronRound.channel(setup, AeronRound.LEADER_ID), AeronRound.RECEIPTS_STREAM_ID);
    }

    int doWork()
    {
        int work = feed.doWork() + (feed.isConnecting() ? 0 : copies.poll(handler, FRAGMENT_LIMIT));
        if (reportedThrough < receivedThrough &&
            AeronRound.isAccepted(receipts.tryClaim(2 * AeronRound.NUMBER_LENGTH, claim)))
        {
            claim.buffer().putLong(claim.offset(), memberId);
            claim.buffer().putLong(claim.offset() + AeronRound.NUMBER_LENGTH, receivedThrough);
            claim.commit();
            reportedThrough = receivedThrough;
            work++;
        }
        return work;
    }

    private void onCopy(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        receivedThrough = buffer.getLong(offset);
        feed.forward(buffer, offset + AeronRound.NUMBER_LENGTH, length - AeronRound.NUMBER_LENGTH);
    }
}
