// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.MemberSet;

/**
 * Measures latencies on a leader: from a command's arrival until it is decided and acknowledged, and until each peer
 * accepts an entry. It keeps one sample per iteration that proposed anything, so the cost does not depend on the number
 * of commands.
 */
public final class DecisionLatencies
{
    /**
     * The samples are kept in a ring. At least this many stay there after their slots are decided, so that a peer that
     * accepts later than the quorum can still be measured.
     */
    private static final int SLOW_PEER_SAMPLES = 15;

    private final MemberMetrics metrics;
    private final NanoClock clock;
    private int mask;
    private long[] slots;
    private long[] commands;
    private long[] times;
    /** The total number of samples taken. */
    private long samples;
    private long decidedSamples;
    /** Indexed by peer id. */
    private final long[] acceptedSamples = new long[Long.SIZE];
    private long lastSlot;
    private long lastCommands;

    /** The ring of samples grows if more slots than expected are undecided. */
    public DecisionLatencies(final MemberMetrics metrics, final NanoClock clock, final int expectedSlots)
    {
        this.metrics = metrics;
        this.clock = clock;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(expectedSlots + SLOW_PEER_SAMPLES);
        mask = capacity - 1;
        slots = new long[capacity];
        commands = new long[capacity];
        times = new long[capacity];
    }

    /** Discards the samples in flight. Call this when this member becomes the leader, or stops leading. */
    public void restart(final long proposedThrough, final long commandsTaken)
    {
        lastSlot = proposedThrough;
        lastCommands = commandsTaken;
        decidedSamples = samples;
        Arrays.fill(acceptedSamples, samples);
    }

    /** Adds a sample if this iteration proposed anything. */
    public void onProposed(final long proposedThrough, final long commandsTaken, final long nowNs)
    {
        if (proposedThrough > lastSlot)
        {
            if (samples - decidedSamples + SLOW_PEER_SAMPLES > slots.length)
            {
                slots = doubled(slots);
                commands = doubled(commands);
                times = doubled(times);
                mask = slots.length - 1;
            }
            final int index = (int)samples & mask;
            slots[index] = proposedThrough;
            commands[index] = commandsTaken - lastCommands;
            times[index] = nowNs;
            samples++;
            lastSlot = proposedThrough;
            lastCommands = commandsTaken;
        }
    }

    /** Copies the old ring into both halves, so that each sample is at its index under the new mask. */
    private static long[] doubled(final long[] ring)
    {
        final long[] longer = Arrays.copyOf(ring, 2 * ring.length);
        System.arraycopy(ring, 0, longer, ring.length, ring.length);
        return longer;
    }

    /** Records the latencies of the slots that were decided, or accepted by peers, since the last call. */
    public void onProgress(final long decidedThrough, final long peers, final IntToLongFunction acceptedThrough)
    {
        long nowNs = 0;
        while (decidedSamples < samples && slots[(int)decidedSamples & mask] <= decidedThrough)
        {
            final int index = (int)decidedSamples++ & mask;
            if (nowNs == 0)
            {
                nowNs = clock.nanoTime();
            }
            if (commands[index] > 0)
            {
                metrics.commandTimes().add(nowNs - times[index], commands[index]);
            }
        }
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            // For a peer that lags by more than the ring's length, the oldest samples have been overwritten.
            long sample = Math.max(acceptedSamples[peer], samples - slots.length);
            final long through = sample < samples ? acceptedThrough.applyAsLong(peer) : 0;
            while (sample < samples && slots[(int)sample & mask] <= through)
            {
                if (nowNs == 0)
                {
                    nowNs = clock.nanoTime();
                }
                metrics.roundTimes(peer).add(nowNs - times[(int)sample & mask], 1);
                sample++;
            }
            acceptedSamples[peer] = sample;
        }
    }
}
