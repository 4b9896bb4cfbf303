// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.concurrent.atomic.AtomicReferenceArray;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Votes;

/**
 * The {@link Votes} of a log's members, this one included, as far as this member has seen them. It outlives a replica,
 * and the node stores it outside the journal. One thread changes it, and any thread may call {@link #find}.
 */
@Internal
public final class KnownVotes
{
    private final AtomicReferenceArray<Votes> votes = new AtomicReferenceArray<>(Ballot.MAX_MEMBER_ID + 1);

    /** Returns the votes of an incarnation, and forgets those of its predecessor. Allocates only for a new one. */
    public Votes of(final int memberId, final long digest)
    {
        final Votes known = votes.get(memberId);
        if (known != null && known.digest() == digest)
        {
            return known;
        }
        final Votes empty = new Votes(digest);
        votes.set(memberId, empty);
        return empty;
    }

    /** Returns null if nothing is known of a member. */
    public Votes find(final int memberId)
    {
        return votes.get(memberId);
    }
}
