// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;

import io.synod.logs.SleepingReplicas;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.Sleeper;

/**
 * A process that hosts one member of each of several logs, with the production scheduler and pulses. Its members share
 * its clock, its pauses and its crashes; each can also stop alone.
 */
final class SimNode extends SimPart
{
    private static final long CLUSTER_ID = 7;
    /** No sweep in any run: it would hide a missed wake-up. */
    private static final long SWEEP_NS = 1L << 50;
    /** Fewer than there are logs. */
    private static final int CAMPAIGNS = 2;
    private static final int STEPS_AT_ONCE = 3;

    final int memberId;
    final SimClock clock;
    private final SimWire wire;
    private final Supplier<List<SimMember>> members;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    /** Null while the node is down. */
    private SleepingReplicas replicas;
    private long crashes;
    private long pausedUntilNs;

    SimNode(
        final SimOptions options, final EventQueue events, final SimWire wire, final Supplier<List<SimMember>> members)
    {
        super(options, events, new SimRandom(options.seed(), "node" + wire.memberId()));
        memberId = wire.memberId();
        this.wire = wire;
        this.members = members;
        clock = new SimClock(options, events, random);
        start();
        tick();
    }

    void start()
    {
        if (replicas == null)
        {
            replicas = new SleepingReplicas(
                new SleepingReplicas.Node(CLUSTER_ID, memberId, options.timing(), random.nextLong(), CAMPAIGNS, wire),
                new Sleeper(), SWEEP_NS);
            pausedUntilNs = 0;
            run();
            members.get().forEach(SimMember::start);
        }
    }

    void crash(final long downNs)
    {
        if (replicas == null)
        {
            return;
        }
        replicas = null;
        waiting.clear();
        members.get().forEach(member -> member.crash(0));
        final long mine = ++crashes;
        events.after(downNs, () ->
        {
            if (mine == crashes)
            {
                start();
            }
        });
    }

    void pause(final long durationNs)
    {
        pausedUntilNs = events.nowNs() + durationNs;
        events.after(durationNs, this::resume);
        members.get().forEach(SimMember::onPause);
    }

    void mend()
    {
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

    /** Runs an input and then, mostly, the duty cycle; a paused node takes it up when it resumes. */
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
        while (steps < STEPS_AT_ONCE && replicas.work(MemberSet.ofFirst(options.memberCount()), clock.localNs()) > 0)
        {
            steps++;
        }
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
