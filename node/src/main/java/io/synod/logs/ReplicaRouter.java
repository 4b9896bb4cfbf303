// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import org.agrona.DirectBuffer;

import io.synod.member.MemberDuty;
import io.synod.member.config.MemberConfig;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.role.Pulses;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PulseChannel;
import io.synod.transport.aeron.Sleeper;

/**
 * Runs the named logs on the replica thread. It passes each incoming frame to the replica of its log, and runs the
 * replicas that have work.
 */
public final class ReplicaRouter
{
    private static final int MANY_VISITS = 4;

    final FrameSink peers;
    final SleepingReplicas replicas;
    final StartQueue starts = new StartQueue();
    private final MemberMetrics nodes;
    private final Scheduler[] otherThreads;
    private boolean isActive;
    private long undecidedSlots;

    /** The configuration and the metrics are those of log 0. */
    ReplicaRouter(
        final MemberConfig node,
        final MemberMetrics nodes,
        final FrameSink peers,
        final Sleeper thread,
        final LogThreads threads)
    {
        otherThreads = threads.schedulers();
        this.peers = peers;
        this.nodes = nodes;
        replicas = new SleepingReplicas(new SleepingReplicas.Node(node.identity().clusterId(), node.memberId(),
            node.replica().timing(), node.environment().randomLong(), node.tuning().maxCampaigns(), peers), thread,
            node.tuning().sweepNs());
    }

    /** Call this on the replica thread, before its first step. */
    public void onStart()
    {
        for (final Scheduler other : otherThreads)
        {
            other.deferWakeUps();
        }
    }

    /** The node's failure detector, whose grace the main log uses too. */
    public SleepingReplicas replicas()
    {
        return replicas;
    }

    public Pulses pulses()
    {
        return replicas.pulses;
    }

    /** Sends pulses, and notices a pause of this thread. Call this before the main log checks its timeouts. */
    public int watchPeers(final long nowNs)
    {
        return replicas.pulses.work(nodes.get(Metric.MEMBERS), nowNs);
    }

    /** Handles a frame from a peer. The frame is dropped if this node has no replica of the log. */
    public void onPeerFrame(final int id, final DirectBuffer buffer, final int offset, final int length)
    {
        if (id == PulseChannel.GROUP_ID && PeerAdapter.templateId(buffer, offset, length) == PulseChannel.TEMPLATE_ID)
        {
            replicas.onPulseFrame(buffer, offset, length);
        }
        else if (replicas.task(id) instanceof ReplicaTask replica)
        {
            replica.onPeerFrame(buffer, offset, length);
        }
    }

    /** Like {@link #onPeerFrame}, for a client's request. Returns false if the frame must be delivered again later. */
    public boolean onClientFrame(final int id, final DirectBuffer buffer, final int offset, final int length)
    {
        return !(replicas.task(id) instanceof ReplicaTask replica) || replica.onClientFrame(buffer, offset, length);
    }

    /** Runs replicas. Returns 0 only if none has work left. */
    public int doWork(final long nowNs)
    {
        undecidedSlots = 0;
        final int workCount = starts.work(nowNs) + replicas.work(nodes.get(Metric.MEMBERS), nowNs);
        // Wake the other threads only at the end of the step, so that one fsync covers the records of all logs.
        for (final Scheduler other : otherThreads)
        {
            other.flushWakeUp();
        }
        return workCount;
    }

    void onActive()
    {
        isActive = true;
    }

    /** Whether any replica was {@link MemberDuty#isActive active} since the last call. */
    public boolean takeActive()
    {
        final boolean wasActive = isActive;
        isActive = false;
        return wasActive;
    }

    void onUndecided(final long slots)
    {
        undecidedSlots = Math.max(undecidedSlots, slots);
    }

    /** Whether the last step ran so many replicas that their outgoing frames may not fit in one datagram. */
    public boolean isCrowded()
    {
        return replicas.scheduler.visits() >= MANY_VISITS;
    }

    /** The largest number of undecided entries of any leader that ran in the last step. */
    public long undecidedSlots()
    {
        return undecidedSlots;
    }

    /** Call this after the last step. */
    public void onClose()
    {
        replicas.scheduler.onThreadEnd();
    }
}
