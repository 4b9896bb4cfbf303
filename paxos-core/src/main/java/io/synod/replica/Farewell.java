// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.MemberSet;
import io.synod.quorum.Group;
import io.synod.role.Links;

/**
 * When a member that was removed may stop. It helps until the others know that it was removed: the entry that says so
 * may be decided by its own vote, and without it they could need that vote for ever.
 */
final class Farewell
{
    private static final long NOT_YET = Long.MAX_VALUE;

    private final int memberId;
    private final long ownDigest;
    private final long patienceNs;
    private final Group group;
    private final Step step;
    private final Links links;
    private long knownSinceNs = NOT_YET;

    /** The group must still be that which the member began with: it names this incarnation. */
    Farewell(final ReplicaConfig config, final Group group, final Step step, final Links links)
    {
        memberId = config.memberId();
        ownDigest = group.digest(memberId);
        patienceNs = config.timing().leaderTimeoutNs();
        this.group = group;
        this.step = step;
        this.links = links;
    }

    boolean isRemoved()
    {
        return !group.membership().isMember(memberId) || group.digest(memberId) != ownDigest;
    }

    /**
     * Whether enough of the others have known it for a while. They report only what is on their disks, except for
     * releases before 0.1.0, which get this time for their fsync.
     */
    boolean checkOver()
    {
        if (!isRemoved() || !isKnown())
        {
            knownSinceNs = NOT_YET;
            return false;
        }
        knownSinceNs = Math.min(knownSinceNs, step.nowNs());
        return step.nowNs() - knownSinceNs >= patienceNs;
    }

    private boolean isKnown()
    {
        final long voters = MemberSet.without(group.voters(), memberId);
        int count = 0;
        for (int id = MemberSet.first(voters); id != MemberSet.NOBODY; id = MemberSet.next(voters, id))
        {
            count += links.isHeard(id, step.nowNs()) && links.decidedThrough(id) >= group.fromSlot() ? 1 : 0;
        }
        return count >= group.quorum().both();
    }
}
