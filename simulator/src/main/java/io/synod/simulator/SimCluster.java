// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.agrona.collections.Long2LongHashMap;

import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.ReplicaView;
import io.synod.simulator.check.ChosenLog;
import io.synod.simulator.check.MemberChecker;
import io.synod.simulator.check.OrderChecker;

/**
 * A simulated cluster that replicates one log: its members, clients, network and cluster-wide checkers. It is built
 * from the options that a run's seed determines.
 */
final class SimCluster
{
    final SimOptions options;
    final EventQueue events;
    /** The nodes that this log shares with other logs; null if each member has its own machine. */
    final SimNodes nodes;
    final int logId;
    /**
     * Null if all members exist from the start. Otherwise the log begins without members, the caller adds them with
     * {@link #replace}, and this callback runs after each step of a member.
     */
    final Consumer<SimMember> afterStep;
    final ChosenLog chosen;
    /** Null if the members have no state machine. */
    final MachineSource application;
    final OrderChecker order;
    final SimNetwork network;
    final Trace trace;
    final List<SimMember> members = new ArrayList<>();
    private final List<SimClientService> services = new ArrayList<>();
    private final Long2LongHashMap runOfBallot = new Long2LongHashMap(0);
    final SimClients clients;
    final SimOperator operator;
    final SimRestores restores;
    /** Increases with each restore from a backup, so that clients can detect that the cluster was replaced. */
    long formation = 1;
    /** Whether the members that start from now on run a {@link io.synod.replica.HistoryCheck}. */
    boolean checksHistories = Boolean.getBoolean("synod.history");

    SimCluster(final SimOptions options, final MachineSource application, final Consumer<String> lines)
    {
        this(options, application, null, 0, null, lines);
    }

    SimCluster(
        final SimOptions options,
        final MachineSource application,
        final SimNodes nodes,
        final int logId,
        final Consumer<SimMember> afterStep,
        final Consumer<String> lines)
    {
        this.options = options;
        this.nodes = nodes;
        this.logId = logId;
        this.afterStep = afterStep;
        events = nodes == null ? new EventQueue() : nodes.events;
        this.application = application;
        order = new OrderChecker(application == null);
        chosen = new ChosenLog(options.membership());
        trace = new Trace(events, lines);
        trace.options(options.membership());
        final SimNetwork.Receiver receiver = (to, frame, length) -> members.get(to).onFrame(frame, length);
        network = nodes == null ?
            new SimNetwork(options, events, receiver) : new SimNetwork(options, nodes.network, receiver);
        for (int i = 0; i < options.memberCount(); i++)
        {
            services.add(new SimClientService(this, i));
            members.add(
                newMember(afterStep == null ? MemberOrigin.first(i, options.membership()) : MemberOrigin.absent(i)));
        }
        operator = new SimOperator(this);
        restores = new SimRestores(this);
        clients = new SimClients(this);
        if (nodes != null)
        {
            // Applications cannot release the commands of a named log for truncation.
            clients.releases.finish();
        }
    }

    private SimMember newMember(final MemberOrigin origin)
    {
        final MemberChecker checker = new MemberChecker(
            origin.memberId(), origin.incarnation(), origin.digest(), chosen, order, runOfBallot, this::led);
        return new SimMember(this, origin, checker, services.get(origin.memberId()));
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
        final SimMember member = newMember(origin);
        members.set(origin.memberId(), member);
        if (member.sharesDisk())
        {
            member.start();
        }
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

    SimMember member(final int memberId)
    {
        return members.get(memberId);
    }

    /**
     * Whether a member must converge: it is in {@code core}, the set of healed members, and has not been removed. A
     * removed member need not converge, even if it is unaware of its removal.
     */
    boolean isIn(final long core, final SimMember member)
    {
        return MemberSet.contains(core, member.memberId) && !member.isDeadForGood() &&
            chosen.names(member.memberId, member.origin.digest());
    }

    Stream<SimMember> membersOf(final long core)
    {
        return members.stream().filter(member -> isIn(core, member));
    }

    long setOf(final Predicate<SimMember> test)
    {
        return members.stream().filter(test).mapToLong(member -> MemberSet.of(member.memberId))
            .reduce(MemberSet.EMPTY, (a, b) -> a | b);
    }

    Optional<SimMember> leader()
    {
        return members.stream().filter(SimMember::leads)
            .max(Comparator.comparingLong(member -> member.replica().leaderBallot()));
    }

    String describe(final long core)
    {
        final StringBuilder text = new StringBuilder("not converged").append(clients.describe());
        membersOf(core).forEach(member -> text.append("; ").append(member.describe()));
        return text.toString();
    }
}
