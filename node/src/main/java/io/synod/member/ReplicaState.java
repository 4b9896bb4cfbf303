// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;

import io.synod.applier.ApplierMailbox;
import io.synod.applier.GuardedLimit;
import io.synod.applier.MachineBridge;
import io.synod.applier.MachinePort;
import io.synod.applier.NoMachine;
import io.synod.backup.RestoreMark;
import io.synod.clock.ClusterClock;
import io.synod.journal.MappedJournal;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.BootstrapSenders;
import io.synod.member.membership.KnownMembers;
import io.synod.member.membership.MembershipManager;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.storage.MemberSnapshots;
import io.synod.member.storage.OpenFiles;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.retention.RetentionManager;
import io.synod.retention.SnapshotSections;
import io.synod.role.Pulses;
import io.synod.role.StandingLinks;
import io.synod.server.ClientService;
import io.synod.server.RightsCheck;
import io.synod.transport.ClockChannel;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SnapshotAdapter;
import io.synod.transport.client.RequestAdapter;

/**
 * Contains a member's replica, and the components that connect it with peers, clients and the state machine. {@link
 * MemberDuty} creates it once the cluster has formed.
 */
final class ReplicaState
{
    private final Member member;
    private final MemberConfig config;
    private final CurrentMembership current;
    final MembershipManager membership;
    private final MappedJournal journal;
    private final MemberMetrics metrics;
    private final Replica replica;
    private final ReplicaView view;
    final HistoryWatch history;
    private final PeerAdapter peerAdapter;
    private final RequestAdapter requestAdapter;
    private final ClientService service;
    private final MachinePort machine;
    private final RetentionManager retention;
    private final DamageReport damage;
    private final SnapshotAdapter snapshotAdapter;
    private final AeronResponseLinks links;
    private final ReplicaStatus status;
    private final ClusterClock clock;
    private final MemberPorts ports;
    private final MemberProbe probe;
    private long durablePosition;
    private boolean isActive;
    /** The last decided slot for which the applier and the feeder have been woken. */
    private long announcedThrough;

    /** Replays the journal. {@code initial} is the starting membership; the mailbox is null without a state machine. */
    ReplicaState(
        final Member member, final KnownMembers initial, final BootstrapSenders senders, final ApplierMailbox mailbox)
    {
        final MemberSnapshots snapshots = member.snapshots();
        final FrameSink peers = member.wiring().peers();
        ports = member.ports();
        probe = ports.probe();
        clock = member.wiring().clock();
        config = member.config();
        journal = member.journal();
        metrics = member.metrics();
        this.member = member;
        final GuardedLimit limit = mailbox == null ? GuardedLimit.none() : mailbox.limit();
        links = member.links();
        current = initial.newMembership();
        final PeerIdentity identity = new PeerIdentity(config.peerIdentity(), current);
        replica = new Replica(config.replica(), current, ports.journal(journal, initial),
            ports.outbox(new PeerEncoder(identity, peers)),
            decided -> ports.snapshot(SnapshotSections.newestLog(snapshots.store, 1, decided)),
            RestoreMark.read(config.directory()).nextSlot());
        replica.reads().leases(config.readLeaseNs());
        view = replica.view();
        history = new HistoryWatch(member, replica, identity);
        peerAdapter = history.adapter;
        final ClientCallbacks services = new ClientCallbacks(member, limit);
        membership = new MembershipManager(
            config, replica, member.wiring().streams().peers(), senders, initial, snapshots.reports);
        service = new ClientService(replica,
            config.isNamed() ? config.desk() : OpenFiles.limit(config.desk(), OpenFiles.usage(config.directory())),
            links, links, services);
        service.formation(initial.formation());
        requestAdapter = new RequestAdapter(config.identity(), config.memberId(), links.checked(
            service, this::ownerOf, limit));
        final LiveOptions options = member.options();
        service.limits(options.clients());
        retention = snapshots.newRetentionManager(
            options.retention(), replica, ports.truncations(journal),
            mailbox == null ? null : mailbox.snapshots(), identity, peers);
        damage = new DamageReport(member, retention, this::wakeReaders);
        retention.expireBy(clock);
        if (!config.isNamed())
        {
            clock.connect(view, identity, peers);
            member.wiring().gate().connect(current);
        }
        snapshotAdapter = new SnapshotAdapter(identity, retention.inbox());
        machine = mailbox == null ? new NoMachine(replica, service.machineAnswers(), identity, peers) :
            new MachineBridge(
                mailbox, replica, service, identity, peers, peerAdapter::versionOf,
                member.wiring().level()::isCurrent, this::hasLease);
        final ReplicaParts parts = new ReplicaParts(replica, current, service, membership, retention, machine);
        status = new ReplicaStatus(member, parts, () -> peerAdapter.refused() + requestAdapter.refused());
        services.connect(parts, status);
        probe.onReplica(replica, service, requestAdapter, services);
    }

    private boolean hasLease()
    {
        readWallClock();
        return replica.reads().isCovered(config.environment().nanoTime());
    }

    /** The node's own wall clock extrapolates from the monotonic clock, so it would notice a suspension too late. */
    private void readWallClock()
    {
        if (config.readLeaseNs() > 0)
        {
            replica.reads().wallClock(TimeUnit.MILLISECONDS.toNanos(config.environment().time()));
        }
    }

    private void wakeReaders()
    {
        links.feeder.wake();
        machine.wake();
    }

    private long ownerOf(final long sessionId)
    {
        return sessionId > replica.decidedThrough() ? RightsCheck.UNDECIDED : replica.sessions().ownerOf(sessionId);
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
            machine.onFrame(buffer, offset, length);
        }
        else if (templateId == ClockChannel.TEMPLATE_ID && !config.isNamed())
        {
            clock.onFrame(buffer, offset, length);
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
        return requestAdapter.onFrame(buffer, offset, length);
    }

    int onDurable()
    {
        final long position = Math.min(journal.durablePosition(), ports.durableLimit());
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
        final LiveOptions options = member.takeChanged();
        if (options != null)
        {
            retention.deleteThrough(options.deletedThrough());
            retention.retain(options.retention(), options.maxBytes());
            service.limits(options.clients());
        }
        retention.release(member.snapshots().released.get());
        readWallClock();
        membership.work(nowNs);
        final int machineWork = machine.work(nowNs);
        if (member.featureLevel().isCurrent())
        {
            replica.enableEarlyDecisions();
        }
        // At the durability "written", the leader's new entry is durable at once, and its vote joins the accept.
        replica.closeBatch();
        onDurable();
        final int replicaWork = machineWork +
            clock.run(replica, view, nowNs, service.connectionCount() > 0) +
            membership.carryOutOrders();
        probe.afterReplica(nowNs);
        final int passed = machine.passQueries(nowNs);
        damage.work(nowNs);
        final int retentionWork = retention.work(nowNs);
        final boolean hasNewlyDecided = replica.decidedThrough() != announcedThrough;
        status.publishRole();
        if (hasNewlyDecided)
        {
            machine.onDecided();
        }
        final int workCount = replicaWork + passed + retentionWork + service.work(nowNs) + history.work(nowNs);
        status.recordLatencies(nowNs);
        if (workCount > 0 || hasNewlyDecided)
        {
            status.publish();
            announcedThrough = replica.decidedThrough();
        }
        member.waiters().onStep(announcedThrough);
        member.waiters().onFirstPosition(journal.firstPositionKept());
        isActive = hasNewlyDecided || machineWork + passed + retentionWork > 0 ||
            view.acceptedThrough() > announcedThrough || metrics.get(Metric.LEADER_BALLOT) == Ballot.NONE;
        machine.endStep();
        if (hasNewlyDecided && retention.isReceiving())
        {
            links.feeder.wake();
        }
        else if (hasNewlyDecided && metrics.get(Metric.SUBSCRIPTIONS) > 0)
        {
            member.feed(nowNs);
            // The media driver must run before this thread sleeps.
            return workCount + 1;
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
        status.publish();
        final long partsNs =
            Math.min(Math.min(retentionNs, machine.restNs()), Math.min(service.restNs(), membership.restNs()));
        return partsNs == 0 ? 0 : Math.min(Math.min(partsNs, history.restNs()), replica.restNs());
    }

    boolean needsVotes()
    {
        return replica.role() == Role.LEADER && MemberSet.size(current.voters()) > 1;
    }

    /** Whether this member follows, and has accepted an entry before it has decided the previous one. */
    boolean isOverlapping()
    {
        return replica.role() == Role.FOLLOWER && view.acceptedThrough() - replica.decidedThrough() > 1;
    }

    /** The number of proposed entries that are not yet decided. Meaningful only on a leader. */
    long undecidedSlots()
    {
        return view.proposedThrough() - replica.decidedThrough();
    }

    /** Whether a stop should wait for a snapshot, which the first call may start. */
    boolean checkIsTakingLastSnapshot()
    {
        return retention.checkIsTakingLastSnapshot();
    }

    /** Transfers leadership to the {@link Successor}. Returns false if this member does not lead, or there is none. */
    boolean handOver()
    {
        final int successor = new Successor(view, config.identity().groupId())
            .among(MemberSet.without(current.voters(), config.memberId()));
        return successor != MemberSet.NOBODY && replica.handOver(successor) >= 0;
    }
}
