// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.ArrayDeque;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimRandom;

/**
 * One direction of a link, modelled on an Aeron stream: ordered, without duplicates, and of bounded capacity. A loss
 * always drops a suffix of the frames in flight.
 */
public final class SimStream
{
    /** A frame in flight. A corrupted one has a changed byte, or is cut short. */
    public record Frame(long arrivesNs, DirectBuffer bytes, boolean isCorrupted)
    {
        /** Checks how many frames the receiver's adapter has accepted while it read this one. */
        public void checkAccepted(final long accepted)
        {
            Violation.check(accepted == (isCorrupted ? 0 : 1), "W1",
                "{} frames were accepted, but an intact frame must be accepted and a corrupted one rejected", accepted);
        }
    }

    private final ArrayDeque<Frame> inFlight = new ArrayDeque<>();
    private int capacity;
    private long lastArrivalNs;

    public SimStream(final int capacity)
    {
        this.capacity = capacity;
    }

    public void widen(final int newCapacity)
    {
        capacity = Math.max(capacity, newCapacity);
    }

    public boolean isFull()
    {
        return inFlight.size() >= capacity;
    }

    /** Copies the two parts of a frame into one array. */
    public static byte[] join(
        final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
    {
        final byte[] frame = new byte[headLength + length];
        head.getBytes(0, frame, 0, headLength);
        body.getBytes(offset, frame, headLength, length);
        return frame;
    }

    /** Sends a frame and returns its arrival time. The stream must not be full. */
    public long send(final byte[] bytes, final long arrivesNs)
    {
        lastArrivalNs = Math.max(lastArrivalNs, arrivesNs);
        inFlight.add(new Frame(lastArrivalNs, new UnsafeBuffer(bytes), false));
        return lastArrivalNs;
    }

    public void corrupt(final SimRandom random)
    {
        final Frame good = inFlight.removeLast();
        final byte[] bytes = new byte[random.chance(0.2) ?
            random.between(0, good.bytes().capacity() - 1) : good.bytes().capacity()];
        good.bytes().getBytes(0, bytes);
        if (bytes.length == good.bytes().capacity())
        {
            bytes[random.between(0, bytes.length - 1)] ^= (byte)random.between(1, 255);
        }
        inFlight.add(new Frame(good.arrivesNs(), new UnsafeBuffer(bytes), true));
        inFlight.add(good);
    }

    /** Returns the next frame that has arrived, without removing it; null if there is none. */
    public Frame arrived(final long nowNs)
    {
        final Frame first = inFlight.peek();
        return first == null || first.arrivesNs() > nowNs ? null : first;
    }

    public void remove()
    {
        inFlight.remove();
    }

    public void lose(final int kept)
    {
        while (inFlight.size() > kept)
        {
            inFlight.removeLast();
        }
    }

    public int size()
    {
        return inFlight.size();
    }
}
