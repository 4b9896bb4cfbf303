// SPDX-License-Identifier: Apache-2.0
package io.synod.quorum;

import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;

/**
 * The members of a log. Voters count toward quorums; learners replicate the log without voting. Both are
 * {@link MemberSet}s.
 *
 * @param epoch    the number of this membership, at least 1.
 * @param voters   the members that vote.
 * @param learners the members that do not vote.
 * @param quorum   the quorum sizes for this number of voters.
 */
public record Membership(int epoch, long voters, long learners, Quorum quorum)
{
    public Membership
    {
        if (epoch < 1)
        {
            throw new ConfigException("membership.epoch=" + epoch + " must be >= 1");
        }
        if ((voters & learners) != 0)
        {
            throw new ConfigException("membership.voters=" + Long.toBinaryString(voters) +
                " and learners=" + Long.toBinaryString(learners) + " must not share a member");
        }
        if (MemberSet.size(voters) != quorum.memberCount())
        {
            throw new ConfigException("membership.voters=" + Long.toBinaryString(voters) +
                " must be as many as quorum.memberCount=" + quorum.memberCount());
        }
    }

    /**
     * Returns a membership with epoch 1, majority quorums, no learners, and voters numbered from 0.
     *
     * @param memberCount from 1 to 64.
     */
    public static Membership ofVoters(final int memberCount)
    {
        final Quorum quorum = Quorum.majority(memberCount);
        return new Membership(1, MemberSet.ofFirst(memberCount), 0, quorum);
    }

    /** Returns the set of all voters and learners. */
    public long members()
    {
        return voters | learners;
    }

    public boolean isVoter(final int memberId)
    {
        return MemberSet.contains(voters, memberId);
    }

    /** Returns whether a number is the id of a voter or a learner. */
    public boolean isMember(final int memberId)
    {
        return MemberSet.contains(members(), memberId);
    }

    /**
     * Returns whether the quorums of this membership and the next one intersect in both directions.
     * <p>
     * Each old phase-1 quorum must intersect each new phase-2 quorum. A candidate that knows only the old membership
     * then discovers the new one, and cannot undo what the new one has decided. Each new phase-1 quorum must also
     * intersect each old phase-2 quorum. A candidate then learns of the last leader before the change, and recovers no
     * entries that only an older leader proposed.
     *
     * @param next a proposed successor of this membership.
     * @return false if two such quorums could be disjoint.
     */
    public boolean meets(final Membership next)
    {
        return mustIntersect(quorum.phase1(), next, next.quorum.phase2()) &&
            mustIntersect(quorum.phase2(), next, next.quorum.phase1());
    }

    private boolean mustIntersect(final int size, final Membership next, final int nextSize)
    {
        final long common = voters & next.voters;
        // To minimize the overlap, each quorum first uses the voters that the other membership lacks.
        final int inCommon = Math.max(0, size - MemberSet.size(voters & ~common));
        final int nextInCommon = Math.max(0, nextSize - MemberSet.size(next.voters & ~common));
        return inCommon + nextInCommon > MemberSet.size(common);
    }

    /** Returns the number of voters in a set of members. */
    public int countVoters(final long members)
    {
        return MemberSet.size(members & voters);
    }
}
