// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.memory.Memberships;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaView;
import io.synod.simulator.check.ChosenLog;
import io.synod.simulator.check.MemberChecker;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.environment.SimNetwork;
import io.synod.simulator.environment.Trace;
import io.synod.simulator.plan.SimOptions;

/**
 * A simulated cluster that replicates one log: its members, clients, network and cluster-wide checkers. It is built
 * from the options that a run's seed determines.
 */
public final class SimCluster
{
    public final SimOptions options;
    public final EventQueue events;
    /** The machines, which this log may share with others. */
    public final SimNodes nodes;
    public final int logId;
    public final ChosenLog chosen;
    /** Null if the members have no state machine. */
    final MachineSource application;
    public final OrderChecker order;
    public final SimNetwork network;
    public final Trace trace;
    public final List<SimMember> members = new ArrayList<>();
    private final List<ClientSide> services = new ArrayList<>();
    private final Long2LongHashMap runOfBallot = new Long2LongHashMap(0);
    public final SimClients clients;
    public final SimOperator operator;
    public final SimRestores restores;
    /** Increases with each restore from a backup, so that clients can detect that the cluster was replaced. */
    public long formation = 1;

    /** Starts a cluster whose nodes have no other log. */
    public SimCluster(final SimOptions options, final MachineSource application, final Consumer<String> lines)
    {
        this(options, application, null, 0, lines);
        nodes.all.forEach(SimNode::start);
    }

    /** If a catalog places the log, it begins without members: see {@link #admit}. */
    public SimCluster(
        final SimOptions options,
        final MachineSource application,
        final SimNodes shared,
        final int logId,
        final Consumer<String> lines)
    {
        this.options = options;
        this.logId = logId;
        this.application = application;
        events = shared == null ? new EventQueue() : shared.events;
        order = new OrderChecker(application == null);
        chosen = new ChosenLog(options.membership());
        trace = new Trace(events, lines);
        trace.options(options.membership());
        nodes = shared == null ? new SimNodes(options, events, trace, false) : shared;
        nodes.mainLog = logId == 0 ? this : nodes.mainLog;
        network = nodes.network;
        final DirectBuffer first = encode(options.membership(), Memberships.digests());
        for (int i = 0; i < options.memberCount(); i++)
        {
            services.add(new ClientSide(this));
            members.add(null);
            place(new MemberOrigin(i, 0, first, Slot.NONE, null));
        }
        operator = new SimOperator(this);
        restores = new SimRestores(this);
        clients = new SimClients(this);
        if (nodes.hasNamedLogs)
        {
            // Applications cannot release the commands of a named log for truncation.
            clients.releaseNothing();
        }
    }

    /** Encodes a membership. A named log has no option for priorities, so its membership carries them. */
    DirectBuffer encode(final Membership membership, final long[] digests)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        int length = MembershipDescriptor.putHeader(buffer, 0, membership.epoch(), membership.quorum().phase1(),
            membership.quorum().phase2(), membership.voters(), membership.learners());
        final long all = membership.members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            final int at = length;
            length += MembershipDescriptor.putMember(
                buffer, at, digests[id], NodeConfigs.addressOf(id, logId != 0).endpoint());
            if (logId != 0)
            {
                MembershipDescriptor.setPriority(buffer, at, options.priorityOf(id));
            }
        }
        return new UnsafeBuffer(buffer.byteArray(), 0, length);
    }

    /** Gives a node a new directory for this log. With a catalog, it is only a placeholder that never starts. */
    private SimMember place(final MemberOrigin origin)
    {
        final SimNode node = nodes.all.get(origin.memberId());
        final SimMember member = admit(origin, new SimDisk(node, origin.incarnation()));
        if (node.catalogNode == null)
        {
            node.placed.put(logId, member);
        }
        else
        {
            member.disk.isRetired = true;
        }
        return member;
    }

    /** Makes the replica in a directory this log's member on its node. */
    public SimMember admit(final MemberOrigin origin, final SimDisk disk)
    {
        final MemberChecker checker = new MemberChecker(
            origin.memberId(), origin.incarnation(), origin.digest(), chosen, order, runOfBallot, this::led);
        final SimMember member = new SimMember(this, origin, checker, services.get(origin.memberId()), disk);
        members.set(origin.memberId(), member);
        return member;
    }

    private void led(final int memberId, final ReplicaView view)
    {
        trace.led(memberId, view);
        if (application != null)
        {
            application.onLeader(memberId);
        }
    }

    /** Replaces a member that has stopped permanently with a new one. */
    void replace(final MemberOrigin origin)
    {
        place(origin).start();
    }

    /**
     * Replaces all members with members restored from a backup. The restored log ends at {@code lastSlot}, and {@code
     * membership} is its initial membership.
     */
    void replaceAll(final List<MemberOrigin> origins, final long lastSlot, final CurrentMembership membership)
    {
        members.forEach(SimMember::dieForGood);
        chosen.restore(lastSlot, membership);
        order.restore(lastSlot);
        runOfBallot.clear();
        formation++;
        operator.restore();
        clients.restore();
        origins.forEach(this::replace);
    }

    /** Begins as the recovery of another cluster. The survivor's entries count as decided, whether or not they were. */
    public void continueFrom(
        final SimCluster old, final List<MemoryRecord> survived, final long lastSlot, final CurrentMembership founder)
    {
        if (old != null)
        {
            chosen.copy(old.chosen);
            order.copy(old.order);
        }
        survived.stream().filter(record -> record.type() == MemoryRecord.Type.DECIDED_ENTRY).forEach(record ->
        {
            chosen.adopt(record);
            order.adopt(record);
        });
        chosen.restore(lastSlot, founder);
        order.restore(lastSlot);
    }

    public SimMember member(final int memberId)
    {
        return members.get(memberId);
    }

    /**
     * Whether a member must converge: it is in {@code core}, the set of healed members, and has not been removed. A
     * removed member need not converge, even if it is unaware of its removal.
     */
    public boolean isIn(final long core, final SimMember member)
    {
        return MemberSet.contains(core, member.memberId) && !member.isDeadForGood() &&
            chosen.names(member.memberId, member.origin.digest());
    }

    public Stream<SimMember> membersOf(final long core)
    {
        return members.stream().filter(member -> isIn(core, member));
    }

    public long setOf(final Predicate<SimMember> test)
    {
        return members.stream().filter(test).mapToLong(member -> MemberSet.of(member.memberId))
            .reduce(MemberSet.EMPTY, (a, b) -> a | b);
    }

    public Optional<SimMember> leader()
    {
        return members.stream().filter(SimMember::leads)
            .max(Comparator.comparingLong(member -> member.replica().leaderBallot()));
    }

    public String describe(final long core)
    {
        final StringBuilder text = new StringBuilder("not converged").append(clients.describe());
        membersOf(core).forEach(member -> text.append("; ").append(member.describe()));
        return text.toString();
    }

    public SimReport report(final String failure)
    {
        // Logs that share a network leave its counts to the nodes' report.
        final boolean isAlone = !nodes.hasNamedLogs;
        return new SimReport(
            options.seed(),
            failure,
            trace.digest(),
            events.nowNs(),
            members.stream().mapToLong(SimMember::steps).sum(),
            trace.elections(),
            members.stream().mapToLong(SimMember::crashes).sum(),
            isAlone ? network.linkChanges() : 0,
            order.commandCount(),
            order.slotCount(),
            isAlone ? network.sent() : 0,
            members.stream().mapToLong(member -> member.snapshots.truncations).sum(),
            members.stream().mapToLong(member -> member.snapshots.installs()).sum(),
            chosen.membershipChanges(),
            false);
    }
}
