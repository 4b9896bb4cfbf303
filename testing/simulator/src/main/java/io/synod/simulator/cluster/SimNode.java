// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.nio.file.FileSystem;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

import org.agrona.DirectBuffer;

import io.synod.journal.Durability;
import io.synod.journal.StorageFault;
import io.synod.member.config.StartRules;
import io.synod.member.peers.DataVolume;
import io.synod.protocol.ConfigException;
import io.synod.protocol.HistoryFault;
import io.synod.simulator.environment.CrashNow;
import io.synod.simulator.environment.CrashPoint;
import io.synod.simulator.environment.SimClock;
import io.synod.simulator.environment.SimPart;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/** A simulated machine: its clocks, its disks, and the process that runs on it, with its pauses and crashes. */
public final class SimNode extends SimPart implements ClientProcess
{
    /** The chance that a frame waits for others, so that one duty cycle reads several. */
    private static final double BATCH_CHANCE = 0.1;
    private static final int TICKS_PER_OBSERVATION = 4;

    public final int memberId;
    final SimNodes nodes;
    public final SimClock clock;
    public final CrashPoint crashPoint = new CrashPoint();
    public final SimEnvironment disks;
    final NodeSide clientSide = new NodeSide(this);
    /** By log id, the members that the run has placed here. Empty if a catalog places them. */
    final Map<Integer, SimMember> placed = new TreeMap<>();
    /** Null in runs without a catalog. */
    public CatalogHooks catalogNode;
    /** Null while the node is down. */
    public RunningNode running;
    /** This and the next two are options of the next start. */
    public long configuredMembers;
    public StartRules startRules = StartRules.DEFAULT;
    public DataVolume volume = DataVolume.UNKNOWN;
    public boolean isPreviousRelease;
    /** The command that this node named when it last reported different states. */
    public long divergedAt;
    /** The peers that get no heartbeats from this node, but all else. */
    public long unheardBy;
    boolean isMended;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long crashes;
    private long pausedUntilNs;
    private long ticks;
    private boolean isRoundDue;

    SimNode(final SimNodes nodes, final SimOptions options, final int memberId, final FileSystem files)
    {
        super(options, nodes.events, new SimRandom(options.seed(), "node" + memberId));
        this.memberId = memberId;
        this.nodes = nodes;
        configuredMembers = options.membership().members();
        clock = new SimClock(options, events, random);
        disks = new SimEnvironment(this, files);
    }

    /** Starts the process, unless it runs, or has no directory that it could use. */
    public void start()
    {
        if (isAlive())
        {
            return;
        }
        placed.values().forEach(SimMember::prepareDirectory);
        final SimDisk mainDisk = disks.find(0);
        if (mainDisk == null || mainDisk.isRetired)
        {
            return;
        }
        if (!isMended && random.chance(options.crashInside() / 8))
        {
            crashPoint.arm(random.between(1, 30));
        }
        pausedUntilNs = 0;
        nodes.network.onStartOrCrash(memberId, true);
        running = new RunningNode(this, mainDisk, placed.isEmpty() ? null : placed.get(0).cluster.application);
        scheduleTick(crashes);
        clientSide.links.forEach(SimLink::onMemberStart);
        step(running::start, false);
    }

    void startNamedLogs()
    {
        if (catalogNode == null)
        {
            running.manager().start(replica -> null);
        }
        else
        {
            catalogNode.onStart();
        }
    }

    /** Runs code of the process, which may crash in it. */
    private void step(final Runnable action, final boolean isStarted)
    {
        try
        {
            action.run();
            running.throwIfFailed();
        }
        catch (final CrashNow | StorageFault | ConfigException | HistoryFault fault)
        {
            if (!crashPoint.isReached())
            {
                running.mainDisk.judge(fault, isStarted);
            }
            crash(random.exponential(
                isStarted ? options.timing().leaderTimeoutNs() : options.timing().heartbeatIntervalNs()));
        }
    }

    /** Restarts a named replica that has stopped, as an operator would. With a catalog, that is the agent's job. */
    void onReplicaFault(final int logId, final Throwable fault, final boolean hasTakenPart)
    {
        final SimDisk disk = disks.find(logId);
        // A recovery cannot continue from a directory that is gone.
        if (!(fault instanceof CrashNow) && !(fault instanceof StorageFault && disk == null))
        {
            (disk == null ? running.mainDisk : disk).judge(fault, hasTakenPart);
            if (catalogNode == null)
            {
                placed.get(logId).startAfter(random.exponential(options.timing().leaderTimeoutNs()));
            }
        }
    }

    /** Crashes the process, and often the machine, which then loses a random part of its unsynced data. */
    public void crash(final long downNs)
    {
        crash(downNs, options.disks().durability() == Durability.FLUSHED && random.chance(0.7));
    }

    public void crash(final long downNs, final boolean isPowerLost)
    {
        if (!isAlive())
        {
            return;
        }
        final RunningNode crashed = running;
        running = null;
        isRoundDue = false;
        waiting.clear();
        crashPoint.disarm();
        disks.onCrash();
        nodes.network.onStartOrCrash(memberId, false);
        crashed.onCrash();
        clientSide.links.forEach(SimLink::onMemberCrash);
        if (isPowerLost)
        {
            disks.all().forEach(SimDisk::losePower);
        }
        if (catalogNode != null)
        {
            catalogNode.onCrash();
        }
        final long crashId = ++crashes;
        events.after(downNs, () ->
        {
            if (crashId == crashes)
            {
                start();
            }
        });
    }

    /** Crashes the process, and does not restart it. */
    public void shutDown()
    {
        crash(0);
        crashes++;
    }

    public void pause(final long durationNs)
    {
        pausedUntilNs = events.nowNs() + durationNs;
        events.after(durationNs, this::resume);
        members().forEach(member -> member.leaderWatch.onPause());
    }

    public void mend()
    {
        isMended = true;
        pausedUntilNs = 0;
        crashPoint.disarm();
        List.copyOf(disks.all()).forEach(SimDisk::mend);
        start();
        resume();
    }

    private void resume()
    {
        while (isAlive() && !isPaused() && !waiting.isEmpty())
        {
            waiting.remove().run();
        }
    }

    private void scheduleTick(final long life)
    {
        final long intervalNs = options.timing().heartbeatIntervalNs() / (nodes.hasNamedLogs ? 4 : 3);
        events.after(random.between(intervalNs / 2, intervalNs), () ->
        {
            if (crashes == life)
            {
                scheduleTick(life);
                if (!isPaused())
                {
                    input(this::tick);
                }
            }
        });
    }

    private void tick()
    {
        if (++ticks % TICKS_PER_OBSERVATION == 0)
        {
            running.core.tick();
        }
        if (catalogNode != null)
        {
            catalogNode.tick();
            disks.tick();
        }
    }

    void onFrame(final DirectBuffer frame)
    {
        if (isAlive() && isPaused())
        {
            waiting.add(() -> onFrame(frame));
        }
        else if (isAlive())
        {
            running.transport.arrived.add(frame);
            if (random.chance(BATCH_CHANCE))
            {
                wakeSoon();
            }
            else
            {
                input(() -> {});
            }
        }
    }

    /** Runs an action in the process, and then gives its threads a turn. In a pause, the action waits. */
    void input(final Runnable action)
    {
        if (isAlive() && isPaused())
        {
            waiting.add(() -> input(action));
        }
        else if (isAlive())
        {
            step(() -> work(action), true);
        }
    }

    private void work(final Runnable action)
    {
        action.run();
        if (running.work())
        {
            wakeSoon();
        }
    }

    void wakeSoon()
    {
        if (!isRoundDue)
        {
            isRoundDue = true;
            after(random.exponential(options.delayNs() / 4), () -> input(() -> isRoundDue = false));
        }
    }

    @Override
    public void after(final long delayNs, final Runnable action)
    {
        final long crashesBefore = crashes;
        events.after(delayNs, () ->
        {
            if (crashes == crashesBefore && isPaused())
            {
                waiting.add(action);
            }
            else if (crashes == crashesBefore)
            {
                action.run();
            }
        });
    }

    /** The members that run now. */
    public List<SimMember> members()
    {
        return isAlive() ? running.members : List.of();
    }

    public boolean isAlive()
    {
        return running != null;
    }

    /** Whether the node runs, and has had no client of its own since it started. */
    public boolean lacksClient()
    {
        return isAlive() && running.core != null && !running.hasClient;
    }

    boolean isPaused()
    {
        return events.nowNs() < pausedUntilNs;
    }
}
