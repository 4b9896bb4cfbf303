// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import io.synod.protocol.Pulse;
import io.synod.role.CampaignLimit;
import io.synod.role.Pulses;
import io.synod.role.Timing;
import io.synod.transport.FrameSink;
import io.synod.transport.PulseChannel;
import io.synod.transport.aeron.Sleeper;

/**
 * Runs the replicas of a node's named logs, and lets idle ones sleep. Sleeping replicas send no heartbeats. Instead,
 * the nodes exchange <i>pulses</i>, each of which counts as a heartbeat of every sleeping log ({@code
 * docs/internals/idle-logs.md}). This class uses no thread, socket or clock directly, so the simulator can run it too.
 */
public final class SleepingReplicas
{
    private static final int TICKS_PER_HEARTBEAT = 6;

    /**
     * The maximum number of replicas per step. It is low enough that a step sends no more frames than the media driver
     * and the peers process in one of their steps.
     */
    private static final int VISITS = 64;

    /** When a peer is lost or returns, this many sleeping replicas are woken per heartbeat interval: 2,500 a second. */
    private static final int WAKE_UPS_PER_HEARTBEAT = 150;

    final Scheduler scheduler;
    final Pulses pulses;
    final CampaignLimit campaigns;
    final long lingerNs;
    private final Timing timing;
    private final PulseChannel channel;
    private final Int2ObjectHashMap<SleepingTask> tasks = new Int2ObjectHashMap<>();
    private long nowNs;

    /**
     * What the replicas need from their node.
     *
     * @param seed         must differ from one start of the node to the next.
     * @param maxCampaigns how many logs may run an election for a lost leader at the same time.
     * @param peers        receives the frames for other nodes.
     */
    public record Node(long clusterId, int memberId, Timing timing, long seed, int maxCampaigns, FrameSink peers)
    {
    }

    /** Even a sleeping replica is visited once in {@code sweepNs}. */
    public SleepingReplicas(final Node node, final Sleeper thread, final long sweepNs)
    {
        timing = node.timing();
        lingerNs = timing.heartbeatIntervalNs() / TICKS_PER_HEARTBEAT / 2;
        scheduler = new Scheduler(thread, timing.heartbeatIntervalNs() / TICKS_PER_HEARTBEAT, sweepNs, VISITS);
        campaigns = new CampaignLimit(node.maxCampaigns());
        pulses = new Pulses(node.memberId(), timing, node.seed(), new PulseOwner());
        channel = new PulseChannel(
            node.clusterId(), node.memberId(), node.peers(), (pulse, from) -> pulses.onPulse(from, pulse));
    }

    /** Handles a frame whose template id is that of a pulse. */
    public void onPulseFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        channel.onFrame(buffer, offset, length);
    }

    /** Sends pulses to a {@code MemberSet} of nodes, and runs replicas. Returns 0 only if no replica has work left. */
    public int work(final long nodes, final long now)
    {
        nowNs = now;
        // Pulses go first, so that the replicas' frames cannot take all the capacity of a stream.
        return pulses.work(nodes, now) + scheduler.work(now);
    }

    long nowNs()
    {
        return nowNs;
    }

    /** Returns null if no replica of the log runs. */
    public SleepingTask task(final int logId)
    {
        return tasks.get(logId);
    }

    void add(final SleepingTask task)
    {
        tasks.put(task.logId, task);
        pulses.logCount(tasks.size());
    }

    void remove(final SleepingTask task)
    {
        tasks.remove(task.logId, task);
        pulses.logCount(tasks.size());
    }

    /**
     * Wakes the sleeping replicas that have a link to the given peer. The wake-ups are spread over time, which limits
     * the campaigns that compete for the disk at one time.
     */
    private void wakeAll(final int peer, final long firstDelayNs)
    {
        long delayNs = firstDelayNs;
        for (final SleepingTask task : tasks.values())
        {
            if (task.isAsleep() && task.standing.knows(peer))
            {
                scheduler.advanceAlarm(task, nowNs, delayNs);
                delayNs += timing.heartbeatIntervalNs() / WAKE_UPS_PER_HEARTBEAT;
            }
        }
    }

    private final class PulseOwner implements Pulses.Owner
    {
        @Override
        public boolean sendPulse(final int to, final Pulse pulse)
        {
            return channel.sendPulse(to, pulse);
        }

        @Override
        public void onLost(final int peer)
        {
            // Delay the wake-ups, so that the logs that clients are using, which are awake, run their elections first.
            wakeAll(peer, timing.leaderTimeoutNs() / 2);
        }

        @Override
        public void onRenewed(final int peer)
        {
            wakeAll(peer, 0);
        }

        @Override
        public void onRevoked(final int peer, final int logId)
        {
            final SleepingTask task = tasks.get(logId);
            if (task != null)
            {
                task.standing.onRevoked(peer);
                task.schedule();
            }
        }
    }
}
