// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.member.MemberDuty;
import io.synod.transport.FrameSink;
import io.synod.transport.aeron.Sleeper;

/**
 * Runs a replica during its startup, until it takes part in the protocol. Forming a log syncs files, and replaying its
 * journal can take long, so these steps run on a disk thread. The replica thread owns the streams, and passes copies of
 * the frames in both directions.
 */
final class StartingReplica
{
    /** Frames beyond this limit are dropped, as on a network. */
    private static final int MAX_FRAMES = 32;

    /** The interval between steps when no frame arrives. */
    private static final long PACE_NS = 25_000_000L;

    private record Outgoing(int to, DirectBuffer frame)
    {
    }

    private final Queue<DirectBuffer> incoming = new ArrayBlockingQueue<>(MAX_FRAMES);
    private final Queue<Outgoing> outgoing = new ConcurrentLinkedQueue<>();
    private final Executor disk;
    private final Sleeper replica;
    private final Consumer<Throwable> faults;
    private volatile boolean isStepping;
    private boolean hasStepped;
    private long steppedNs;

    StartingReplica(final Executor disk, final Sleeper replica, final Consumer<Throwable> faults)
    {
        this.disk = disk;
        this.replica = replica;
        this.faults = faults;
    }

    /** Buffers an incoming frame until the next step. */
    void onPeerFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (incoming.size() < MAX_FRAMES)
        {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            incoming.add(new UnsafeBuffer(copy));
        }
    }

    /** Buffers an outgoing frame until {@link #send}. */
    void offer(
        final int to,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final byte[] copy = new byte[headLength + bodyLength];
        head.getBytes(0, copy, 0, headLength);
        if (bodyLength > 0)
        {
            body.getBytes(bodyOffset, copy, headLength, bodyLength);
        }
        outgoing.add(new Outgoing(to, new UnsafeBuffer(copy)));
    }

    /** Sends the buffered frames. A frame that is back-pressured is dropped, and its sender retries. */
    void send(final FrameSink peers)
    {
        for (Outgoing next = outgoing.poll(); next != null; next = outgoing.poll())
        {
            peers.offer(next.to, next.frame, next.frame.capacity(), next.frame, 0, 0);
        }
    }

    /** Whether a disk thread is running the replica. */
    boolean isStepping()
    {
        return isStepping;
    }

    /** Starts a step if one is due. Call this only between steps. */
    void stepIfDue(final MemberDuty duty, final long nowNs)
    {
        if (!hasStepped || !incoming.isEmpty() || nowNs - steppedNs >= PACE_NS)
        {
            hasStepped = true;
            steppedNs = nowNs;
            isStepping = true;
            disk.execute(() -> step(duty, nowNs));
        }
    }

    private void step(final MemberDuty duty, final long nowNs)
    {
        try
        {
            duty.begin(nowNs);
            while (!duty.takesPart() && !incoming.isEmpty())
            {
                final DirectBuffer frame = incoming.remove();
                duty.onPeerFrame(frame, 0, frame.capacity());
                duty.begin(nowNs);
            }
        }
        catch (final Throwable ex)
        {
            faults.accept(ex);
        }
        finally
        {
            isStepping = false;
            replica.wake();
        }
    }

    /** Delivers the frames still buffered once the replica has started. They may come from the first leader. */
    void passRest(final MemberDuty duty)
    {
        for (DirectBuffer frame = incoming.poll(); frame != null; frame = incoming.poll())
        {
            duty.onPeerFrame(frame, 0, frame.capacity());
        }
    }
}
