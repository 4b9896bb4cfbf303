// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.applier.ApplierMailbox;
import io.synod.applier.GuardedLimit;
import io.synod.applier.MachineBridge;
import io.synod.applier.VersionReplies;
import io.synod.backup.RestoreMark;
import io.synod.journal.MappedJournal;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.BootstrapSenders;
import io.synod.member.membership.KnownMembers;
import io.synod.member.membership.MembersFile;
import io.synod.member.membership.MembershipManager;
import io.synod.member.metrics.DecisionLatencies;
import io.synod.member.metrics.LogReport;
import io.synod.member.metrics.MemberControl;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.peers.FeatureLevel;
import io.synod.member.storage.MemberSnapshots;
import io.synod.member.storage.OpenFiles;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.retention.RetentionManager;
import io.synod.retention.SnapshotSections;
import io.synod.role.Pulses;
import io.synod.role.StandingLinks;
import io.synod.server.ClientService;
import io.synod.server.MemberServices;
import io.synod.server.RightsCheck;
import io.synod.session.Claimant;
import io.synod.transport.ClockChannel;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SnapshotAdapter;
import io.synod.transport.VersionChannel;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestAdapter;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipStatus;
import io.synod.transport.client.SnapshotAnswer;

/**
 * Contains a member's replica, and the components that connect it with peers, clients and the state machine. {@link
 * MemberDuty} creates it once the cluster has formed.
 */
final class ReplicaState
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    /** The most versions of named logs in one status. */
    private static final int LISTED_VERSIONS = 10;

    private final Member member;
    private final MemberConfig config;
    private final CurrentMembership current;
    private final PeerIdentity identity;
    final MembershipManager membership;
    private final MappedJournal journal;
    private final MemberMetrics metrics;
    private final Replica replica;
    private final ReplicaView view;
    final HistoryWatch history;
    private final PeerAdapter peerAdapter;
    private final RequestAdapter requestAdapter;
    private final ClientService service;
    private final MachineBridge bridge;
    private final ApplierMailbox mailbox;
    private final GuardedLimit limit;
    private final FeatureLevel level;
    private final RetentionManager retention;
    private final LogReport logReport;
    private final DamageReport damage;
    private final SnapshotAdapter snapshotAdapter;
    private final AeronResponseLinks links;
    private final DecisionLatencies latencies;
    private final CaughtUp caughtUp;
    private final IntToLongFunction ackedThrough;
    private long durablePosition;
    private boolean hasPassedQueries;
    private boolean isActive;
    /** The last decided slot for which the applier and the feeder have been woken. */
    private long announcedThrough;
    private Role role = Role.FOLLOWER;

    /** Replays the journal. {@code initial} is the starting membership; the mailbox is null without a state machine. */
    ReplicaState(
        final Member member, final KnownMembers initial, final BootstrapSenders senders, final ApplierMailbox mailbox)
    {
        final MemberSnapshots snapshots = member.snapshots;
        final FrameSink peers = member.wiring.peers();
        config = member.config;
        journal = member.journal;
        metrics = member.metrics;
        this.member = member;
        this.mailbox = mailbox;
        limit = mailbox == null ? GuardedLimit.none() : mailbox.limit();
        level = member.wiring.gate().records().level();
        links = member.links;
        current = initial.newMembership();
        identity = new PeerIdentity(config.peerIdentity(), current);
        replica = new Replica(config.replica(), current, journal,
            new PeerEncoder(identity, peers), decided -> SnapshotSections.newestLog(snapshots.store, 1, decided),
            RestoreMark.read(config.directory()).nextSlot());
        replica.reads().leases(config.readLeaseNs());
        view = replica.view();
        ackedThrough = view::ackedThroughOf;
        final int windowSlots = config.replica().limits().windowSlots();
        latencies = new DecisionLatencies(metrics, SystemNanoClock.INSTANCE, config.isNamed() ? 1 : windowSlots);
        history = new HistoryWatch(member, replica, identity);
        peerAdapter = history.adapter;
        final Services services = new Services();
        membership = new MembershipManager(config, replica, member.wiring.streams().peers(), senders, initial,
            services::hasOlderMember, peerAdapter::versionZeroMembers, snapshots.reports);
        service = new ClientService(replica,
            config.isNamed() ? config.desk() : OpenFiles.limit(config.desk(), OpenFiles.usage()),
            links, links, services);
        service.formation(initial.formation());
        requestAdapter = new RequestAdapter(config.identity(), config.memberId(), links.checked(
            service, this::ownerOf, limit));
        final LiveOptions options = member.options();
        service.limits(options.clients());
        service.requireReaders(options.readers());
        retention = snapshots.newRetentionManager(
            options.retention(), replica, journal, mailbox == null ? null : mailbox.snapshots(), identity, peers);
        logReport = new LogReport(replica, journal, retention, snapshots.store, metrics);
        damage = new DamageReport(member, retention, this::wakeReaders);
        retention.expireBy(member.wiring.clock());
        if (!config.isNamed())
        {
            member.wiring.clock().connect(view, identity, peers, peerAdapter::versionOf);
            member.wiring.gate().connect(current);
        }
        snapshotAdapter = new SnapshotAdapter(identity, retention.inbox());
        bridge = mailbox == null ? null : new MachineBridge(
            mailbox, replica, service, identity, peers, peerAdapter::versionOf, level::require, this::hasLease);
        caughtUp = new CaughtUp(config, bridge, replica, membership, metrics);
    }

    private boolean hasLease()
    {
        readWallClock();
        return replica.reads().isCovered(System.nanoTime());
    }

    /** The node's own wall clock extrapolates from the monotonic clock, so it would notice a suspension too late. */
    private void readWallClock()
    {
        if (config.readLeaseNs() > 0)
        {
            replica.reads().wallClock(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        }
    }

    private void wakeReaders()
    {
        links.feeder.wake();
        if (mailbox != null)
        {
            mailbox.applier().wake();
        }
    }

    private long ownerOf(final long sessionId)
    {
        return sessionId > replica.decidedThrough() ? RightsCheck.UNDECIDED : replica.sessions().ownerOf(sessionId);
    }

    /** Every node is a member of the main log. One that the others have never met is checked when it first arrives. */
    private void raiseFeatureLevel()
    {
        final long members = current.get().members();
        long met = members;
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            met = current.digest(id) == MembersFile.NOT_MET ? MemberSet.without(met, id) : met;
        }
        level.onLowestVersion(peerAdapter.lowestVersion(met));
    }

    Role role()
    {
        return replica.role();
    }

    /** The last slot that this member has, in its journal or in a snapshot. */
    long lastSlot()
    {
        return Math.max(journal.lastSlot(), replica.decidedThrough());
    }

    void onPeerFrame(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (MachineBridge.takes(templateId))
        {
            if (bridge != null)
            {
                bridge.onFrame(buffer, offset, length);
            }
            else if (VersionChannel.takes(templateId))
            {
                new VersionReplies(identity, member.wiring.peers()).onFrame(buffer, offset, length);
            }
        }
        else if (templateId == ClockChannel.TEMPLATE_ID && !config.isNamed())
        {
            member.wiring.clock().onFrame(buffer, offset, length);
        }
        else if (SnapshotAdapter.takes(templateId))
        {
            snapshotAdapter.onFrame(buffer, offset, length);
            links.feeder.wake();
        }
        else
        {
            history.onFrame(templateId, buffer, offset, length);
        }
    }

    boolean onClientFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        // The level may have risen while this log was idle.
        limit.onClusterVersion(level.get());
        return requestAdapter.onFrame(buffer, offset, length);
    }

    int onDurable()
    {
        final long position = journal.durablePosition();
        if (position <= durablePosition)
        {
            return 0;
        }
        durablePosition = position;
        // Publish the position at once. An idle replica does not call publish(), and a stale value would raise an
        // alarm.
        metrics.set(Metric.DURABLE_POSITION, position);
        replica.onDurable(position);
        return 1;
    }

    int work(final long nowNs)
    {
        final boolean hadPassedQueries = hasPassedQueries;
        final LiveOptions options = member.takeChanged();
        if (options != null)
        {
            retention.deleteThrough(options.deletedThrough());
            retention.retain(options.retention(), options.maxBytes());
            service.limits(options.clients());
            service.requireReaders(options.readers());
        }
        retention.release(member.snapshots.released.get());
        readWallClock();
        membership.work(nowNs);
        if (!config.isNamed() && level.floor() < FeatureLevel.AUTOMATIC_FLOOR)
        {
            raiseFeatureLevel();
        }
        limit.onClusterVersion(level.get());
        final int machineWork = bridge == null ? 0 : bridge.work(nowNs);
        final int replicaWork = machineWork +
            member.wiring.clock().run(replica, view, nowNs, service.connectionCount() > 0) +
            membership.carryOutOrders();
        final int passed = bridge == null ? 0 : bridge.passQueries(nowNs);
        damage.work(nowNs);
        final int retentionWork = retention.work(nowNs);
        final boolean hasNewlyDecided = replica.decidedThrough() != announcedThrough;
        publishRole();
        final boolean needsApplier = hasNewlyDecided && bridge != null && !bridge.applyShort();
        final int workCount = replicaWork + passed + retentionWork + service.work(nowNs) + history.work(nowNs);
        if (role == Role.LEADER)
        {
            latencies.onProposed(view.proposedThrough(), service.commands(), nowNs);
            latencies.onProgress(replica.decidedThrough(), MemberSet.without(current.voters(), config.memberId()),
                ackedThrough);
        }
        if (workCount > 0 || hasNewlyDecided)
        {
            publish();
            announcedThrough = replica.decidedThrough();
        }
        member.waiters.onStep(announcedThrough);
        isActive = hasNewlyDecided || machineWork + passed + retentionWork > 0 ||
            view.acceptedThrough() > announcedThrough || metrics.get(Metric.LEADER_BALLOT) == Ballot.NONE;
        // After passing queries to the applier, wake it only in the next iteration, so that the media driver first
        // sends the leadership check for those queries.
        hasPassedQueries = passed > 0;
        if (mailbox != null && (needsApplier || hadPassedQueries))
        {
            mailbox.applier().wake();
        }
        if (hasNewlyDecided && (metrics.get(Metric.SUBSCRIPTIONS) > 0 || retention.isReceiving()))
        {
            links.feeder.wake();
        }
        return workCount;
    }

    /** See {@link MemberDuty#isActive}. */
    boolean isActive()
    {
        return isActive;
    }

    /**
     * Configures the replica for a named log. While such a log is idle, the node's pulses (heartbeats that all its logs
     * share) replace the replica's own heartbeats.
     */
    void enableStandingHeartbeats(final StandingLinks standing)
    {
        replica.enableStandingHeartbeats(standing);
        replica.treatDemotionsAsRemovals();
    }

    void useGraceOf(final Pulses pulses)
    {
        replica.useGraceOf(pulses);
    }

    /** Returns how long the member may sleep after an idle iteration; see {@link Replica#restNs}. */
    long restNs()
    {
        // The order matters. Call retention.restNs(), which reads the applier's progress, before publish(). Call
        // replica.restNs() after publish(), because publish() can make the replica ready to lead.
        final long retentionNs = Math.min(retention.restNs(), damage.restNs());
        // Publish the metrics before sleeping. Without periodic heartbeats, the loss of a peer causes no work, so
        // work() would not publish it.
        publish();
        final long machineNs = bridge == null ? Replica.UNTIL_WOKEN : bridge.restNs();
        final long partsNs =
            Math.min(Math.min(retentionNs, machineNs), Math.min(service.restNs(), membership.restNs()));
        return partsNs == 0 ? 0 : Math.min(Math.min(partsNs, history.restNs()), replica.restNs());
    }

    boolean needsVotes()
    {
        return replica.role() == Role.LEADER && MemberSet.size(current.voters()) > 1;
    }

    /** The number of proposed entries that are not yet decided. Meaningful only on a leader. */
    long undecidedSlots()
    {
        return view.proposedThrough() - replica.decidedThrough();
    }

    /**
     * Transfers leadership to the peer with the best priority. Among equal priorities, the longest log wins. Returns
     * false if this member does not lead, or hears from no peer.
     */
    boolean handOver()
    {
        int best = MemberSet.NOBODY;
        final long peers = MemberSet.without(current.voters(), config.memberId());
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (view.isHeard(peer) && (best == MemberSet.NOBODY || isBetter(peer, best)))
            {
                best = peer;
            }
        }
        return best != MemberSet.NOBODY && replica.handOver(best) >= 0;
    }

    /**
     * Whether {@code peer} is a better next leader than {@code other}. The log id breaks ties, so that a stopping node
     * spreads its logs over its peers.
     */
    private boolean isBetter(final int peer, final int other)
    {
        if (rank(peer) != rank(other))
        {
            return rank(peer) < rank(other);
        }
        final long lead = view.acceptedThroughOf(peer) - view.acceptedThroughOf(other);
        final long hash = config.identity().groupId() * 0x9E3779B97F4A7C15L;
        return lead == 0 ? Long.rotateLeft(hash, 7 * peer) > Long.rotateLeft(hash, 7 * other) : lead > 0;
    }

    private int rank(final int peer)
    {
        return view.priorityOf(peer) == Heartbeat.NOT_READY ? Integer.MAX_VALUE : view.priorityOf(peer);
    }

    private void publishRole()
    {
        if (replica.role() != role)
        {
            metrics.elections().onRole(role, replica);
            role = replica.role();
            latencies.restart(view.proposedThrough(), service.commands());
            if (bridge != null)
            {
                bridge.onRole(role);
            }
            metrics.set(Metric.ROLE, role.ordinal());
            if (role == Role.CANDIDATE)
            {
                metrics.increment(Metric.CAMPAIGNS);
            }
        }
    }

    /** Updates the metrics. Status responses are copied from them. */
    private void publish()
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
        metrics.set(Metric.REFUSED_CLIENTS, service.refusedClients());
        metrics.set(Metric.HELD_CLIENTS, service.throttledClients());
        metrics.set(Metric.REFUSED_FRAMES, peerAdapter.refused() + requestAdapter.refused());
        logReport.publish();
        // Publish this last: threads that see the new value may read the journal up to it.
        metrics.set(Metric.DECIDED_THROUGH, replica.decidedThrough());
    }

    /** The callbacks of {@link ClientService}. */
    private final class Services implements MemberServices
    {
        @Override
        public void fill(final MemberStatus status)
        {
            publish();
            metrics.copyTo(status);
            status.namedLogs = metrics.namedLogs(links::maySee);
            status.placement = metrics.placement().abridged(links::reaches);
            metrics.pendingInNamedLogs().stream().filter(version -> links.reaches(version.log()))
                .limit(LISTED_VERSIONS).forEach(status.versions::add);
            status.release = Release.NAME;
            status.featureLevel = level.get();
            status.voters = current.voters();
            status.epoch = current.epoch();
            status.durability = config.desk().durability();
            // Unlike the metric, this names the leader even if it is silent.
            status.leaderBallot = replica.leaderBallot();
            status.faultySlots = journal.faultyCount();
            status.isSealed = metrics.control().isSealInEffect(view.acceptedThrough(), replica.decidedThrough());
            status.hasHole = view.hasHole();
            final long members = current.get().members();
            for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
            {
                status.peers.add(peer(id, status));
            }
        }

        @Override
        public boolean hasOlderMember()
        {
            return (peerAdapter.versionZeroMembers() & heard()) != 0;
        }

        @Override
        public int clusterVersion()
        {
            return level.get();
        }

        @Override
        public boolean hasWideWindows()
        {
            return level.get() >= FeatureLevel.RELEASE_1_1;
        }

        @Override
        public long sessionOwner()
        {
            return links.sessionOwner(clusterVersion());
        }

        @Override
        public Claimant claimant()
        {
            return links.claimant();
        }

        @Override
        public String client()
        {
            return links.client();
        }

        @Override
        public void onRefused(final String line)
        {
            links.audit.refusals.write(line, SystemNanoClock.INSTANCE.nanoTime());
        }

        @Override
        public void onOldReader(final String line)
        {
            links.audit.refusals.write(line, SystemNanoClock.INSTANCE.nanoTime());
        }

        @Override
        public String logName()
        {
            return member.wiring.scope().toString();
        }

        @Override
        public boolean mayReadLog()
        {
            return links.mayReadLog();
        }

        @Override
        public ClusterMembers members()
        {
            return membership.members();
        }

        @Override
        public long changeMember(final MemberOrder order)
        {
            return replica.role() == Role.LEADER ? membership.change(order) : Proposal.NOT_LEADER;
        }

        @Override
        public boolean checksCommands()
        {
            return limit.hasLimit();
        }

        @Override
        public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
        {
            return limit.refusalOf(buffer, offset, length);
        }

        @Override
        public void onAnswersTaken(final long sessionId, final long throughRequest)
        {
            if (mailbox != null)
            {
                mailbox.inbox().putTaken(sessionId, throughRequest);
            }
        }

        @Override
        public void onAnswersAsked(final long connectionId, final long sessionId, final long fromRequest)
        {
            if (mailbox == null)
            {
                service.machineAnswers().onMachineAnswer(
                    connectionId, sessionId, AnswerLimits.NO_MACHINE, EMPTY, 0, 0);
            }
            else
            {
                mailbox.inbox().putAsked(sessionId, fromRequest);
            }
        }

        @Override
        public MachineMethod stuckMethod()
        {
            return bridge == null ? MachineMethod.NONE : bridge.stuckMethod();
        }

        @Override
        public boolean checkHoldsCommand()
        {
            final MemberControl control = metrics.control();
            if (control.mayBeObsolete)
            {
                control.onHeard(heard(), current.get().members());
            }
            return replica.role() == Role.LEADER && control.holdsCommands() ||
                bridge != null && bridge.rollout().checkHoldsCommand();
        }

        @Override
        public SkipStatus skip(final SkipRequest request)
        {
            return metrics.control().skips.apply(request);
        }

        @Override
        public void activateVersions()
        {
            if (bridge != null)
            {
                bridge.rollout().onOrder();
            }
        }

        @Override
        public void onAnswerTooLong()
        {
            mailbox.report(new IllegalStateException("the state machine returned an answer longer than " +
                AnswerLimits.MAX_PART_LENGTH + " bytes, which the client's release of Synod cannot receive. The " +
                "client got an error instead: upgrade the client"));
        }

        @Override
        public void askMachine(
            final long connectionId,
            final long nonce,
            final long leastSequence,
            final DirectBuffer query,
            final int offset,
            final int length)
        {
            if (bridge == null || length > ReplicatedStateMachine.Query.MAX_LENGTH)
            {
                service.machineAnswers().onMachineAnswer(connectionId, nonce,
                    bridge == null ? AnswerLimits.NO_MACHINE : AnswerLimits.FAILED, EMPTY, 0, 0);
            }
            else
            {
                bridge.ask(connectionId, nonce, leastSequence, query, offset, length);
            }
        }

        @Override
        public SnapshotAnswer takeSnapshot(final long connectionId, final long nonce)
        {
            return retention.takeSnapshot(connectionId, nonce);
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
    private long heard()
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
