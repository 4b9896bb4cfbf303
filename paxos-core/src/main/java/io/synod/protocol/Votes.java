// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.annotation.Internal;

/**
 * The most that one incarnation of a member is known to have stored durably: its highest promise, and the end of its
 * chain. An intact journal never holds less. One thread adds to it, without allocating. Any thread may {@link #copy}.
 */
@Internal
public final class Votes
{
    /** An immutable lower bound. Chains are ordered by their ballot, and then by their last slot. */
    public record Bound(long promisedBallot, long chainBallot, long acceptedThrough)
    {
    }

    private final long digest;
    private final AtomicLong promisedBallot = new AtomicLong();
    private final AtomicLong chainBallot = new AtomicLong();
    private final AtomicLong acceptedThrough = new AtomicLong();

    /** {@code digest} identifies the incarnation. */
    public Votes(final long digest)
    {
        this.digest = digest;
    }

    public long digest()
    {
        return digest;
    }

    public void onPromised(final long ballot)
    {
        if (ballot > promisedBallot.getPlain())
        {
            promisedBallot.setRelease(ballot);
        }
    }

    /** Returns whether this is more than was known. */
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

    public void add(final Bound bound)
    {
        onPromised(bound.promisedBallot);
        onAccepted(bound.chainBallot, bound.acceptedThrough);
    }

    public Bound copy()
    {
        final long ballot = chainBallot.getAcquire();
        final long through = acceptedThrough.getAcquire();
        return new Bound(promisedBallot.getAcquire(), ballot, ballot == chainBallot.getAcquire() ? through : Slot.NONE);
    }
}
