// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.role.Links;

/**
 * Decides when a removed member may shut down. The member keeps participating until the others know of its removal. Its
 * own vote may have decided the removal, and if it stopped earlier, the others could wait for that vote forever.
 */
final class RemovalShutdown
{
    private static final long NOT_YET = Long.MAX_VALUE;

    private final int memberId;
    private final long ownDigest;
    private final long delayNs;
    private final CurrentMembership membership;
    private final Step step;
    private final Links links;
    private long knownSinceNs = NOT_YET;

    /**
     * Must be called before the journal is replayed, while {@code membership} still has the membership that this member
     * started with. That membership identifies this member's incarnation (data directory).
     */
    RemovalShutdown(final ReplicaConfig config, final CurrentMembership membership, final Step step, final Links links)
    {
        memberId = config.memberId();
        ownDigest = membership.digest(memberId);
        delayNs = config.timing().leaderTimeoutNs();
        this.membership = membership;
        this.step = step;
        this.links = links;
    }

    boolean isRemoved()
    {
        return !membership.get().isMember(memberId) || membership.digest(memberId) != ownDigest;
    }

    /** Whether this member may shut down: enough other voters have known of its removal for a leader timeout. */
    boolean checkMayShutDown()
    {
        if (!isRemoved() || !isKnown())
        {
            knownSinceNs = NOT_YET;
            return false;
        }
        knownSinceNs = Math.min(knownSinceNs, step.nowNs());
        return step.nowNs() - knownSinceNs >= delayNs;
    }

    private boolean isKnown()
    {
        final long voters = MemberSet.without(membership.voters(), memberId);
        int count = 0;
        for (int id = MemberSet.first(voters); id != MemberSet.NOBODY; id = MemberSet.next(voters, id))
        {
            count += links.isHeard(id, step.nowNs()) && links.decidedThrough(id) >= membership.fromSlot() ? 1 : 0;
        }
        return count >= membership.quorum().both();
    }
}
