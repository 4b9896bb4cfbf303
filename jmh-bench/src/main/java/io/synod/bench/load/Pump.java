// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.bench.system.Client;
import io.synod.bench.system.Subscribers;

/** Offers commands at a load's pace, and measures their latencies. It runs on one thread, without allocating. */
final class Pump implements Client.Acks
{
    /** Commands offered in a row before acknowledgements are polled again. */
    private static final int BURST = 64;
    /**
     * A warm-up of a fixed duration is divided into this many parts. In all but the last, the window is at least {@link
     * Load#WARM_WINDOW}.
     */
    private static final int WARM_UP_PARTS = 4;
    /** The measured time is divided into this many parts, to detect an unsteady rate. */
    private static final int PARTS = 4;
    private static final long SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /** Stop sleeping this long before a command is due, because Linux wakes a thread later than requested. */
    private static final long AWAKE_AGAIN_NS = 2 * SLEEP_NS;
    private static final long HIGHEST_NS = 600_000_000_000L;
    private static final int MASK = Load.MAX_WINDOW - 1;

    private final Client client;
    private final Load load;
    private final long startNs;
    /** The time between two commands at a fixed rate. */
    private final double intervalNs;
    private final long partNs;
    private final long[] acksByPart = new long[PARTS];
    private final Histogram latencies = new Histogram(HIGHEST_NS, 3);
    /** See {@link ClientResult#gapsNs}. It is preallocated, so that even a long run allocates nothing. */
    private final LongArrayList gapsNs = new LongArrayList(1 << 16, 0);
    private final long[] stampsNs = new long[Load.MAX_WINDOW];
    private final boolean[] isAcked = new boolean[Load.MAX_WINDOW];
    private final UnsafeBuffer command;
    private long warmNs;
    private long fromNs;
    private long toNs;
    private long offered;
    /** The number of commands of this load's schedule that have been offered. */
    private long scheduled;
    /** All commands before this number are acknowledged. */
    private long ackedThrough;
    private long acks;
    private long lastAckNs;
    private long longestGapNs;
    private long killedNs = Long.MAX_VALUE;
    private long recoveredNs;

    /**
     * Creates a pump for a load that starts now. {@code firstNumber} is the number of this load's first command. All
     * earlier commands were acknowledged.
     */
    Pump(final Client client, final Load load, final long startNs, final long firstNumber)
    {
        this.offered = firstNumber;
        this.ackedThrough = firstNumber;
        this.acks = firstNumber;
        this.partNs = load.seconds() * 1_000_000_000L / PARTS;
        this.client = client;
        this.load = load;
        this.startNs = startNs;
        this.intervalNs = 1e9 / load.rate();
        this.fromNs = startNs + load.warmUpSeconds() * 1_000_000_000L;
        this.warmNs = fromNs - load.warmUpSeconds() * 1_000_000_000L / WARM_UP_PARTS;
        this.toNs = fromNs + load.seconds() * 1_000_000_000L;
        this.lastAckNs = startNs;
        command = new UnsafeBuffer(new byte[load.payload()]);
    }

    /** Ends the part of the warm-up that has at least {@link Load#WARM_WINDOW} commands in flight. */
    void narrow(final long atNs)
    {
        warmNs = atNs;
    }

    /**
     * Discards what was measured so far, and measures from now on. A paced load also skips its overdue commands, or a
     * system that was slow only while it was cold would seem to fall behind.
     */
    void measureFrom(final long atNs)
    {
        if (load.kind() == Load.Kind.PACED)
        {
            scheduled = Math.max(scheduled, (long)Math.ceil((atNs - startNs) / intervalNs));
        }
        fromNs = atNs;
        toNs = atNs + PARTS * partNs;
        latencies.reset();
        gapsNs.clear();
        Arrays.fill(acksByPart, 0);
        longestGapNs = 0;
    }

    /** One iteration: offers the commands that are due, and polls for acknowledgements. */
    int doWork(final long atNs)
    {
        return poll(offerDue(atNs), atNs);
    }

    /** Polls for acknowledgements. The client may sleep only if that delays no command. */
    private int poll(final int offeredNow, final long atNs)
    {
        final int work = offeredNow + client.poll(this);
        // Stay awake if a command is about to become due. If one is already due, sleeping is harmless: that command is
        // delayed by back pressure, and must wait for an acknowledgement anyway.
        final boolean isDueSoon = !isDue(atNs) && isDue(atNs + AWAKE_AGAIN_NS);
        if (work > 0 || isDueSoon || load.kind() == Load.Kind.PACED || !client.awaitAck(SLEEP_NS))
        {
            return work;
        }
        return client.poll(this);
    }

    private boolean isDue(final long atNs)
    {
        return load.kind() == Load.Kind.WINDOW || atNs - dueNs() >= 0;
    }

    private long dueNs()
    {
        return startNs + (long)(scheduled * intervalNs);
    }

    private int offerDue(final long atNs)
    {
        final int window = atNs - warmNs < 0 ? Math.max(load.window(), Load.WARM_WINDOW) : load.window();
        int work = 0;
        while (work < BURST && offered - ackedThrough < window && isDue(atNs))
        {
            command.putLong(0, offered);
            if (load.kind() == Load.Kind.PACED)
            {
                command.putLong(Subscribers.DUE_OFFSET, dueNs());
            }
            if (!client.offer(offered, command, load.payload()))
            {
                break;
            }
            // At a fixed rate, latency counts from the scheduled time, which avoids coordinated omission.
            stampsNs[(int)offered & MASK] = load.kind() == Load.Kind.WINDOW ? atNs : dueNs();
            scheduled++;
            isAcked[(int)offered & MASK] = false;
            offered++;
            work++;
        }
        return work;
    }

    /**
     * Polls for the remaining acknowledgements, and offers the commands that were due during the measurement but have
     * not been offered yet. Commands that a slow cluster has delayed thus count as late, instead of being omitted.
     */
    int drain()
    {
        return poll(load.isOpenLoop() ? offerDue(toNs - 1) : 0, toNs - 1);
    }

    /** Whether no command is in flight, and all that were due have been offered. */
    boolean isDrained()
    {
        return inFlight() == 0 && (!load.isOpenLoop() || !isDue(toNs - 1));
    }

    @Override
    public void onAck(final long number)
    {
        final int index = (int)number & MASK;
        if (number < ackedThrough || number >= offered || isAcked[index])
        {
            throw new IllegalStateException("command " + number + " was acknowledged a second time, or never offered");
        }
        isAcked[index] = true;
        acks++;
        record(stampsNs[index]);
        while (ackedThrough < offered && isAcked[(int)ackedThrough & MASK])
        {
            ackedThrough++;
        }
    }

    private void record(final long stampNs)
    {
        final long ackNs = System.nanoTime();
        if (stampNs - fromNs >= 0 && stampNs - toNs < 0)
        {
            latencies.recordValue(Math.min(HIGHEST_NS, Math.max(0, ackNs - stampNs)));
        }
        if (ackNs - fromNs >= 0 && ackNs - toNs < 0)
        {
            acksByPart[(int)((ackNs - fromNs) / partNs)]++;
            longestGapNs = Math.max(longestGapNs, ackNs - Math.max(lastAckNs, fromNs));
        }
        if (ackNs - Math.max(lastAckNs, fromNs) >= ClientResult.MIN_GAP_NS && lastAckNs - toNs < 0)
        {
            // A gap that spans the end of the measurement counts in full.
            gapsNs.addLong(Math.max(lastAckNs, fromNs));
            gapsNs.addLong(ackNs);
        }
        lastAckNs = ackNs;
        if (killedNs != Long.MAX_VALUE && stampNs - killedNs >= 0)
        {
            recoveredNs = ackNs - killedNs;
            killedNs = Long.MAX_VALUE;
        }
    }

    /** Records that the leader was killed. Recovery ends when a command offered after this time is acknowledged. */
    void onLeaderKilled(final long atNs)
    {
        recoveredNs = 0;
        killedNs = atNs;
    }

    /** How long the recovery from the last kill took; 0 until it is over. */
    long recoveredNs()
    {
        return recoveredNs;
    }

    long fromNs()
    {
        return fromNs;
    }

    long toNs()
    {
        return toNs;
    }

    long inFlight()
    {
        return offered - acks;
    }

    /** Commands acknowledged since the client connected. */
    long acks()
    {
        return acks;
    }

    /**
     * Returns what was measured. Call it at the end of the load. The latencies include late commands, and commands that
     * were due but never offered count as never acknowledged.
     */
    ClientResult result(final long cpuNs, final long allocated)
    {
        long neverOffered = 0;
        while (load.isOpenLoop() && isDue(toNs - 1))
        {
            scheduled++;
            neverOffered++;
        }
        final LongSummaryStatistics parts = Arrays.stream(acksByPart).summaryStatistics();
        final double rateSpread = parts.getSum() == 0 ? 0 : (parts.getMax() - parts.getMin()) / parts.getAverage();
        return new ClientResult(
            parts.getSum(), inFlight() + neverOffered, longestGapNs, rateSpread, cpuNs, allocated, latencies, gapsNs);
    }
}
