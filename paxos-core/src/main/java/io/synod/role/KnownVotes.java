// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.protocol.Votes;

/**
 * The {@link Votes} of a log's members, this one included, as far as this member has seen them. It outlives a replica,
 * and the node stores it outside the journal.
 */
public interface KnownVotes
{
    /** Returns the votes of an incarnation, and forgets those of its predecessor. Allocates only for a new one. */
    Votes of(int memberId, long digest);
}
