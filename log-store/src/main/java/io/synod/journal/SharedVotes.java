// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Slot;
import io.synod.protocol.Votes;
import io.synod.role.KnownVotes;

/** The votes that a replica's thread records. Any thread may {@link #find} and copy them, in order to store them. */
@Internal
public final class SharedVotes implements KnownVotes
{
    private final AtomicReferenceArray<Votes> votes = new AtomicReferenceArray<>(Ballot.MAX_MEMBER_ID + 1);

    @Override
    public Votes of(final int memberId, final long digest)
    {
        final Votes known = votes.get(memberId);
        if (known != null && known.digest() == digest)
        {
            return known;
        }
        final Votes empty = new OfIncarnation(digest);
        votes.set(memberId, empty);
        return empty;
    }

    /** Returns null if nothing is known of a member. */
    public Votes find(final int memberId)
    {
        return votes.get(memberId);
    }

    private static final class OfIncarnation implements Votes
    {
        private final long digest;
        private final AtomicLong promisedBallot = new AtomicLong();
        private final AtomicLong chainBallot = new AtomicLong();
        private final AtomicLong acceptedThrough = new AtomicLong();

        OfIncarnation(final long digest)
        {
            this.digest = digest;
        }

        @Override
        public long digest()
        {
            return digest;
        }

        @Override
        public void onPromised(final long ballot)
        {
            if (ballot > promisedBallot.getPlain())
            {
                promisedBallot.setRelease(ballot);
            }
        }

        @Override
        public boolean onAccepted(final long ballot, final long through)
        {
            if (ballot > chainBallot.getPlain())
            {
                onPromised(ballot);
                // In this order, copy() never pairs the new ballot with the old slot, which may be greater.
                acceptedThrough.setRelease(Slot.NONE);
                chainBallot.setRelease(ballot);
            }
            else if (ballot < chainBallot.getPlain() || through <= acceptedThrough.getPlain())
            {
                return false;
            }
            acceptedThrough.setRelease(through);
            return true;
        }

        @Override
        public Bound copy()
        {
            final long ballot = chainBallot.getAcquire();
            final long through = acceptedThrough.getAcquire();
            final boolean isSameChain = ballot == chainBallot.getAcquire();
            return new Bound(promisedBallot.getAcquire(), ballot, isSameChain ? through : Slot.NONE);
        }
    }
}
