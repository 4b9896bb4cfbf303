// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;

import io.synod.ReplicatedStateMachine;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.machine.MachineCalls;
import io.synod.machine.TrialRestore;
import io.synod.member.MemberHost;
import io.synod.member.config.MemberConfig;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.peers.FeatureLevel;
import io.synod.process.NodeCore;
import io.synod.process.NodeStorage;
import io.synod.protocol.InvariantViolation;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.CrashNow;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.MachineMethod;

/** A simulated process, from its start until it crashes. It steps the agents of a production {@link NodeCore}. */
public final class RunningNode
{
    private static final long HEAP_BYTES = 1L << 32;
    private static final double APPLIER_RUNS_CHANCE = 0.8;
    private static final int ROUNDS_AT_ONCE = 3;

    final SimNode node;
    final SimDisk mainDisk;
    final SimTransport transport;
    /** The members that have read their journals, and have not stopped. */
    final List<SimMember> members = new CopyOnWriteArrayList<>();
    public NodeStorage storage;
    public NodeCore core;
    boolean hasClient;
    /** Tell the sources of the running state machines that they have ended. */
    private final List<Runnable> machineEnds = new ArrayList<>();
    private final Set<NamedReplica> failed = new HashSet<>();
    private final MachineSource source;
    private Agent syncer;
    private Agent feeder;
    private Agent applier;
    private Agent namedSyncer;
    private Agent namedFeeder;
    private Throwable fault;
    private boolean mayHaveFailed;

    /** {@code source} is null if the main log has no state machine. */
    RunningNode(final SimNode node, final SimDisk mainDisk, final MachineSource source)
    {
        this.node = node;
        this.mainDisk = mainDisk;
        this.source = source;
        transport = new SimTransport(this);
    }

    void start()
    {
        final MemberConfig config = NodeConfigs.of(node, source);
        storage = NodeStorage.open(config);
        if (node.catalogNode == null)
        {
            // The cluster was formed before the run began, so its members know each other's release.
            storage.records().level().raiseTo(FeatureLevel.CURRENT);
        }
        final NodeCore.Services services = new NodeCore.Services(transport, MemberMetrics.unshared(node.disks),
            node.volume, new Sleeper(), new Sleeper(), HEAP_BYTES, this::onReport, this::onFault,
            node.disks::later, this::onDiverged, ofLog -> new ReplicaProbe(this, ofLog));
        core = new NodeCore(
            config, node.nodes.hasNamedLogs, storage, services, source == null ? null : newMachine(source, null), null);
        final MemberHost main = core.main();
        syncer = main.newSyncer();
        feeder = main.newFeeder();
        if (source != null)
        {
            applier = main.newApplier(main.newReader(), this::onDiverged);
            applier.onStart();
        }
        core.cycle().onStart();
        main.duty().begin(node.clock.localNs());
        if (manager() != null)
        {
            namedFeeder = manager().threads().agents().get(0).agent();
            namedSyncer = manager().threads().agents().get(1).agent();
            node.startNamedLogs();
        }
    }

    /** Null without named logs. */
    public ReplicaManager manager()
    {
        return core.manager();
    }

    /** Creates the state machine of a named replica, or of the main log if that is null. */
    public ReplicatedStateMachine newMachine(final MachineSource from, final NamedReplica replica)
    {
        final Runnable end = () -> from.onCrash(node.memberId);
        machineEnds.add(end);
        if (replica != null)
        {
            // A simulation is where an application tests its snapshots.
            replica.trySnapshotsWith(TrialRestore.waived());
            replica.onClose(() ->
            {
                machineEnds.remove(end);
                end.run();
            });
        }
        return from.newMachine(node.memberId);
    }

    /** Gives each thread a turn. Returns whether there is more to do at once. */
    boolean work()
    {
        for (int i = 0; i < ROUNDS_AT_ONCE; i++)
        {
            int workCount = core.cycle().doWork() - transport.moved + step(feeder);
            if (applier != null && !isBlocked() && node.random.chance(APPLIER_RUNS_CHANCE))
            {
                step(applier);
            }
            if (manager() != null)
            {
                workCount += step(namedFeeder);
                workCount += node.random.chance(APPLIER_RUNS_CHANCE) ? manager().threads().stepAppliers() : 0;
            }
            workCount += afterRound();
            if (manager() == null || workCount == 0)
            {
                return false;
            }
        }
        return true;
    }

    /** Checks the members, and steps the syncers that have nothing to sync, so that they create files. */
    private int afterRound()
    {
        throwIfFailed();
        boolean areNamedDurable = manager() != null;
        for (final SimMember member : members)
        {
            member.afterRound();
            areNamedDurable &= member.logId == 0 || member.disk.isAllDurable();
        }
        if (node.catalogNode != null)
        {
            node.catalogNode.afterRound();
        }
        else if (manager() != null && node.isMended)
        {
            // A catalog would confirm these. Without that, a replica waits to hear all members, even lost ones.
            manager().logs().forEach(replica -> replica.control().hold().confirm());
        }
        return (mainDisk.isAllDurable() ? step(syncer) : 0) + (areNamedDurable ? step(namedSyncer) : 0);
    }

    /** Steps the syncer of a log, which then calls fsync. */
    void sync(final int logId)
    {
        step(logId == 0 ? syncer : namedSyncer);
    }

    private static int step(final Agent agent)
    {
        try
        {
            return agent.doWork();
        }
        catch (final Exception ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return 0;
        }
    }

    /** Whether the main log's state machine is stuck. It then appears to be inside one call. */
    boolean isBlocked()
    {
        final boolean isBlocked = source.isBlocked(node.memberId);
        final MachineCalls calls = core.main().mailbox().health().calls();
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

    private RuntimeException onDiverged(final int memberId, final long sequence, final String effect)
    {
        final Violation violation =
            new Violation("I20", "states differ: member " + memberId + ", command " + sequence + "; " + effect);
        node.divergedAt = sequence;
        return source != null && memberId == node.memberId ? source.onOutvoted(memberId, violation) : violation;
    }

    /** Most reports are the node's account of injected faults, or of exceptions that the application sees itself. */
    private void onReport(final Throwable report)
    {
        mayHaveFailed = true;
        for (Throwable cause = report; cause != null; cause = cause.getCause())
        {
            // A member also reports the difference of a peer, which that peer then throws itself.
            if (cause instanceof Violation violation && !"I20".equals(violation.invariant()) ||
                cause instanceof InvariantViolation)
            {
                onFault(cause);
            }
        }
    }

    void onReplicaClosed()
    {
        mayHaveFailed = true;
    }

    void onFault(final Throwable error)
    {
        fault = fault == null && !node.crashPoint.isReached() ? error : fault;
    }

    /** Throws what the node's code has caught: a fault that stops the node, or an unexpected one of a named log. */
    void throwIfFailed()
    {
        if (fault != null || node.crashPoint.isReached())
        {
            LangUtil.rethrowUnchecked(fault == null ? new CrashNow() : fault);
        }
        if (mayHaveFailed && manager() != null)
        {
            mayHaveFailed = false;
            for (final NamedReplica replica : manager().logs())
            {
                if (replica.fault() != null && failed.add(replica))
                {
                    node.onReplicaFault(replica.plan().id(), replica.fault(), replica.takesPart());
                }
            }
        }
    }

    void onCrash()
    {
        members.forEach(SimMember::onStopped);
        machineEnds.forEach(Runnable::run);
    }
}
