// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.ConfigException;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.Membership;
import io.synod.role.Limits;
import io.synod.role.Timing;

/**
 * The configuration of a replica.
 *
 * @param memberId   this member's id, which must be in the membership.
 * @param membership voters, learners and quorums.
 * @param timing     timeouts and intervals.
 * @param limits     sizes of windows, batches and tables.
 * @param priority   from 0 to 8. Each increment delays this member's campaigns by a quarter of the leader timeout.
 * @param seed       the seed for the random part of election delays; must differ between members.
 */
public record ReplicaConfig(
    int memberId, Membership membership, Timing timing, Limits limits, int priority, long seed)
{
    public ReplicaConfig
    {
        if (!membership.isMember(memberId))
        {
            throw new ConfigException("replica.memberId=" + memberId + " must be a member of " + membership);
        }
        if (priority < 0 || priority > MembershipDescriptor.MAX_PRIORITY)
        {
            throw new ConfigException(
                "priority=" + priority + " must be in [0, " + MembershipDescriptor.MAX_PRIORITY + "]");
        }
    }

    /**
     * Returns the default configuration, with a heartbeat every 50 ms and the member id as the seed.
     *
     * @param memberId   this member's id.
     * @param membership voters, learners and quorums.
     */
    public static ReplicaConfig defaults(final int memberId, final Membership membership)
    {
        return new ReplicaConfig(
            memberId, membership, Timing.ofHeartbeat(50_000_000L), Limits.defaults(), 0, memberId);
    }

    public ReplicaConfig withTiming(final Timing newTiming)
    {
        return new ReplicaConfig(memberId, membership, newTiming, limits, priority, seed);
    }

    public ReplicaConfig withLimits(final Limits newLimits)
    {
        return new ReplicaConfig(memberId, membership, timing, newLimits, priority, seed);
    }

    public ReplicaConfig withPriority(final int newPriority)
    {
        return new ReplicaConfig(memberId, membership, timing, limits, newPriority, seed);
    }

    public ReplicaConfig withSeed(final long newSeed)
    {
        return new ReplicaConfig(memberId, membership, timing, limits, priority, newSeed);
    }
}
