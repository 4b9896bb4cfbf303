// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.io.IOException;
import java.util.concurrent.Future;

import org.agrona.DirectBuffer;

import io.synod.LogOptions;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.logs.SleepingTask;
import io.synod.member.membership.KnownMembers;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.simulator.check.MemberChecker;
import io.synod.simulator.environment.CrashNow;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.SimRandom;

/**
 * One log's member on one node, through all restarts of its directory. It checks the invariants after each step of the
 * replica, and injects the faults that concern this member alone.
 */
public final class SimMember extends SimPart
{
    public final SimCluster cluster;
    public final int memberId;
    public final int logId;
    public final SimNode node;
    public final MemberOrigin origin;
    final MemberChecker checker;
    public final SimDisk disk;
    public final SimSnapshots snapshots;
    public final ClientSide clientSide;
    final LeaderWatch leaderWatch;
    /** The parts of the current or last life; null before the first. */
    public ReplicaProbe parts;
    /** How many entries the member has stored for a leader, including itself. */
    public long accepts;
    private boolean isInstalled;
    private boolean isAlive;
    private boolean isReading;
    private boolean hasStepped;
    private long decidedBefore;
    private long crashes;
    private long steps;

    SimMember(
        final SimCluster cluster,
        final MemberOrigin origin,
        final MemberChecker checker,
        final ClientSide clientSide,
        final SimDisk disk)
    {
        super(cluster.options, cluster.events, new SimRandom(cluster.options.seed(), "member" + origin.memberId()));
        this.cluster = cluster;
        this.origin = origin;
        this.checker = checker;
        this.clientSide = clientSide;
        this.disk = disk;
        memberId = origin.memberId();
        logId = cluster.logId;
        node = cluster.nodes.all.get(memberId);
        leaderWatch = new LeaderWatch(memberId, options);
        snapshots = new SimSnapshots(this);
        disk.member = this;
    }

    /** Creates or deletes the directory of a member that the run has placed, before its node opens it. */
    void prepareDirectory()
    {
        if (isDeadForGood() && logId != 0)
        {
            node.disks.delete(logId);
        }
        else if (!isInstalled)
        {
            isInstalled = true;
            node.disks.install(logId, disk, origin.backup(),
                new KnownMembers(origin.description(), origin.fromSlot(), cluster.formation));
            if (logId != 0)
            {
                NodeDisks.io(this::writePlan);
            }
        }
    }

    private LogPlan writePlan() throws IOException
    {
        final LogPlan plan = new LogPlan(logId, "log-" + logId, MemberSet.EMPTY, true, LogOptions.defaults());
        new LogDirectories(node.disks.directory).write(plan);
        return plan;
    }

    public void start()
    {
        if (logId == 0)
        {
            node.start();
        }
        else if (!isAlive && !isDeadForGood())
        {
            node.input(this::reopen);
        }
    }

    private void reopen()
    {
        final ReplicaManager manager = node.running.manager();
        final NamedReplica replica = manager.log(logId);
        if (!isInstalled && node.placed.get(logId) == this)
        {
            final Future<?> unused = manager.delete(logId).thenRun(() -> node.disks.later(() -> open(manager)));
        }
        else if (replica != null && replica.fault() != null && !isDeadForGood())
        {
            final Future<?> unused = manager.restart(replica);
        }
    }

    private void open(final ReplicaManager manager)
    {
        if (!isInstalled && !isDeadForGood())
        {
            prepareDirectory();
            final Future<?> unused = manager.open(NodeDisks.io(this::writePlan));
        }
    }

    void startAfter(final long delayNs)
    {
        final long crashId = crashes;
        events.after(delayNs, () ->
        {
            if (crashId == crashes)
            {
                start();
            }
        });
    }

    /** Crashes the machine of a main log. A named replica stops alone, and loses no data. */
    public void crash(final long downNs)
    {
        if (logId == 0)
        {
            node.crash(downNs);
        }
        else if (isAlive)
        {
            node.running.manager().log(logId).fail(new CrashNow());
            startAfter(downNs);
        }
    }

    void rot(final long downNs, final boolean isHeader)
    {
        if (isAlive)
        {
            crash(downNs);
            disk.rot(isHeader);
        }
    }

    public void dieForGood()
    {
        disk.isRetired = true;
        if (logId == 0)
        {
            node.shutDown();
        }
        else if (node.isAlive() && node.running.manager().log(logId) != null)
        {
            node.running.manager().log(logId).fail(new CrashNow());
        }
    }

    void onStarted(final ReplicaProbe started)
    {
        parts = started;
        isAlive = true;
        node.running.members.add(this);
        cluster.trace.start(memberId, disk.durableRecords(), replica());
        decidedBefore = replica().decidedThrough();
        checker.onStart(replica(), disk.installedAtStart());
    }

    void onStopped()
    {
        if (isAlive)
        {
            isAlive = false;
            crashes++;
            if (node.isAlive())
            {
                node.running.members.remove(this);
            }
            cluster.trace.crash(memberId, disk.records());
            disk.onStopped();
            clientSide.onCrash();
        }
    }

    void onAppend(MemoryRecord record)
    {
        accepts += record.type() == MemoryRecord.Type.ACCEPT ? 1 : 0;
        checker.onAppend(record);
        cluster.trace.appended(memberId, record);
        snapshots.onAppend(record);
        clientSide.onAppend(record);
    }

    void afterReplica(final long nowNs)
    {
        final Replica replica = replica();
        if (!clientSide.isAlive())
        {
            // A named replica reads its journal on another thread, and takes requests only from its first step on.
            clientSide.onStart(this);
        }
        steps++;
        hasStepped = true;
        if (replica.decidedThrough() > decidedBefore)
        {
            // Check new decisions before clients are notified, because the member may crash while notifying them.
            checker.onStep(replica, disk.memory());
        }
        if (options.hasReads() && (!cluster.nodes.hasNamedLogs || isReading))
        {
            // A named log stops after a few reads, because continuous reads would keep it from sleeping.
            isReading = logId != 0 && random.chance(0.8);
            checker.read(replica);
        }
        clientSide.onWork(nowNs);
        snapshots.onWork();
        leaderWatch.check(replica, nowNs);
        if (cluster.nodes.clocks != null)
        {
            cluster.nodes.clocks.check(this);
        }
    }

    /** Called after each of the node's threads has had a turn. */
    void afterRound()
    {
        if (hasStepped)
        {
            final Replica replica = replica();
            hasStepped = false;
            checker.onStep(replica, disk.memory());
            if (replica.decidedThrough() > decidedBefore)
            {
                decidedBefore = replica.decidedThrough();
                cluster.trace.decided(memberId, replica);
            }
            cluster.trace.state(memberId, replica);
            if (node.catalogNode != null)
            {
                node.catalogNode.afterStep(this);
            }
        }
        disk.work();
    }

    /** Makes a named replica perform a few reads. */
    public void read()
    {
        input(() -> isReading = true);
    }

    /** Runs an action on the replica thread, unless the member stops first. */
    public void input(final Runnable input)
    {
        final ReplicaProbe life = parts;
        if (isAlive)
        {
            node.input(() ->
            {
                if (isAlive && parts == life && logId != 0 && task() != null)
                {
                    task().beforeInput(Long.MAX_VALUE);
                }
                // That may have run a step, in which the member may have stopped.
                if (isAlive && parts == life)
                {
                    input.run();
                }
            });
        }
    }

    /** The task of a named replica. */
    public SleepingTask task()
    {
        return node.running.manager().router().replicas().task(logId);
    }

    /** Takes a backup of this member. Returns null if it cannot provide one, or crashes meanwhile. */
    DirectBuffer backUp()
    {
        final DirectBuffer[] backup = new DirectBuffer[1];
        input(() -> backup[0] = snapshots.backUp());
        return backup[0];
    }

    public void pause(final long durationNs)
    {
        node.pause(durationNs);
    }

    boolean isPaused()
    {
        return node.isPaused();
    }

    public void mend()
    {
        disk.freeSpace();
        mendExceptFullDisk();
    }

    public void mendExceptFullDisk()
    {
        setRetention();
        node.mend();
        start();
    }

    /** Enables log truncation, and restarts the member. Does nothing if truncation is already enabled. */
    public void setRetention()
    {
        if (snapshots.setRetention())
        {
            crash(0);
        }
    }

    public boolean isAlive()
    {
        return isAlive;
    }

    /** Whether the member never starts again, because its journal is unrecoverable or it was removed. */
    public boolean isDeadForGood()
    {
        return disk.isRetired;
    }

    public boolean leads()
    {
        return isAlive && replica().role() == Role.LEADER;
    }

    /** Whether this member's leader, possibly the member itself, is alive and reaches enough voters to decide. */
    public boolean isLeaderAlive()
    {
        return replica().view().isLeaderAlive();
    }

    public boolean hasAppliedAll()
    {
        return parts.host.mailbox() == null || appliedThrough() >= replica().decidedThrough();
    }

    public long appliedThrough()
    {
        return parts.host.mailbox().snapshots().appliedThrough();
    }

    /** The epoch of the newest membership that the member would know after a crash; 0 if it has never run. */
    public int storedEpoch()
    {
        return parts == null || parts.host.member().control().membership() == null ? 0 :
            parts.host.member().control().membership().epoch();
    }

    /** Null if the member has never started. */
    public Replica replica()
    {
        return parts == null ? null : parts.replica;
    }

    long crashes()
    {
        return crashes;
    }

    public long steps()
    {
        return steps;
    }

    public String describe()
    {
        final Replica replica = replica();
        if (replica == null)
        {
            return memberId + " never started";
        }
        final ReplicaView view = replica.view();
        return memberId + (isAlive ? " " : " dead ") + replica.role() +
            " promised " + Ballot.toString(view.promisedBallot()) +
            " follows " + Ballot.toString(replica.leaderBallot()) + (view.isLeaderAlive() ? " alive" : "") +
            " chain " + Ballot.toString(view.chainBallot()) + " [" + view.chainFrom() + ", " + view.acceptedThrough() +
            "] decided " + replica.decidedThrough() + " kept " + parts.journal.firstSlotKept() +
            (disk.isAllDurable() ? "" : " not durable") + " " + view.describeElection();
    }
}
