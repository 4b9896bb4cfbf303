// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.MemberSet;

/**
 * Measures latencies on a leader: from a command's arrival until it is decided and acknowledged, and until each peer
 * accepts an entry. It keeps one sample (a "note") per iteration that proposed anything, so the cost does not depend on
 * the number of commands.
 */
public final class DecisionLatencies
{
    /** The minimum number of decided notes that are kept, for peers that are slower than the quorum. */
    private static final int SLOW_PEER_NOTES = 15;

    private final MemberMetrics metrics;
    private final NanoClock clock;
    private int mask;
    private long[] slots;
    private long[] commands;
    private long[] times;
    /** The total number of notes made. */
    private long notes;
    private long decidedNotes;
    /** Indexed by peer id. */
    private final long[] acceptedNotes = new long[Long.SIZE];
    private long lastSlot;
    private long lastCommands;

    /** The ring of notes grows if more slots than expected are undecided. */
    public DecisionLatencies(final MemberMetrics metrics, final NanoClock clock, final int expectedSlots)
    {
        this.metrics = metrics;
        this.clock = clock;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(expectedSlots + SLOW_PEER_NOTES);
        mask = capacity - 1;
        slots = new long[capacity];
        commands = new long[capacity];
        times = new long[capacity];
    }

    /** Discards the notes in flight, because this member has become or stopped being the leader. */
    public void restart(final long proposedThrough, final long commandsTaken)
    {
        lastSlot = proposedThrough;
        lastCommands = commandsTaken;
        decidedNotes = notes;
        Arrays.fill(acceptedNotes, notes);
    }

    /** Adds a note if this iteration proposed anything. */
    public void onProposed(final long proposedThrough, final long commandsTaken, final long nowNs)
    {
        if (proposedThrough > lastSlot)
        {
            if (notes - decidedNotes + SLOW_PEER_NOTES > slots.length)
            {
                slots = doubled(slots);
                commands = doubled(commands);
                times = doubled(times);
                mask = slots.length - 1;
            }
            final int index = (int)notes & mask;
            slots[index] = proposedThrough;
            commands[index] = commandsTaken - lastCommands;
            times[index] = nowNs;
            notes++;
            lastSlot = proposedThrough;
            lastCommands = commandsTaken;
        }
    }

    /** Copies the old ring into both halves, so that each note is at its index under the new mask. */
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
        while (decidedNotes < notes && slots[(int)decidedNotes & mask] <= decidedThrough)
        {
            final int index = (int)decidedNotes++ & mask;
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
            // For a peer that lags by more than the ring holds, the oldest notes have been overwritten.
            long note = Math.max(acceptedNotes[peer], notes - slots.length);
            final long through = note < notes ? acceptedThrough.applyAsLong(peer) : 0;
            while (note < notes && slots[(int)note & mask] <= through)
            {
                if (nowNs == 0)
                {
                    nowNs = clock.nanoTime();
                }
                metrics.roundTimes(peer).add(nowNs - times[(int)note & mask], 1);
                note++;
            }
            acceptedNotes[peer] = note;
        }
    }
}
