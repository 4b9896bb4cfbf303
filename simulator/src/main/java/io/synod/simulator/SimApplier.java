// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.applier.ApplierAgent;
import io.synod.applier.ApplierMailbox;
import io.synod.applier.MachineBridge;
import io.synod.applier.MachineHealth;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.feed.EntryReader;
import io.synod.machine.MachineCalls;
import io.synod.machine.SkipList;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.retention.SnapshotSource;
import io.synod.server.ClientService;
import io.synod.server.MemberServices;
import io.synod.simulator.check.Violation;
import io.synod.transport.PeerIdentity;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberStatus;

/**
 * Runs a member's state machine from the member's start until it crashes. A real node splits this work between its
 * replica thread and its applier thread. This class does both parts, and randomly skips steps, so that either part may
 * lag behind the other.
 */
final class SimApplier implements MemberServices
{
    private static final double APPLIER_RUNS_CHANCE = 0.8;
    private static final double APPLY_SHORT_CHANCE = 0.5;
    /** The length of the rings between the two threads, which is large enough for state digests. */
    private static final int RING_LENGTH = 1 << 13;
    private static final int QUERIES_LENGTH = 1 << 16;
    /** As on a node, the applier stays awake for this long after its last work, so that it can send its digests. */
    private static final long LINGER_NS = 500_000_000L;

    private final Replica replica;
    private final MachineSource source;
    private final SimRandom random;
    private final ApplierMailbox mailbox;
    private final ApplierAgent applier;
    private MachineBridge bridge;
    private Role role = Role.FOLLOWER;
    /** The last slot that the applier may read. */
    private long publishedThrough;
    private int workCount;
    private long lingersUntilNs;
    private long restNs;

    /** Starts a machine from the newest snapshot. Replies longer than {@code maxReply} are sent in parts. */
    SimApplier(
        final SimMember member,
        final MachineSource source,
        final EntryReader log,
        final SimRandom random,
        final int maxReply)
    {
        replica = member.replica();
        this.random = random;
        this.source = source;
        final ReplicatedStateMachine machine = source.newMachine(replica.memberId());
        // Ignore reported problems: the application under test observes the state machine's exceptions itself.
        mailbox = new ApplierMailbox(problem -> {}, new Sleeper(),
            new ApplierMailbox.Lengths(RING_LENGTH, RING_LENGTH, QUERIES_LENGTH, maxReply));
        mailbox.activateAutomatically(source.isActivationAutomatic(member.memberId));
        mailbox.limit().use(machine.limit());
        mailbox.limit().onClusterVersion(FrameHeaderDecoder.SCHEMA_VERSION);
        applier = new ApplierAgent(log, machine, mailbox, () -> publishedThrough, sequence -> {},
            (memberId, sequence, effect) -> diverged(member, memberId, sequence, effect),
            member.memberId, member.options.limits().rememberedRequests(), SkipList.empty(), member.snapshots.store(),
            member.clock::localNs);
        applier.onStart();
    }

    private RuntimeException diverged(
        final SimMember reporter, final int memberId, final long sequence, final String effect)
    {
        reporter.divergedAt = sequence;
        final Violation violation =
            new Violation("I20", "states differ: member " + memberId + ", command " + sequence + "; " + effect);
        return memberId == replica.memberId() ? source.onOutvoted(memberId, violation) : violation;
    }

    MachineHealth health()
    {
        return mailbox.health();
    }

    SnapshotSource snapshots()
    {
        return mailbox.snapshots();
    }

    /** Starts serving clients and exchanging state digests with peers. */
    void serve(final SimMember member, final ClientService service, final PeerIdentity identity)
    {
        bridge = new MachineBridge(
            mailbox, replica, service, identity, member.wire, member::versionOf, level -> true, () ->
            {
                replica.reads().wallClock(member.clock.wallNs());
                return replica.reads().isCovered(member.clock.localNs());
            });
    }

    /** Called before the replica's duty cycle. */
    void begin(final long nowNs)
    {
        workCount = bridge.work(nowNs);
    }

    /** Called after the replica's duty cycle, and before responses are sent to clients. */
    void work(final long nowNs)
    {
        workCount += bridge.passQueries(nowNs);
        if (replica.role() != role)
        {
            role = replica.role();
            bridge.onRole(role);
        }
        if (replica.decidedThrough() != publishedThrough && replica.decidedThrough() == applicable() &&
            random.chance(APPLY_SHORT_CHANCE) && !isBlocked())
        {
            bridge.applyShort();
        }
    }

    /** Whether the machine is stuck. It then appears to be inside one call. */
    private boolean isBlocked()
    {
        final boolean isBlocked = source.isBlocked(replica.memberId());
        final MachineCalls calls = mailbox.health().calls();
        if (!isBlocked)
        {
            calls.exit();
        }
        else if (calls.method() == MachineMethod.NONE)
        {
            calls.enter(MachineMethod.ON_QUERY);
        }
        return isBlocked;
    }

    private long applicable()
    {
        return Math.min(replica.decidedThrough(), source.applyLimit(replica.memberId()));
    }

    /**
     * Simulates one step of the applier thread, and returns the work count. The applier sees decided slots only when
     * they are published, at the end of the replica's duty cycle.
     */
    int apply(final long nowNs)
    {
        publishedThrough = Math.max(publishedThrough, applicable());
        final boolean isScheduled = random.chance(APPLIER_RUNS_CHANCE) && !isBlocked();
        final int applied = isScheduled ? applier.doWork() : 0;
        lingersUntilNs = applied + workCount > 0 ? nowNs + LINGER_NS : lingersUntilNs;
        restNs = !isScheduled || !isAtEnd() ? 0 : nowNs < lingersUntilNs ? LINGER_NS / 2 : Long.MAX_VALUE;
        return workCount + applied;
    }

    /** How long the member may sleep before the state machine needs another step. */
    long restNs()
    {
        return Math.min(restNs, bridge.restNs());
    }

    void onFrame(final DirectBuffer frame, final int length)
    {
        bridge.onFrame(frame, 0, length);
    }

    boolean isAtEnd()
    {
        return snapshots().appliedThrough() >= replica.decidedThrough();
    }

    @Override
    public void fill(final MemberStatus status)
    {
        status.sessions = 0;
    }

    @Override
    public boolean checksCommands()
    {
        return mailbox.limit().hasLimit();
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return mailbox.limit().refusalOf(buffer, offset, length);
    }

    @Override
    public boolean checkHoldsCommand()
    {
        return bridge.checkHoldsCommand();
    }

    @Override
    public void activateVersions()
    {
        bridge.activateVersions();
    }

    @Override
    public void onAnswersTaken(final long sessionId, final long throughRequest)
    {
        bridge.onAnswersTaken(sessionId, throughRequest);
    }

    @Override
    public void onAnswersAsked(final long connectionId, final long sessionId, final long fromRequest)
    {
        bridge.onAnswersAsked(connectionId, sessionId, fromRequest);
    }

    @Override
    public void askMachine(
        final long connectionId, final long nonce, final long leastSequence, final DirectBuffer query,
        final int offset, final int length)
    {
        bridge.ask(connectionId, nonce, leastSequence, query, offset, length);
    }
}
