// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many bytes may be in flight on a path. Bytes are counted in the order in which they are sent,
 * retransmissions included, and are <i>cleared</i> once they have arrived or are lost. A <i>round</i> ends when all
 * bytes that were in flight at its start are cleared.
 * <p>
 * Loss counts as congestion if a queue has built up in the network (round trips have become longer), or if loss is too
 * frequent to be random. The window then shrinks to 70 %, as in CUBIC (RFC 9438). While there is a queue, the window
 * grows by half a datagram per round, so that TCP flows on the same path keep their share. Without a queue, growth
 * accelerates until the window doubles in each round.
 * <p>
 * Belongs to the driver's sender thread, but any thread may read {@link #length()} and {@link #roundTrip}.
 */
final class CongestionWindow
{
    static final int INITIAL_DATAGRAMS = 16;
    static final int MIN_DATAGRAMS = 4;
    /** The queue of a narrow link may hold fewer than {@link #MIN_DATAGRAMS}, and a client has several members. */
    static final int MIN_NARROW_DATAGRAMS = 2;

    /** After this many calm rounds (without a queue or congestion), the window doubles in each round. */
    private static final int MAX_CALM_ROUNDS = 64;
    /** After a queue has overflowed, fast growth waits for this many calm rounds, in which TCP flows recover. */
    private static final int YIELDED_ROUNDS = 24;
    private static final int RANDOM_LOSS_PERCENT = 4;
    /** The loss rate is measured over at least this many datagrams. */
    private static final int LOSS_SPAN_DATAGRAMS = 100;
    /**
     * A round trip indicates a queue if it exceeds the base round trip by a threshold. These constants bound that
     * threshold, as in HyStart++ (RFC 9406).
     */
    private static final long MIN_QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long MAX_QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(16);
    /** The window stops growing at this delay, because a deep queue on a narrow link might never overflow. */
    private static final long FULL_QUEUE_NS = TimeUnit.SECONDS.toNanos(1);
    /** A window that is not used is halved at this interval, because the path may have changed. */
    private static final long DECAY_NS = TimeUnit.SECONDS.toNanos(2);

    final RoundTrip roundTrip = new RoundTrip();

    int minDatagrams = MIN_DATAGRAMS;

    private volatile long length;
    private int mtuLength;
    private long sent;
    private long cleared;

    private long roundLimit;
    private long roundMinNs = Long.MAX_VALUE;
    private boolean hasQueue;
    private int calmRounds = MAX_CALM_ROUNDS;
    /** The value of {@link #sent} when at least half of the window was last in use. */
    private long usedThrough;
    private long usedNs;

    /**
     * The value of {@link #sent} when congestion was last detected. Losses among the bytes sent before then belong to
     * that same congestion.
     */
    private long recoveryLimit;
    /** The bytes that were in flight when congestion was detected, minus those reported lost since. */
    private long survivors;
    private long spanCleared;
    private long spanLost;

    /** Registers the datagram length of a stream on this path. */
    void onStream(final int streamMtuLength)
    {
        if (streamMtuLength > mtuLength)
        {
            mtuLength = streamMtuLength;
            length = Math.max(length, initialLength());
        }
    }

    void onSent(final int bytes, final long nowNs)
    {
        sent += bytes;
        if (2 * inFlight() >= length)
        {
            usedThrough = sent;
            usedNs = nowNs;
        }
    }

    /** Called when a probe with this round-trip time shows that the first {@code through} bytes are cleared. */
    void onCleared(final long through, final long sampleNs, final long nowNs)
    {
        final long bytes = through - cleared;
        final boolean isUsed = cleared < usedThrough;
        roundTrip.add(sampleNs, !isUsed && inFlight() < initialLength(), nowNs);
        roundMinNs = Math.min(roundMinNs, sampleNs);
        if (isUsed && cleared >= recoveryLimit && sampleNs - roundTrip.baseNs() < FULL_QUEUE_NS)
        {
            final long counted = Math.min(bytes, length);
            final long fast = hasQueue ? 0 : counted * calmRounds / MAX_CALM_ROUNDS;
            length = length() + Math.max(fast, counted * mtuLength / 2 / length);
        }
        cleared = through;
        spanCleared += bytes;
        if (spanCleared > 2 * Math.max(length, (long)LOSS_SPAN_DATAGRAMS * mtuLength))
        {
            spanCleared /= 2;
            spanLost /= 2;
        }
        if (cleared > roundLimit)
        {
            endRound(nowNs);
        }
    }

    private void endRound(final long nowNs)
    {
        final long baseNs = roundTrip.baseNs();
        // Use the round's shortest round trip, to ignore brief delays such as a pause of either process.
        hasQueue = roundMinNs - baseNs > Math.max(MIN_QUEUE_NS, Math.min(MAX_QUEUE_NS, baseNs / 8));
        calmRounds = hasQueue ? Math.min(calmRounds, calmRounds / 2) : Math.min(MAX_CALM_ROUNDS, calmRounds + 1);
        roundMinNs = Long.MAX_VALUE;
        roundLimit = sent;
        if (nowNs - usedNs >= DECAY_NS && length > initialLength())
        {
            final long halvings = Math.min(Integer.SIZE, (nowNs - usedNs) / DECAY_NS);
            length = Math.max(initialLength(), length() >> halvings);
            usedNs = nowNs;
        }
    }

    void onLost(final long bytes)
    {
        if (cleared < recoveryLimit)
        {
            survivors -= bytes;
            shrinkTo(survivors);
            return;
        }
        spanLost += bytes;
        final long span = Math.max(spanCleared, (long)LOSS_SPAN_DATAGRAMS * mtuLength);
        if (hasQueue || spanLost * 100 > span * RANDOM_LOSS_PERCENT)
        {
            recoveryLimit = sent;
            survivors = Math.max(inFlight(), length) - bytes;
            shrinkTo(Math.min(survivors, length * 7 / 10));
            calmRounds = hasQueue ? -YIELDED_ROUNDS : 0;
            spanLost = 0;
        }
    }

    private void shrinkTo(final long bytes)
    {
        length = Math.max((long)minDatagrams * mtuLength, Math.min(length(), bytes));
    }

    private long initialLength()
    {
        return (long)INITIAL_DATAGRAMS * mtuLength;
    }

    long length()
    {
        return length;
    }

    int mtuLength()
    {
        return mtuLength;
    }

    long sent()
    {
        return sent;
    }

    long cleared()
    {
        return cleared;
    }

    long inFlight()
    {
        return sent - cleared;
    }
}
