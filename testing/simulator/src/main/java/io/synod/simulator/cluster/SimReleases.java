// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.HashMap;
import java.util.Map;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;

/** Simulates applications that periodically release old commands for truncation, in runs without a retention limit. */
final class SimReleases extends SimRoutine
{
    private static final int MAX_UNREAD = 40;

    private final Map<Long, Long> released = new HashMap<>();

    SimReleases(final SimCluster cluster)
    {
        super(cluster, "releases");
        if (options.disks().keptLength() == Long.MAX_VALUE && random.chance(0.7))
        {
            repeat(2 * options.timing().heartbeatIntervalNs(), this::releaseSome);
        }
    }

    private void releaseSome()
    {
        final SimMember member = random.pick(members);
        final int unread = random.between(0, MAX_UNREAD);
        member.input(() -> release(member, member.replica().decidedSequence() - unread));
    }

    /**
     * Releases the commands through {@code sequence}. The sequence may be lower than in a previous call, for example
     * after a restart. The previous release then remains in force.
     */
    private void release(final SimMember member, final long sequence)
    {
        if (sequence > 0)
        {
            released.merge(member.origin.digest(), sequence, Math::max);
            member.snapshots.release(sequence);
        }
    }

    long releasedByAll(final CurrentMembership membership)
    {
        final long known = membership.get().members();
        long least = Long.MAX_VALUE;
        for (int id = MemberSet.first(known); id != MemberSet.NOBODY; id = MemberSet.next(known, id))
        {
            least = Math.min(least, released.getOrDefault(membership.digest(id), 0L));
        }
        return least;
    }
}
