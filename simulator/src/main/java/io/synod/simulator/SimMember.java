// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.applier.MachineBridge;
import io.synod.journal.SharedVotes;
import io.synod.journal.StorageFault;
import io.synod.logs.SleepingTask;
import io.synod.memory.MemoryRecord;
import io.synod.port.Inbox;
import io.synod.port.Outbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.replica.HistoryCheck;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.replica.ReplicaView;
import io.synod.simulator.check.MemberChecker;
import io.synod.simulator.check.Violation;
import io.synod.transport.ClockChannel;
import io.synod.transport.HistoryChannel;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SnapshotAdapter;

/**
 * A simulated machine with one member: its clock, its disk, and its crashes and restarts. This class runs every step of
 * the replica, and checks the invariants after each.
 */
final class SimMember extends SimPart
{
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    final int memberId;
    final SimWire wire;
    final MemberChecker checker;
    private final Trace trace;
    final SimDisk disk;
    final SimSnapshots snapshots;
    final CrashPoint crashPoint = new CrashPoint();
    final MemberOrigin origin;
    private final ReplicaConfig config;
    private final long restoredSlot;
    final SimClock clock;
    /** Null if the replica uses its wall clock unchecked. */
    private final WrongClocks clocks;
    final LeaderWatch leaderWatch;
    final SimClientService clientSide;
    /** The command that this member named when it last reported different states. */
    long divergedAt;

    /** The node that runs this member as a task; null if the member has its own machine. */
    private final SimNode node;
    final int logId;
    private final Consumer<SimMember> afterStep;
    private final BooleanSupplier checksHistories;
    private SleepingTask task;
    private Replica replica;
    private PeerAdapter adapter;
    /** Unlike the file {@code node}, this loses nothing in a crash. */
    private final SharedVotes votes = new SharedVotes();
    /** This and the channel are null unless {@link SimCluster#checksHistories}. */
    private HistoryCheck history;
    private HistoryChannel historyChannel;
    private int starts;
    private boolean isAlive;
    private boolean isDeadForGood;
    private boolean isMended;
    private boolean isReading;
    private long pausedUntilNs;
    private long decidedBefore;
    private long crashes;
    private long steps;

    SimMember(
        final SimCluster cluster, final MemberOrigin origin, final MemberChecker checker,
        final SimClientService clientSide)
    {
        super(cluster.options, cluster.events, new SimRandom(cluster.options.seed(), "member" + origin.memberId()));
        memberId = origin.memberId();
        this.origin = origin;
        trace = cluster.trace;
        wire = new SimWire(memberId, cluster.network, trace);
        node = cluster.nodes == null ? null : cluster.nodes.all.get(memberId);
        logId = cluster.logId;
        afterStep = cluster.afterStep;
        checksHistories = () -> cluster.checksHistories;
        isDeadForGood = origin.isAbsent();
        this.checker = checker;
        this.clientSide = clientSide;
        clock = node == null ? new SimClock(options, events, random) : node.clock;
        clocks = cluster.nodes == null ? null : cluster.nodes.clocks;
        leaderWatch = new LeaderWatch(memberId, options);
        config = ReplicaConfig.defaults(memberId, options.membership())
            .withTiming(options.timing())
            .withLimits(options.limits())
            .withPriority(options.priorityOf(memberId))
            .withSeed(random.nextLong());
        disk = new SimDisk(this, node == null ? null : node.disk);
        snapshots = new SimSnapshots(cluster, memberId, crashPoint);
        restoredSlot = origin.backup() == null ? Slot.NONE : restore(origin.backup());
        if (!sharesDisk())
        {
            start();
        }
    }

    /**
     * Whether the member uses its node's disk. If so, the caller starts the member after adding it to its cluster,
     * instead of the constructor doing so. The reason is that a crash during startup crashes the whole node, which
     * looks up its members in their clusters.
     */
    boolean sharesDisk()
    {
        return node != null && node.disk != null;
    }

    private long restore(final DirectBuffer backup)
    {
        snapshots.open();
        final long slot = disk.restore(backup, snapshots.store());
        snapshots.onRestored();
        return slot;
    }

    /** Takes a backup of this member. Returns null if it cannot provide one, or crashes meanwhile. */
    DirectBuffer backUp()
    {
        final DirectBuffer[] backup = new DirectBuffer[1];
        step(() -> backup[0] = snapshots.backUp(clientSide.log(), clientSide.machineSnapshots() != null));
        return backup[0];
    }

    /** Handles a fault in the middle of a step. On a shared disk the fault stops the node, as in production. */
    void fail(final long meanDownNs)
    {
        if (sharesDisk())
        {
            node.fail();
        }
        else
        {
            crash(random.exponential(meanDownNs));
        }
    }

    /**
     * Crashes the machine. Unsynced data is lost, except for a random part. If the member shares its disk with members
     * of other logs that keep running, it only closes its journal, and loses no data.
     */
    void crash(final long downNs)
    {
        if (!isAlive)
        {
            return;
        }
        isAlive = false;
        if (task != null)
        {
            task.end();
        }
        wire.network().onStartOrCrash(memberId, false);
        crashes++;
        crashPoint.disarm();
        waiting.clear();
        trace.crash(memberId, disk.records());
        snapshots.crash(disk.crash(node != null && node.isAlive()));
        clientSide.onCrash();
        final long crashId = crashes;
        events.after(downNs, () ->
        {
            if (crashId == crashes)
            {
                start();
            }
        });
    }

    void rot(final long downNs, final boolean isHeader)
    {
        if (isAlive)
        {
            crash(downNs);
            disk.rot(isHeader);
        }
    }

    void dieForGood()
    {
        isDeadForGood = true;
        crash(0);
    }

    void start()
    {
        if (isAlive || isDeadForGood || node != null && !node.isAlive())
        {
            return;
        }
        starts++;
        if (!isMended && random.chance(options.crashInside() / 8))
        {
            crashPoint.arm(random.between(1, 30));
        }
        isAlive = true;
        wire.network().onStartOrCrash(memberId, true);
        pausedUntilNs = 0;
        try
        {
            final SimJournal journal = disk.start(this::onAppend);
            snapshots.open();
            final CurrentMembership membership = new CurrentMembership(origin.description(), origin.fromSlot());
            final PeerIdentity identity = origin.identityIn(membership);
            final Outbox encoder = new PeerEncoder(identity, wire);
            final Outbox outbox = new SpyOutbox(memberId, encoder, journal, crashPoint, checker, wire.network(), trace);
            replica = new Replica(config, membership, journal, outbox, snapshots::newestThrough, restoredSlot);
            replica.reads().leases(options.leaseNs());
            if (afterStep != null)
            {
                replica.treatDemotionsAsRemovals();
            }
            clientSide.onStart(this, journal, identity);
            snapshots.start(replica, journal, clientSide.machineSnapshots(), identity, wire);
            adapter = new PeerAdapter(identity, checksHistories.getAsBoolean() ? checked(identity) : replica.inbox());
            if (clocks != null)
            {
                clocks.onStart(this, identity, adapter);
            }
        }
        catch (final CrashNow died)
        {
            fail(options.timing().heartbeatIntervalNs());
            return;
        }
        catch (final StorageFault fault)
        {
            onRefused(fault);
            return;
        }
        trace.start(memberId, disk.durableRecords(), replica);
        decidedBefore = replica.decidedThrough();
        checker.onStart(replica, disk.installedAtStart());
        startWorking();
    }

    private Inbox checked(final PeerIdentity identity)
    {
        historyChannel = new HistoryChannel(identity, wire, this::versionOf);
        history = new HistoryCheck(replica, historyChannel, votes, origin.digest(),
            starts == 1 && origin.backup() == null, (long)starts << Integer.SIZE);
        return history.inbox();
    }

    private void startWorking()
    {
        if (node == null)
        {
            scheduleTick(starts);
        }
        else
        {
            task = new MemberTask();
            if (logId != 0)
            {
                replica.enableStandingHeartbeats(task.standing());
            }
            task.wake();
        }
    }

    /** The task that runs this member on a node with several logs, from one start to the next crash. */
    private final class MemberTask extends SleepingTask
    {
        MemberTask()
        {
            super(node.replicas(), SimMember.this.logId);
        }

        @Override
        protected int step(final long nowNs)
        {
            final int[] workCount = new int[1];
            SimMember.this.step(() -> workCount[0] = work());
            return workCount[0];
        }

        @Override
        protected long restNs()
        {
            try
            {
                // The main log never sleeps.
                return logId == 0 ? 0 : Math.min(history == null ? Replica.UNTIL_WOKEN : history.restNs(),
                    Math.min(replica.restNs(), Math.min(clientSide.restNs(), snapshots.restNs())));
            }
            catch (final CrashNow died)
            {
                // Finding the next expiry may open a segment.
                fail(options.timing().leaderTimeoutNs());
                return 0;
            }
        }
    }

    /** The schema version of a peer; negative until its first frame. */
    int versionOf(final int peer)
    {
        return adapter.versionOf(peer);
    }

    SleepingTask task()
    {
        return task;
    }

    /** Handles a journal that has failed to open. Only a destroyed header or an injected disk fault may cause that. */
    private void onRefused(final StorageFault fault)
    {
        if (disk.isLost())
        {
            dieForGood();
            return;
        }
        Violation.check(disk.mayRefuse(), "S3", "the undamaged journal of member {} was rejected: " +
            fault.getMessage(), memberId);
        crash(random.exponential(options.timing().leaderTimeoutNs()));
    }

    private void onAppend(final MemoryRecord record)
    {
        checker.onAppend(record);
        trace.appended(memberId, record);
        snapshots.onAppend(record);
        clientSide.onAppend(record);
    }

    private void scheduleTick(final int startId)
    {
        final long intervalNs = options.timing().heartbeatIntervalNs() / 3;
        events.after(random.between(intervalNs / 2, intervalNs), () ->
        {
            if (isAlive && starts == startId)
            {
                scheduleTick(startId);
                if (!isPaused())
                {
                    step(this::work);
                }
            }
        });
    }

    private int work()
    {
        clientSide.poll();
        replica.reads().wallClock(clock.wallNs());
        clientSide.begin(clock.localNs());
        final int workCount = clocks == null ? replica.doWork(clock.localNs(), clock.wallNs()) : clocks.work(this);
        if (replica.decidedThrough() > decidedBefore)
        {
            // Check new decisions before clients are notified, because the member may crash while notifying them.
            checker.onStep(replica, disk.memory());
        }
        if (options.hasReads() && (node == null || isReading))
        {
            // On a node, stop after a few reads, because continuous reads would keep the log from sleeping.
            isReading = node != null && random.chance(0.8);
            checker.read(replica);
        }
        final int served = clientSide.work(clock.localNs());
        if (replica.snapshots().awaitedPeers() != MemberSet.EMPTY)
        {
            // A peer may stay down for good, and no operator removes it. Give its older commands up, as a removal does.
            replica.snapshots().install(snapshots.newestThrough(Long.MAX_VALUE));
        }
        final int kept = snapshots.work(clock.localNs());
        leaderWatch.check(replica, clock.localNs());
        return workCount + served + kept + (history == null ? 0 : history.work());
    }

    /** Makes this member perform a few reads. For nodes with several logs, where members do not read continuously. */
    void read()
    {
        input(() -> isReading = true);
    }

    void input(final Runnable input)
    {
        if (!isAlive)
        {
            return;
        }
        if (node != null)
        {
            inputOnNode(input);
            return;
        }
        if (isPaused())
        {
            waiting.add(input);
            return;
        }
        step(() ->
        {
            input.run();
            if (!random.chance(0.1))
            {
                work();
            }
        });
    }

    private void inputOnNode(final Runnable input)
    {
        final long crashesBefore = crashes;
        node.input(() ->
        {
            if (crashes == crashesBefore)
            {
                task.beforeInput(Long.MAX_VALUE);
            }
            // beforeInput may run a step, in which the member may have crashed.
            if (crashes == crashesBefore)
            {
                step(input);
            }
        });
    }

    private void shareDisk()
    {
        if (options.disks().isLimited())
        {
            disk.share(snapshots.used());
            snapshots.share(disk.storage.used());
        }
    }

    private void step(final Runnable action)
    {
        steps++;
        shareDisk();
        try
        {
            action.run();
            disk.work();
        }
        catch (final CrashNow | StorageFault died)
        {
            fail(options.timing().leaderTimeoutNs());
            return;
        }
        checker.onStep(replica, disk.memory());
        if (replica.decidedThrough() > decidedBefore)
        {
            decidedBefore = replica.decidedThrough();
            trace.decided(memberId, replica);
        }
        trace.state(memberId, replica);
        if (afterStep != null)
        {
            afterStep.accept(this);
        }
        if (replica.view().checkMayShutDown())
        {
            checker.onDismissed();
            dieForGood();
        }
    }

    void onFrame(final DirectBuffer frame, final int length)
    {
        input(() -> dispatch(frame, length));
    }

    private void dispatch(final DirectBuffer frame, final int length)
    {
        final int templateId = PeerAdapter.templateId(frame, 0, length);
        if (SnapshotAdapter.takes(templateId))
        {
            snapshots.onFrame(frame, length);
        }
        else if (MachineBridge.takes(templateId))
        {
            clientSide.onDigests(frame, length);
        }
        else if (history != null && HistoryChannel.takes(templateId))
        {
            historyChannel.onFrame(frame, 0, length, history);
        }
        else if (templateId == ClockChannel.TEMPLATE_ID)
        {
            clocks.onFrame(this, frame, length);
        }
        else if (adapter.onFrame(frame, 0, length) && wire.network().isMeasured())
        {
            replica.onTraffic(adapter.senderId());
        }
    }

    void pause(final long durationNs)
    {
        if (node != null)
        {
            node.pause(durationNs);
            return;
        }
        pausedUntilNs = events.nowNs() + durationNs;
        events.after(durationNs, this::resume);
        leaderWatch.onPause();
    }

    boolean isPaused()
    {
        return node == null ? events.nowNs() < pausedUntilNs : node.isPaused();
    }

    private void resume()
    {
        while (isAlive && !isPaused() && !waiting.isEmpty())
        {
            input(waiting.remove());
        }
    }

    void mend()
    {
        disk.freeSpace();
        mendExceptFullDisk();
    }

    void mendExceptFullDisk()
    {
        isMended = true;
        pausedUntilNs = 0;
        crashPoint.disarm();
        disk.mend();
        setRetention();
        start();
        resume();
    }

    /** Enables log truncation, and restarts the member. Does nothing if truncation is already enabled. */
    void setRetention()
    {
        if (snapshots.setRetention())
        {
            crash(0);
        }
    }

    void onSynced()
    {
        trace.durable(memberId, disk.durableRecords());
        input(() -> replica.onDurable(disk.durablePosition()));
    }

    boolean isAlive()
    {
        return isAlive;
    }

    /** Whether the member never starts again, because its journal is unrecoverable or it was removed. */
    boolean isDeadForGood()
    {
        return isDeadForGood;
    }

    boolean leads()
    {
        return isAlive && replica.role() == Role.LEADER;
    }

    /** Whether this member's leader, possibly the member itself, is alive and reaches enough voters to decide. */
    boolean isLeaderAlive()
    {
        return replica.view().isLeaderAlive();
    }

    Replica replica()
    {
        return replica;
    }

    long crashes()
    {
        return crashes;
    }

    long steps()
    {
        return steps;
    }

    String describe()
    {
        if (replica == null)
        {
            return memberId + " never started";
        }
        final ReplicaView view = replica.view();
        return memberId + (isAlive ? " " : " dead ") + replica.role() +
            " promised " + Ballot.toString(view.promisedBallot()) +
            " follows " + Ballot.toString(replica.leaderBallot()) + (view.isLeaderAlive() ? " alive" : "") +
            " chain " + Ballot.toString(view.chainBallot()) + " [" + view.chainFrom() + ", " +
            view.acceptedThrough() + "] decided " + replica.decidedThrough() +
            " kept " + snapshots.journal().firstSlotKept() +
            (disk.isAllDurable() ? "" : " not durable") + " " + view.describeElection();
    }
}
