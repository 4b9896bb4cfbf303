// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.Optional;

import io.synod.memory.Memberships;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.ReplicaView;

/**
 * Simulates an operator who changes the membership: adds, promotes, demotes and removes members, and replaces machines
 * that have lost their disks. A refused change is abandoned after a few attempts, unless it is part of a replacement.
 */
public final class SimOperator
{
    private static final int TRIES = 40;

    private final SimCluster cluster;
    /** The set of machines that were lost or removed, and wait to be admitted as new members. */
    private long waiting;
    /** The set of lost machines whose replacements are to be promoted to voters. */
    private long wanted;
    private boolean isAtWork;
    private boolean isWatching;

    SimOperator(final SimCluster cluster)
    {
        this.cluster = cluster;
    }

    /** Whether the membership may differ from the initial one. */
    public boolean isAtWork()
    {
        return isAtWork;
    }

    /** Whether the operator still requests an admission or a promotion. A promotion might never be granted. */
    public boolean isAsking()
    {
        return (waiting | wanted & cluster.chosen.membership().learners()) != MemberSet.EMPTY;
    }

    /** Resets the state after a restore, which makes all machines new voters. */
    void restore()
    {
        waiting = MemberSet.EMPTY;
        wanted = MemberSet.EMPTY;
    }

    /** Makes the change that {@code choice} selects. Retries, because a leader's refusal may be temporary. */
    void change(final int choice)
    {
        isAtWork = true;
        change(choice, TRIES);
    }

    /** Proposes a new membership with the same members, as happens when an address or a priority changes. */
    public void renew()
    {
        isAtWork = true;
        cluster.leader().ifPresent(leader ->
        {
            final Membership now = leader.replica().view().membership();
            propose(leader, now.voters(), now.learners(), 1);
        });
    }

    private void change(final int choice, final int tries)
    {
        final int changesBefore = cluster.chosen.membershipChanges();
        cluster.leader().ifPresent(leader -> change(leader, choice));
        cluster.events.after(cluster.options.timing().heartbeatIntervalNs(), () ->
        {
            final boolean isOver = cluster.events.nowNs() >= cluster.options.safetyNs();
            if (tries > 0 && !isOver && cluster.chosen.membershipChanges() == changesBefore)
            {
                change(choice, tries - 1);
            }
        });
    }

    private void change(final SimMember leader, final int choice)
    {
        final int memberId = choice % cluster.options.memberCount();
        final int kind = choice / cluster.options.memberCount() % 8;
        final Membership now = leader.replica().view().membership();
        if (kind == 7)
        {
            // Changes several voters at once. The leader must refuse that, unless old and new quorums intersect.
            propose(leader, now.members() & choice >>> 3 | MemberSet.of(leader.memberId), MemberSet.EMPTY, choice);
        }
        else if (!now.isMember(memberId) || kind == 0 && leader.memberId != memberId)
        {
            lose(memberId, now);
        }
        else if (now.isVoter(memberId))
        {
            propose(leader, now.voters() & ~MemberSet.of(memberId),
                kind < 3 ? now.learners() : MemberSet.with(now.learners(), memberId), choice);
        }
        else
        {
            propose(leader, kind < 3 ? now.voters() : MemberSet.with(now.voters(), memberId),
                MemberSet.without(now.learners(), memberId), choice);
        }
    }

    /**
     * Destroys a machine and its disk, and schedules a replacement. Does nothing if too few other voters have the log,
     * or if a membership change is pending. A paused leader may have such a change in its input queue, so it also
     * prevents this.
     */
    private void lose(final int memberId, final Membership now)
    {
        final long others = now.voters() & ~(waiting | wanted) & ~MemberSet.of(memberId);
        final long upToDate = cluster.members.stream()
            .filter(member -> MemberSet.contains(others, member.memberId) && isSettled(member, now)).count();
        if (upToDate < now.quorum().both() || cluster.chosen.isMembershipUndecided() ||
            cluster.members.stream().anyMatch(member -> member.leads() && member.isPaused()) ||
            cluster.chosen.membership().epoch() != now.epoch())
        {
            return;
        }
        cluster.member(memberId).dieForGood();
        waiting = MemberSet.with(waiting, memberId);
        wanted = MemberSet.with(wanted, memberId);
        if (!isWatching)
        {
            isWatching = true;
            watch();
        }
    }

    /** Whether a machine has durably stored everything that was decided before the current membership. */
    private static boolean isSettled(final SimMember member, final Membership now)
    {
        // A member that has not started yet has no replica.
        final ReplicaView view = member.replica() == null ? null : member.replica().view();
        return view != null && view.currentMembership().epoch() == now.epoch() &&
            view.markedThrough() >= view.currentMembership().fromSlot() &&
                view.durablePosition() >= view.markPosition();
    }

    /** Periodically admits and promotes replacements for lost machines, as a node with {@code autoReplace} does. */
    private void watch()
    {
        cluster.events.after(cluster.options.timing().leaderTimeoutNs() / 2, this::watch);
        for (int id = MemberSet.first(waiting); id != MemberSet.NOBODY; id = MemberSet.next(waiting, id))
        {
            admit(id);
        }
        cluster.leader().ifPresent(this::replaceStranded);
        cluster.leader().ifPresent(this::promote);
    }

    /**
     * Replaces a member that can never find the cluster again, because all peers that it knows have left or been
     * replaced.
     */
    private void replaceStranded(final SimMember leader)
    {
        cluster.members.stream()
            .filter(member -> member.isAlive() && member != leader && !MemberSet.contains(waiting, member.memberId))
            .filter(member -> knowsNobody(member.memberId, member.replica().view().currentMembership()))
            .findFirst()
            .ifPresent(member -> lose(member.memberId, leader.replica().view().membership()));
    }

    private boolean knowsNobody(final int memberId, final CurrentMembership membership)
    {
        final long peers = MemberSet.without(membership.get().members(), memberId);
        return peers != MemberSet.EMPTY && cluster.members.stream()
            .filter(peer -> MemberSet.contains(peers, peer.memberId))
            .filter(peer -> !peer.isDeadForGood() || cluster.chosen.membership().isMember(peer.memberId))
            .noneMatch(peer -> membership.digest(peer.memberId) == peer.origin.digest());
    }

    private void admit(final int memberId)
    {
        final int incarnation = cluster.member(memberId).origin.incarnation() + 1;
        final long digest = MemberOrigin.digestOf(memberId, incarnation);
        final Optional<SimMember> sponsor = cluster.members.stream()
            .filter(SimMember::isAlive)
            .filter(member -> member.replica().view().membership().isMember(memberId))
            .filter(member -> member.replica().view().currentMembership().digest(memberId) == digest)
            .findFirst();
        if (sponsor.isPresent())
        {
            final CurrentMembership membership = sponsor.get().replica().view().currentMembership();
            waiting = MemberSet.without(waiting, memberId);
            cluster.replace(
                new MemberOrigin(memberId, incarnation, membership.description(), membership.fromSlot(), null));
            return;
        }
        cluster.leader().ifPresent(leader ->
        {
            final Membership now = leader.replica().view().membership();
            if (cluster.events.nowNs() % 3 == 0 && now.isVoter(memberId))
            {
                // Try to give the replacement the lost member's vote at once. The leader must refuse that.
                propose(leader, now.voters(), now.learners(), 1);
                return;
            }
            propose(leader, MemberSet.without(now.voters(), memberId), MemberSet.with(now.learners(), memberId), 1);
        });
    }

    private void promote(final SimMember leader)
    {
        final Membership now = leader.replica().view().membership();
        wanted &= ~now.voters() | waiting;
        final int next = MemberSet.first(wanted & now.learners() & ~waiting);
        if (next != MemberSet.NOBODY)
        {
            propose(leader, MemberSet.with(now.voters(), next), MemberSet.without(now.learners(), next), 1);
        }
    }

    public void propose(final SimMember leader, final long voters, final long learners, final int choice)
    {
        final CurrentMembership membership = leader.replica().view().currentMembership();
        final int count = MemberSet.size(voters);
        if (count == 0)
        {
            return;
        }
        final int phase1 = 1 + choice % count;
        final Quorum quorum = choice % 5 == 0 ? new Quorum(count, phase1, count + 1 - phase1) : Quorum.majority(count);
        final long[] digests = Memberships.digests();
        for (int id = 0; id < cluster.options.memberCount(); id++)
        {
            final int incarnation = cluster.member(id).origin.incarnation();
            digests[id] = MemberOrigin.digestOf(id, MemberSet.contains(waiting, id) ? incarnation + 1 : incarnation);
        }
        final Membership next = new Membership(membership.epoch() + 1, voters, learners, quorum);
        leader.input(() -> leader.replica().changeMembership(cluster.encode(next, digests)));
    }
}
