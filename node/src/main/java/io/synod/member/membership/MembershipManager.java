// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.io.IOException;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.member.config.MemberConfig;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.transport.AdmissionSender;
import io.synod.transport.Admissions;
import io.synod.transport.HelloInbox;
import io.synod.transport.aeron.PeerLinks;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;

/**
 * Manages membership changes on a member: tracks applicants (nodes that ask to join or to change their address),
 * proposes operators' changes, promotes the learners that replace voters, and writes each new membership to its file.
 * The safety rules are in the core ({@code docs/internals/protocol-membership.md} 11).
 */
public final class MembershipManager implements Admissions, HelloInbox
{
    private static final long INTERVAL_NS = 1_000_000_000L;

    /** How long a member must have been unreachable before its new address is written to the log. */
    private static final long MOVED_NS = 2 * INTERVAL_NS;

    /** How long a member must have been silent before it is replaced automatically. */
    private static final long LOST_NS = 5 * INTERVAL_NS;

    /**
     * A removed member that hears from no voter stops after this time, or after {@link #CONFIRMED_REMOVAL_NS} if a peer
     * has confirmed the removal.
     */
    private static final long UNCONFIRMED_REMOVAL_NS = 60_000_000_000L;
    private static final long CONFIRMED_REMOVAL_NS = 5 * INTERVAL_NS;

    /** The retry interval for writing the membership file. A disk may stay full for long, and each attempt blocks. */
    private static final long REWRITE_NS = 1_000_000_000L;

    private final int memberId;
    private final boolean isNamed;
    private final String ownAddress;
    private final String configured;
    private final Replica replica;
    private final ReplicaView view;
    private final CurrentMembership membership;
    private final AdmissionSender sender;
    private final Formation.HelloSender hellos;
    private final MembershipFile file;
    private final long formation;
    private final long leaderTimeoutNs;
    private final long leaderlessRestNs;
    private final int windowSlots;
    private final Applicants applicants = new Applicants();
    private final MemberStreams streams;
    private int seenEpoch;
    private long seenNs;
    private final Consumer<Throwable> reports;
    private final Membership initial;
    private int writtenEpoch;
    /** When to retry after the file could not be written. */
    private long writableNs = Long.MIN_VALUE;
    private long triedNs;
    private long removedNs = Long.MAX_VALUE;
    /** The newest epoch in which, according to a peer, this node is not a member. */
    private int goneEpoch;
    private long nowNs;
    private MemberControl control;
    private boolean isLeadingFirst;

    public MembershipManager(
        final MemberConfig config,
        final Replica replica,
        final PeerLinks peers,
        final BootstrapSenders senders,
        final KnownMembers initial,
        final Consumer<Throwable> reports)
    {
        this.reports = reports;
        hellos = senders.hellos();
        leaderTimeoutNs = config.replica().timing().leaderTimeoutNs();
        leaderlessRestNs = config.tuning().leaderlessRestNs();
        windowSlots = config.replica().limits().windowSlots();
        memberId = config.memberId();
        isNamed = config.isNamed();
        configured = config.members().toString();
        ownAddress = config.members().address(memberId).endpoint();
        this.replica = replica;
        sender = senders.admissions();
        view = replica.view();
        membership = view.currentMembership();
        formation = initial.formation();
        file = new MembershipFile(config.directory());
        this.initial = CurrentMembership.membershipIn(initial.description());
        writtenEpoch = this.initial.epoch();
        streams = new MemberStreams(config, view, peers);
        seenEpoch = membership.epoch();
        applicants.onMembership(membership);
    }

    /** Sets the object through which other threads request membership changes. Call this before the first iteration. */
    public void takeOrdersFrom(final MemberControl newControl)
    {
        control = newControl;
        control.onDurable(initial, membership.priority(memberId, MembershipDescriptor.OWN_PRIORITY));
        isLeadingFirst = control.leadsFirst();
    }

    /** The membership; null if it has not changed since the cluster was formed. */
    public ClusterMembers members()
    {
        return streams.members();
    }

    /** The membership, in the format of the option {@code members}. */
    public String addresses()
    {
        return members() == null ? configured : members().addresses();
    }

    public void work(final long now)
    {
        nowNs = now;
        if (membership.epoch() != seenEpoch)
        {
            seenEpoch = membership.epoch();
            seenNs = now;
            applicants.onMembership(membership);
        }
        if (membership.epoch() != streams.followedEpoch() && now - seenNs >= leaderTimeoutNs)
        {
            // Adjust the streams after a delay, so that a removed or replaced member can still learn of the change.
            streams.follow();
        }
        if (view.isRemoved() || isReportedGone())
        {
            leave();
            return;
        }
        removedNs = Long.MAX_VALUE;
        if (writtenEpoch < membership.epoch())
        {
            write();
        }
        if (now - triedNs >= INTERVAL_NS)
        {
            triedNs = now;
            streams.findPeers();
            streams.closeToNonMembers(id -> !applicants.isThere(id, nowNs));
            announceAddress();
            promoteNext();
        }
    }

    /**
     * Executes the changes that the node's other threads have requested. Call this after the replica's iteration, which
     * updates the replica's clock. After a sleep that clock is stale, so a leadership transfer that started before the
     * update would time out immediately.
     */
    public int carryOutOrders()
    {
        int count = 0;
        if (isLeadingFirst)
        {
            // Campaign at once: a normal election would first wait for two heartbeats.
            isLeadingFirst = false;
            count += view.promisedBallot() == Ballot.NONE && replica.campaign() ? 1 : 0;
        }
        // Take only the orders that are already queued. A caller that repeats its order would otherwise starve the
        // other logs.
        for (int left = control.orderCount(); left > 0; left--, count++)
        {
            carryOut(control.takeOrder());
        }
        return count;
    }

    /**
     * Executes an order. A leadership transfer to a lagging member is skipped, because commands would be blocked until
     * that member has caught up.
     */
    private void carryOut(final MemberControl.Order order)
    {
        if (replica.role() != Role.LEADER || order.epoch() != membership.epoch())
        {
            return;
        }
        control.onStranded(view.stranded());
        if (order.change() == null)
        {
            propose(table(), MemberSet.NOBODY);
        }
        else if (order.change().change() != MemberChange.TRANSFER || hasCaughtUp(order.change().memberId()))
        {
            change(order.change());
        }
    }

    private boolean hasCaughtUp(final int id)
    {
        return view.priorityOf(id) != Heartbeat.NOT_READY &&
            view.decidedThroughOf(id) >= replica.decidedThrough() - windowSlots;
    }

    /** Returns how long the next call of {@link #work} can wait if no message arrives; see {@link Replica#restNs}. */
    public long restNs()
    {
        final boolean isChanging = membership.epoch() != streams.followedEpoch() || writtenEpoch < membership.epoch() ||
            isReportedGone() || replica.role() == Role.LEADER && hasNextVoters();
        if (isChanging)
        {
            return leaderTimeoutNs;
        }
        return view.isLeaderAlive() ? Replica.UNTIL_WOKEN : leaderlessRestNs;
    }

    private boolean hasNextVoters()
    {
        return membership.get().learners() != MemberSet.EMPTY && table().nextVoters() != MemberSet.EMPTY;
    }

    /**
     * Writes the membership for the next startup, once the journal durably records it as decided. A removed member
     * keeps the last membership that it belonged to, because an election may still need its vote.
     */
    private void write()
    {
        if (view.markedThrough() < membership.fromSlot() || view.durablePosition() < view.markPosition() ||
            nowNs < writableNs)
        {
            return;
        }
        final IOException refused =
            file.tryWrite(new KnownMembers(membership.description(), membership.fromSlot(), formation));
        if (refused == null)
        {
            writtenEpoch = membership.epoch();
            control.onDurable(membership.get(), membership.priority(memberId, MembershipDescriptor.OWN_PRIORITY));
            return;
        }
        writableNs = nowNs + REWRITE_NS;
        control.freeSpace();
        reports.accept(new IOException("the file 'membership' cannot be written now, and will be retried: " +
            refused, refused));
    }

    /** While there is no leader, sends this member's address to the peers, which may have an outdated address. */
    private void announceAddress()
    {
        final long others = view.isLeaderAlive() ? MemberSet.EMPTY : membership.peersOf(memberId);
        for (int id = MemberSet.first(others); id != MemberSet.NOBODY; id = MemberSet.next(others, id))
        {
            // A named log uses the node's addresses, so it need not announce any. It still sends the announcement to
            // silent peers, because their reply may reveal that this replica was removed.
            if (!isNamed || !view.isHeard(id))
            {
                sender.sendApplication(id, ownAddress, false);
            }
        }
    }

    /** On the leader, tries to promote a learner that is meant to replace a voter. */
    private void promoteNext()
    {
        final MemberTable table = table();
        final long next = replica.role() == Role.LEADER ? table.nextVoters() : MemberSet.EMPTY;
        for (int id = MemberSet.first(next); id != MemberSet.NOBODY; id = MemberSet.next(next, id))
        {
            if (change(new MemberOrder(MemberChange.PROMOTE, id)) >= 0)
            {
                return;
            }
        }
    }

    private void leave()
    {
        removedNs = Math.min(removedNs, nowNs);
        boolean isAlone = true;
        for (int id = MemberSet.first(membership.voters()); id != MemberSet.NOBODY;
            id = MemberSet.next(membership.voters(), id))
        {
            isAlone &= !view.isHeard(id);
        }
        final long waitNs = isReportedGone() ? CONFIRMED_REMOVAL_NS : UNCONFIRMED_REMOVAL_NS;
        if (isAlone && nowNs - removedNs >= waitNs && !view.checkMayShutDown())
        {
            throw new ConfigException(
                isReportedGone() ? Prospect.REMOVED : Prospect.LATER, "members: member " + memberId +
                " was removed from the cluster, or replaced, and no longer hears any member. If the cluster is " +
                "working, this data directory is obsolete. If not, restart this member: the others may need its vote " +
                "to complete the change.");
        }
        if (view.checkMayShutDown())
        {
            throw new ConfigException(Prospect.REMOVED, "members: member " + memberId + " was removed from the " +
                "cluster, or replaced. Its data directory is obsolete. To rejoin as a new member, start with an " +
                "empty directory and --join.");
        }
    }

    @Override
    public void onHello(
        final int from, final long incarnationDigest, final boolean wantsAnswer, final long origin, final long[] known)
    {
        if (wantsAnswer && membership.fromSlot() == Slot.NONE)
        {
            hellos.sendHello(from, false, CurrentMembership.digestsIn(membership.description()));
        }
        else if (wantsAnswer)
        {
            // Reply with the current membership, because the peer must not start with the outdated initial one.
            sender.sendAdmission(from, membership.fromSlot(), formation, membership.description());
        }
    }

    @Override
    public void onApplication(
        final int from, final long incarnationDigest, final String address, final boolean autoReplace)
    {
        // A named log admits applicants without an operator. A late request of a deleted replica must not displace
        // the replica that has replaced it, which would never learn of that.
        if (from == memberId || isNamed && applicants.isReplaced(from, incarnationDigest, membership))
        {
            return;
        }
        applicants.onApplication(from, incarnationDigest, address, nowNs);
        if (!membership.get().isMember(from))
        {
            replyToNonMember(from);
            return;
        }
        if (membership.digest(from) == incarnationDigest)
        {
            sender.sendAdmission(from, membership.fromSlot(), formation, membership.description());
            if (!streams.isReached(from) && applicants.waitedNs(from, nowNs) >= MOVED_NS)
            {
                proposeAddress(from);
            }
        }
        else if (view.isHeard(from))
        {
            applicants.restartWait(from, nowNs);
        }
        else if (membership.digest(from) == MembersFile.NOT_MET ||
            autoReplace && applicants.waitedNs(from, nowNs) >= LOST_NS)
        {
            change(new MemberOrder(MemberChange.ADMIT, from));
        }
    }

    /** Sends the membership to a non-member. A member removed while it was down would otherwise wait forever. */
    private void replyToNonMember(final int id)
    {
        if (applicants.isThere(id, nowNs) && applicants.waitedNs(id, nowNs) >= MOVED_NS)
        {
            streams.openToNonMember(id, applicants.address(id));
            sender.sendAdmission(id, membership.fromSlot(), formation, membership.description());
        }
    }

    /** Proposes a member's new address, if the one that it has announced differs from the one in the log. */
    private void proposeAddress(final int id)
    {
        final MemberTable table = table();
        if (applicants.isThere(id, nowNs) && !applicants.address(id).equalsIgnoreCase(table.address(id)))
        {
            table.set(id, applicants.digest(id), applicants.address(id));
            propose(table, id);
        }
    }

    @Override
    public void onAdmission(
        final int from, final long fromSlot, final long admittedFormation, final DirectBuffer description)
    {
        // Only a removal matters here. A current member learns the membership from its log.
        if (admittedFormation == formation &&
            CurrentMembership.digestsIn(description)[memberId] != membership.digest(memberId))
        {
            goneEpoch = Math.max(goneEpoch, MembershipDescriptor.epoch(description, 0));
        }
    }

    /**
     * Whether a peer has reported that this member was removed. False again once this member's log has reached the
     * epoch of that report.
     */
    private boolean isReportedGone()
    {
        return goneEpoch > membership.epoch();
    }

    /** Proposes an operator's change. Returns the slot of the change, or a code of {@link Proposal}. */
    public long change(final MemberOrder order)
    {
        final int id = order.memberId();
        final MemberTable table = table();
        switch (order.change())
        {
            case ADMIT ->
            {
                return admit(id, table, table.isVoter(id) || MemberSet.contains(table.nextVoters(), id));
            }
            case ADMIT_LEARNER ->
            {
                if (!MemberSet.contains(table.nextVoters(), id))
                {
                    return admit(id, table, false);
                }
                table.learn(id, false);
            }
            case TRANSFER ->
            {
                return replica.transferLeadership(id);
            }
            case PROMOTE ->
            {
                if (!table.isLearner(id))
                {
                    return Proposal.NO_CHANGE;
                }
                table.vote(id);
            }
            case DEMOTE ->
            {
                if (!table.isVoter(id) && !MemberSet.contains(table.nextVoters(), id))
                {
                    return Proposal.NO_CHANGE;
                }
                table.learn(id, false);
            }
            case REMOVE ->
            {
                return remove(id, table);
            }
            case PRIORITY ->
            {
                if (!MemberSet.contains(table.members(), id) || table.priority(id) == order.priority())
                {
                    return Proposal.NO_CHANGE;
                }
                table.prioritize(id, order.priority());
            }
            default -> throw new AssertionError(order);
        }
        return propose(table, MemberSet.NOBODY);
    }

    private long remove(final int id, final MemberTable table)
    {
        if (!MemberSet.contains(table.members(), id))
        {
            return Proposal.NO_CHANGE;
        }
        table.remove(id);
        // The node can delay a removal until the member's replicas of named logs have moved elsewhere. Return
        // MEMBERSHIP_OLD meanwhile, because clients retry on that code. Skip this check for the last
        // voter, as its replicas have nowhere to move: propose() rejects that removal with the real reason.
        final boolean mayGo = table.voters() == MemberSet.EMPTY || control.mayRemove(id);
        return mayGo ? propose(table, MemberSet.NOBODY) : Proposal.MEMBERSHIP_OLD;
    }

    private long admit(final int id, final MemberTable table, final boolean isNextVoter)
    {
        if (!applicants.isThere(id, nowNs))
        {
            // An admitted learner stops sending join requests once it has found the leader.
            return table.isLearner(id) && view.isHeard(id) ? Proposal.NO_CHANGE : Proposal.NO_APPLICANT;
        }
        if (MemberSet.contains(table.members(), id) && table.digest(id) == applicants.digest(id))
        {
            // Already admitted: it sends join requests only to find the leader.
            return table.isLearner(id) ? Proposal.NO_CHANGE : Proposal.NO_APPLICANT;
        }
        if (isNamed && table.isLearner(id) && !applicants.hasPersisted(id))
        {
            // The catalog may still list the learner as an applicant, and the request may be a deleted replica's.
            return Proposal.NO_APPLICANT;
        }
        table.learn(id, isNextVoter);
        table.set(id, applicants.digest(id), applicants.address(id));
        return propose(table, id);
    }

    /** Whether this member is a learner that becomes a voter once it has caught up. */
    public boolean isNextVoter()
    {
        return MemberSet.contains(table().nextVoters(), memberId);
    }

    private MemberTable table()
    {
        return MemberTable.of(membership.description());
    }

    /** Proposes a membership. {@code atNewAddress} is the member whose address is new, or {@link MemberSet#NOBODY}. */
    private long propose(final MemberTable table, final int atNewAddress)
    {
        if (table.voters() == MemberSet.EMPTY)
        {
            return Proposal.LEADER_LEAVES;
        }
        if (atNewAddress != MemberSet.NOBODY && table.isTaken(atNewAddress))
        {
            return Proposal.ADDRESS_TAKEN;
        }
        return replica.changeMembership(
            table.describe(membership.epoch() + 1, Quorum.majority(MemberSet.size(table.voters()))));
    }
}
