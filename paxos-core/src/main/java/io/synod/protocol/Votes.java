// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * The most that one incarnation of a member is known to have stored durably: its highest promise, and the end of its
 * chain. An intact journal never holds less. Adding to it does not allocate.
 */
@Internal
public interface Votes
{
    /** An immutable lower bound. Chains are ordered by their ballot, and then by their last slot. */
    record Bound(long promisedBallot, long chainBallot, long acceptedThrough)
    {
    }

    /** Identifies the incarnation. */
    long digest();

    void onPromised(long ballot);

    /** Returns whether this is more than was known. */
    boolean onAccepted(long ballot, long through);

    Bound copy();

    default void add(final Bound bound)
    {
        onPromised(bound.promisedBallot());
        onAccepted(bound.chainBallot(), bound.acceptedThrough());
    }
}
