// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

import org.agrona.DirectBuffer;

import io.synod.logs.SleepingReplicas;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.Sleeper;

/**
 * A simulated process that runs members of several logs, with the production scheduler and pulses (heartbeats that
 * cover all logs). The members share the node's clock, disk, pauses and crashes. Each member can also stop alone.
 */
final class SimNode extends SimPart implements LogClient.Owner
{
    private static final long CLUSTER_ID = 7;
    /** Disables the scheduler's periodic visit to all replicas, which would hide a missed wake-up. */
    private static final long SWEEP_NS = 1L << 50;
    /** The limit on concurrent campaigns. It is lower than the number of logs, so that runs reach it. */
    private static final int CAMPAIGNS = 2;
    private static final int STEPS_AT_ONCE = 3;

    final int memberId;
    /** The disk with the shared write-ahead file; null if each journal is synced separately. */
    final NodeDisk disk;
    final SimClock clock;
    private final SimWire wire;
    private final SimNodes nodes;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    /** Null while the node is down. */
    private SleepingReplicas replicas;
    /** Runs the catalog's agent in this process; null in runs without a catalog. */
    CatalogNode catalogNode;
    private long crashes;
    private long pausedUntilNs;

    SimNode(final SimNodes nodes, final SimOptions options, final int memberId, final boolean hasWriteAhead)
    {
        super(options, nodes.events, new SimRandom(options.seed(), "node" + memberId));
        this.memberId = memberId;
        this.nodes = nodes;
        wire = new SimWire(memberId, nodes.network, nodes.trace);
        clock = new SimClock(options, events, random);
        disk = hasWriteAhead ? new NodeDisk(memberId, options, events, this::fail) : null;
        start();
        tick();
    }

    List<SimMember> members()
    {
        return nodes.logs.stream().map(log -> log.member(memberId)).toList();
    }

    void start()
    {
        if (replicas == null)
        {
            replicas = new SleepingReplicas(
                new SleepingReplicas.Node(CLUSTER_ID, memberId, options.timing(), random.nextLong(), CAMPAIGNS, wire),
                new Sleeper(), SWEEP_NS);
            pausedUntilNs = 0;
            if (disk == null || disk.open(journals()))
            {
                if (catalogNode != null)
                {
                    catalogNode.onStart();
                }
                run();
                members().forEach(SimMember::start);
            }
        }
    }

    private Map<Integer, SimDisk> journals()
    {
        final Map<Integer, SimDisk> journals = new TreeMap<>();
        members().stream().filter(member -> member.logId != 0 && !member.origin.isAbsent())
            .forEach(member -> journals.put(member.logId, member.disk));
        return journals;
    }

    void fail()
    {
        crash(random.exponential(options.timing().leaderTimeoutNs()));
    }

    void shutDown()
    {
        crash(0);
        crashes++;
    }

    void crash(final long downNs)
    {
        if (replicas == null)
        {
            return;
        }
        replicas = null;
        waiting.clear();
        if (disk != null)
        {
            disk.crash();
        }
        members().forEach(member -> member.crash(0));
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

    void pause(final long durationNs)
    {
        pausedUntilNs = events.nowNs() + durationNs;
        events.after(durationNs, this::resume);
        members().forEach(member -> member.leaderWatch.onPause());
    }

    void mend()
    {
        if (disk != null)
        {
            disk.mend();
        }
        pausedUntilNs = 0;
        start();
        resume();
    }

    private void resume()
    {
        while (isAlive() && !isPaused() && !waiting.isEmpty())
        {
            input(waiting.remove());
        }
    }

    private void tick()
    {
        final long intervalNs = options.timing().heartbeatIntervalNs() / 4;
        events.after(random.between(intervalNs / 2, intervalNs), () ->
        {
            tick();
            if (isAlive() && !isPaused())
            {
                run();
            }
        });
    }

    void onPulseFrame(final DirectBuffer frame, final int length)
    {
        input(() -> replicas.onPulseFrame(frame, 0, length));
    }

    void input(final Runnable input)
    {
        if (isAlive() && isPaused())
        {
            waiting.add(input);
        }
        else if (isAlive())
        {
            input.run();
            if (!random.chance(0.1))
            {
                run();
            }
        }
    }

    private void run()
    {
        int steps = 0;
        while (steps < STEPS_AT_ONCE && isAlive() && replicas.work(peers(), clock.localNs()) > 0)
        {
            steps++;
        }
    }

    private long peers()
    {
        return catalogNode == null ? MemberSet.ofFirst(options.memberCount()) : catalogNode.peers();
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

    SleepingReplicas replicas()
    {
        return replicas;
    }

    boolean isAlive()
    {
        return replicas != null;
    }

    boolean isPaused()
    {
        return events.nowNs() < pausedUntilNs;
    }
}
