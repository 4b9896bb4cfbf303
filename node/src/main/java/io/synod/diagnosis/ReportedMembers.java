// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberStatus;

/**
 * The cluster's membership as the members report it. It may differ from the members that were <i>asked</i> for their
 * status, which come from the tool's {@code --members} option. All sets are {@link MemberSet}s.
 */
final class ReportedMembers
{
    private final List<MemberAnswer> answers;
    private long asked;
    private long answering;
    private long reached;
    /** The membership as the answering members report it. If none answers, the members that were asked. */
    private long members;
    private long voters;
    /** The members that some responding member has heard from. */
    private long heard;

    ReportedMembers(final List<MemberAnswer> answers)
    {
        this.answers = answers;
        int epoch = 0;
        for (final MemberAnswer answer : answers)
        {
            final long bit = bitOf(answer);
            asked |= bit;
            reached |= answer.isThere() ? bit : 0;
            if (answer.status() != null)
            {
                answering |= bit;
                if (answer.status().epoch > epoch)
                {
                    voters = answer.status().voters;
                }
                epoch = Math.max(epoch, answer.status().epoch);
                for (final MemberStatus.Peer peer : answer.status().peers)
                {
                    members = MemberSet.with(members, peer.memberId());
                    if (peer.isHeard())
                    {
                        heard = MemberSet.with(heard, peer.memberId());
                    }
                }
            }
        }
        if (members == 0)
        {
            members = asked;
        }
        if (voters == 0)
        {
            voters = members;
        }
    }

    private static long bitOf(final MemberAnswer answer)
    {
        return MemberSet.of(answer.address().memberId());
    }

    int size()
    {
        return MemberSet.size(voters);
    }

    long voters()
    {
        return voters;
    }

    /** The members that answer, or that another member hears from. */
    long running()
    {
        return answering | heard;
    }

    int quorum()
    {
        return size() / 2 + 1;
    }

    /** The number of running voters. That includes a voter that was not asked, if another member hears from it. */
    int present()
    {
        return presentWithout(MemberSet.EMPTY);
    }

    int answering()
    {
        return MemberSet.size((answering | heard & ~asked) & voters);
    }

    /**
     * Returns the voters among these members, if the cluster has had a leader. A voter that has no membership then has
     * lost its data directory, or has never run. Before the first election, it is merely waiting for the others.
     */
    long emptied(final long withoutMembership)
    {
        final boolean hasHistory = answers.stream()
            .anyMatch(answer -> answer.status() != null && answer.status().acceptedThrough > 0);
        return hasHistory ? withoutMembership & voters : MemberSet.EMPTY;
    }

    /** The number of running voters other than these. */
    int presentWithout(final long others)
    {
        return MemberSet.size((reached | heard & ~asked) & voters & ~others);
    }

    /** Whether a node was asked, but is not a member of the cluster. */
    boolean isOutsider(final MemberAnswer answer)
    {
        return (bitOf(answer) & members) == 0;
    }

    /** Whether another member hears from this one, which means that it is running. */
    boolean isHeard(final MemberAnswer answer)
    {
        return (bitOf(answer) & heard) != 0;
    }

    /** Whether the leader is a member that was not asked. */
    boolean isLedByOneNotAsked()
    {
        return answers.stream()
            .filter(answer -> answer.status() != null && answer.status().leaderBallot != Ballot.NONE)
            .anyMatch(answer -> MemberSet.contains(heard & ~asked, Ballot.memberId(answer.status().leaderBallot)));
    }

    /** Compares the members that were asked with the cluster's membership. */
    void diagnose(final List<Symptom> symptoms)
    {
        final long notAsked = members & ~asked;
        if (notAsked != 0)
        {
            symptoms.add(new Symptom(
                named(notAsked, " was", " were") + " not asked: the cluster has members " + MemberSet.toString(members),
                (heard & notAsked) == notAsked ? "the others hear them, but their state is unknown" :
                    "the others do not hear " + MemberSet.toString(notAsked & ~heard) + ": stopped or unreachable",
                "use the same --members as the members do"));
        }
        final long outsiders = asked & ~members;
        if (outsiders != 0)
        {
            symptoms.add(new Symptom(
                named(outsiders, " is", " are") + " in --members, and not in the cluster: the cluster has members " +
                    MemberSet.toString(members),
                "no member that answers knows it, so this command's --members differs from theirs",
                "use the same --members as the members do"));
        }
    }

    static String named(final long bits, final String one, final String many)
    {
        final String ids = MemberSet.toString(bits);
        return MemberSet.size(bits) == 1 ? "member " + ids + one : "members " + ids + many;
    }
}
