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
import io.synod.quorum.Group;
import io.synod.replica.ReplicaView;
import io.synod.simulator.check.ChosenLog;
import io.synod.simulator.check.MemberChecker;
import io.synod.simulator.check.OrderChecker;

/** A simulated cluster, built from the options of a seed: members, clients, network and global checkers. */
final class SimCluster
{
    final SimOptions options;
    final EventQueue events;
    /** The nodes that host this log; null if each member has its own machine. */
    private final SimNodes nodes;
    private final int logId;
    private final Consumer<SimMember> afterStep;
    final ChosenLog chosen;
    private final MachineSource application;
    final OrderChecker order;
    final SimNetwork network;
    final Trace trace;
    final List<SimMember> members = new ArrayList<>();
    private final List<SimClientService> services = new ArrayList<>();
    private final Long2LongHashMap runOfBallot = new Long2LongHashMap(0);
    final SimClients clients;
    final SimOperator operator;
    final SimRestores restores;

    /**
     * The nodes that host a log.
     *
     * @param afterStep null if each node has a member from the start. Otherwise the log begins without members, the
     *                  caller adds them with {@link #replace}, and this is called after each of their steps.
     */
    record Hosting(SimNodes nodes, int logId, Consumer<SimMember> afterStep)
    {
    }

    SimCluster(final SimOptions options, final Consumer<String> lines)
    {
        this(options, null, lines);
    }

    /** Members host the state machines of an application, if there is one. */
    SimCluster(final SimOptions options, final MachineSource application, final Consumer<String> lines)
    {
        this(options, application, null, lines);
    }

    /** Creates a cluster that shares its nodes with other logs, unless {@code hosting} is null. */
    SimCluster(
        final SimOptions options,
        final MachineSource application,
        final Hosting hosting,
        final Consumer<String> lines)
    {
        this.options = options;
        nodes = hosting == null ? null : hosting.nodes();
        logId = hosting == null ? 0 : hosting.logId();
        afterStep = hosting == null ? null : hosting.afterStep();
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
            final int memberId = i;
            services.add(new SimClientService(
                i, options, application, logId != 0, () -> members.get(memberId).pollClients()));
            services.get(i).formation(1);
            members.add(born(afterStep == null ? SimBirth.first(i, options.membership()) : SimBirth.absent(i)));
        }
        operator = new SimOperator(this);
        restores = new SimRestores(this);
        clients = new SimClients(options, events, members, order);
        if (nodes != null)
        {
            clients.releaseNothing();
        }
    }

    private SimMember born(final SimBirth birth)
    {
        final MemberChecker checker = new MemberChecker(
            birth.memberId(), birth.incarnation(), birth.digest(), chosen, order, runOfBallot, this::led);
        final SimMember.Place place =
            new SimMember.Place(nodes == null ? null : nodes.all.get(birth.memberId()), logId, network, afterStep);
        return new SimMember(birth, options, events, place, checker, trace, services.get(birth.memberId()));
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
    void replace(final SimBirth birth)
    {
        final SimMember member = born(birth);
        members.set(birth.memberId(), member);
        clients.onReplaced(member);
        if (member.sharesDisk())
        {
            member.start();
        }
    }

    /**
     * Replaces the cluster with a restored one that has this initial membership and the log through {@code lastSlot}.
     * The formation lets clients detect that the cluster is a different one.
     */
    void replaceAll(final List<SimBirth> births, final long lastSlot, final Group membership, final long formation)
    {
        members.forEach(SimMember::dieForGood);
        chosen.restore(lastSlot, membership);
        order.restore(lastSlot);
        runOfBallot.clear();
        services.forEach(service -> service.formation(formation));
        operator.restore();
        clients.restore();
        births.forEach(this::replace);
    }

    SimMember member(final int memberId)
    {
        return members.get(memberId);
    }

    /** Runs events until the virtual time reaches the limit. */
    void runUntil(final long limitNs)
    {
        boolean goesOn = true;
        while (goesOn)
        {
            goesOn = events.step(limitNs);
        }
    }

    /** Whether a member of the core set must converge. A removed member need not, even if it is unaware of that. */
    boolean isIn(final long core, final SimMember member)
    {
        return MemberSet.contains(core, member.memberId) && !member.isDeadForGood() &&
            chosen.names(member.memberId, member.birth.digest());
    }

    /** The members that are {@linkplain #isIn in} a core. */
    Stream<SimMember> membersOf(final long core)
    {
        return members.stream().filter(member -> isIn(core, member));
    }

    /** The members that satisfy a predicate, as a {@link MemberSet}. */
    long setOf(final Predicate<SimMember> test)
    {
        return members.stream().filter(test).mapToLong(member -> MemberSet.of(member.memberId))
            .reduce(MemberSet.EMPTY, (a, b) -> a | b);
    }

    /** Of the members that think they lead, the one with the highest ballot. */
    Optional<SimMember> leader()
    {
        return members.stream().filter(SimMember::leads)
            .max(Comparator.comparingLong(member -> member.replica().leaderBallot()));
    }

    /** Describes the members of the core set for a failure report. */
    String describe(final long core)
    {
        final StringBuilder text = new StringBuilder("not converged").append(clients.describe());
        membersOf(core).forEach(member -> text.append("; ").append(member.describe()));
        return text.toString();
    }
}
