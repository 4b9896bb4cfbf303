// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import io.synod.transport.FrameSink;

/** The replica thread's side of the named logs: passes each frame to its log, and runs the replicas that have work. */
public final class ReplicaRouter
{
    final FrameSink peers;
    private final Scheduler scheduler;
    private final Int2ObjectHashMap<ReplicaTask> replicas = new Int2ObjectHashMap<>();
    private long timeNs;
    private long undecidedSlots;

    ReplicaRouter(final FrameSink peers, final Scheduler scheduler)
    {
        this.peers = peers;
        this.scheduler = scheduler;
    }

    void add(final int id, final ReplicaTask replica)
    {
        replicas.put(id, replica);
    }

    void remove(final int id, final ReplicaTask replica)
    {
        replicas.remove(id, replica);
    }

    /** Takes a frame of a peer. It is dropped if this node does not host the log. */
    public void onPeerFrame(final int id, final DirectBuffer buffer, final int offset, final int length)
    {
        final ReplicaTask replica = replicas.get(id);
        if (replica != null)
        {
            replica.onPeerFrame(buffer, offset, length);
        }
    }

    /** Takes a request, like {@link #onPeerFrame}. Returns false if the frame must be passed again later. */
    public boolean onClientFrame(final int id, final DirectBuffer buffer, final int offset, final int length)
    {
        final ReplicaTask replica = replicas.get(id);
        return replica == null || replica.onClientFrame(buffer, offset, length);
    }

    /** Runs replicas; {@code wallClockNs} is for replicated time. Returns 0 only if none has work left. */
    public int doWork(final long nowNs, final long wallClockNs)
    {
        timeNs = wallClockNs;
        undecidedSlots = 0;
        return scheduler.work(nowNs);
    }

    long timeNs()
    {
        return timeNs;
    }

    void onUndecided(final long slots)
    {
        undecidedSlots = Math.max(undecidedSlots, slots);
    }

    /** The most entries in flight among the leaders that the last step has visited. */
    public long undecidedSlots()
    {
        return undecidedSlots;
    }

    /** Call this when no step follows. */
    public void onClose()
    {
        scheduler.onThreadEnd();
    }
}
