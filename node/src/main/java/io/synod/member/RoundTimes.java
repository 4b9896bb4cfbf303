// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.MemberSet;

/**
 * Measures, at a leader, how long commands wait from their arrival until they are decided and their clients told, and
 * how long each peer takes to accept entries. Keeps one note for each step of the replica's thread that has proposed
 * something, so that it costs the same for one command as for many.
 */
final class RoundTimes
{
    private final MemberMetrics metrics;
    private final NanoClock clock;
    private final int mask;
    private final long[] slots;
    private final long[] commands;
    private final long[] times;
    /** Number of notes that were ever made. */
    private long notes;
    private long decidedNotes;
    /** Of each peer. */
    private final long[] acceptedNotes = new long[Long.SIZE];
    private long lastSlot;
    private long lastCommands;

    RoundTimes(final MemberMetrics metrics, final NanoClock clock, final int windowSlots)
    {
        this.metrics = metrics;
        this.clock = clock;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(windowSlots + 1);
        mask = capacity - 1;
        slots = new long[capacity];
        commands = new long[capacity];
        times = new long[capacity];
    }

    /** Forgets what was under way: this member has begun or ceased to lead. */
    void restart(final long proposedThrough, final long commandsTaken)
    {
        lastSlot = proposedThrough;
        lastCommands = commandsTaken;
        decidedNotes = notes;
        Arrays.fill(acceptedNotes, notes);
    }

    /** Notes what this step has proposed, if it has. */
    void onProposed(final long proposedThrough, final long commandsTaken, final long nowNs)
    {
        if (proposedThrough > lastSlot)
        {
            final int index = (int)notes & mask;
            slots[index] = proposedThrough;
            commands[index] = commandsTaken - lastCommands;
            times[index] = nowNs;
            notes++;
            lastSlot = proposedThrough;
            lastCommands = commandsTaken;
        }
    }

    /** Measures what was decided, and what peers have accepted since. */
    void onProgress(final long decidedThrough, final long peers, final IntToLongFunction acceptedThrough)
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
            // Of a peer that is further behind than the notes reach back, the oldest are not known any more.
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
