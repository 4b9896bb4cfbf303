// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;

import io.synod.applier.MachinePort;
import io.synod.journal.MappedJournal;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.MembershipManager;
import io.synod.member.metrics.DecisionLatencies;
import io.synod.member.metrics.LogReport;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.server.ClientService;
import io.synod.transport.client.MemberStatus;

/** Publishes a replica's state as metrics, and copies them into status responses. Only for the replica thread. */
final class ReplicaStatus
{
    /** The most versions of named logs in one status. */
    private static final int LISTED_VERSIONS = 10;

    private final Member member;
    private final MemberConfig config;
    private final MappedJournal journal;
    private final MemberMetrics metrics;
    private final AeronResponseLinks links;
    private final Replica replica;
    private final ReplicaView view;
    private final CurrentMembership current;
    private final ClientService service;
    private final MembershipManager membership;
    private final MachinePort machine;
    private final LongSupplier refusedFrames;
    private final LogReport logReport;
    private final DecisionLatencies latencies;
    private final IntToLongFunction ackedThrough;
    private final CaughtUp caughtUp;
    private Role role = Role.FOLLOWER;

    ReplicaStatus(final Member member, final ReplicaParts parts, final LongSupplier refusedFrames)
    {
        this.member = member;
        this.refusedFrames = refusedFrames;
        config = member.config();
        journal = member.journal();
        metrics = member.metrics();
        links = member.links();
        replica = parts.replica();
        view = replica.view();
        current = parts.current();
        service = parts.service();
        membership = parts.membership();
        machine = parts.machine();
        logReport = new LogReport(replica, journal, parts.retention(), member.snapshots().store, metrics);
        final int windowSlots = config.replica().limits().windowSlots();
        latencies = new DecisionLatencies(metrics, config.environment(), config.isNamed() ? 1 : windowSlots);
        ackedThrough = view::ackedThroughOf;
        caughtUp = new CaughtUp(config, machine, replica, membership, metrics);
    }

    /** Times a leader's decisions. Call this once in each step, after the clients' commands were taken. */
    void recordLatencies(final long nowNs)
    {
        if (role == Role.LEADER)
        {
            latencies.onProposed(view.proposedThrough(), service.commands(), nowNs);
            latencies.onProgress(replica.decidedThrough(), MemberSet.without(current.voters(), config.memberId()),
                ackedThrough);
        }
    }

    void publishRole()
    {
        if (replica.role() != role)
        {
            metrics.elections().onRole(role, replica);
            role = replica.role();
            latencies.restart(view.proposedThrough(), service.commands());
            machine.onRole(role);
            metrics.set(Metric.ROLE, role.ordinal());
            if (role == Role.CANDIDATE)
            {
                metrics.increment(Metric.CAMPAIGNS);
            }
        }
    }

    /** Updates the metrics. Status responses are copied from them. */
    void publish()
    {
        publishRole();
        // A ballot without a live leader is published as no leader.
        final long leaderBallot = view.isLeaderAlive() ? replica.leaderBallot() : Ballot.NONE;
        if (leaderBallot != Ballot.NONE)
        {
            metrics.elections().onLeader(leaderBallot, replica);
        }
        metrics.set(Metric.LEADER_BALLOT, leaderBallot);
        metrics.set(Metric.LEADER_DECIDED_THROUGH, leaderBallot == Ballot.NONE || role == Role.LEADER ?
            replica.decidedThrough() : view.decidedThroughOf(Ballot.memberId(leaderBallot)));
        caughtUp.check(leaderBallot);
        member.waiters().onLeader(leaderBallot != Ballot.NONE);
        metrics.set(Metric.MEMBERS, current.get().members());
        metrics.members(membership.addresses());
        metrics.set(Metric.HEARS, heard());
        metrics.set(Metric.PROMISED_BALLOT, view.promisedBallot());
        metrics.set(Metric.ACCEPTED_THROUGH, view.acceptedThrough());
        metrics.set(Metric.DECIDED_SEQUENCE, replica.decidedSequence());
        metrics.set(Metric.TAIL_POSITION, journal.tailPosition());
        metrics.set(Metric.COMMANDS, service.commands());
        metrics.set(Metric.CONNECTIONS, service.connectionCount());
        metrics.set(Metric.SESSIONS, replica.sessions().openSessions());
        metrics.set(Metric.JOURNAL_FULL, replica.isJournalFull() ? 1 : 0);
        metrics.set(Metric.OMITTED_ACKS, service.omittedAcks());
        metrics.set(Metric.REFUSED_CLIENTS, service.refusedClients());
        metrics.set(Metric.HELD_CLIENTS, service.throttledClients());
        metrics.set(Metric.REFUSED_FRAMES, refusedFrames.getAsLong());
        logReport.publish();
        metrics.set(Metric.DECIDED_THROUGH, replica.decidedThrough());
        member.publishDecided(replica.decidedThrough());
    }

    void fill(final MemberStatus status)
    {
        publish();
        metrics.copyTo(status);
        status.namedLogs = metrics.namedLogs(links::maySee);
        status.placement = metrics.placement().abridged(links::reaches);
        metrics.pendingInNamedLogs().stream().filter(version -> links.reaches(version.log()))
            .limit(LISTED_VERSIONS).forEach(status.versions::add);
        status.release = Release.NAME;
        status.featureLevel = member.wiring().level().get();
        status.voters = current.voters();
        status.epoch = current.epoch();
        status.durability = config.desk().durability();
        // Unlike the metric, this names the leader even if it is silent.
        status.leaderBallot = replica.leaderBallot();
        status.faultySlots = journal.faultyCount();
        status.isSealed = member.control().hold().isSealInEffect(view.acceptedThrough(), replica.decidedThrough());
        status.hasHole = view.hasHole();
        final long members = current.get().members();
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            status.peers.add(peer(id, status));
        }
    }

    private MemberStatus.Peer peer(final int memberId, final MemberStatus own)
    {
        if (memberId == config.memberId())
        {
            return new MemberStatus.Peer(
                memberId, true, metrics.get(Metric.HEARS), own.leaderBallot, own.acceptedThrough, own.decidedThrough);
        }
        return new MemberStatus.Peer(
            memberId,
            view.isHeard(memberId),
            view.heardBy(memberId),
            view.leaderBallotOf(memberId),
            view.acceptedThroughOf(memberId),
            view.decidedThroughOf(memberId));
    }

    /** The members that this one hears, itself included. */
    long heard()
    {
        long heard = MemberSet.of(config.memberId());
        final long peers = current.get().members() & ~heard;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.isHeard(peer))
            {
                heard = MemberSet.with(heard, peer);
            }
        }
        return heard;
    }
}
