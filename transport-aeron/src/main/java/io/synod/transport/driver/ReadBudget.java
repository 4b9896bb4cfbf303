// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

import io.aeron.driver.CongestionControl;

/**
 * Limits the receiver windows of a client's streams to what its media driver reads in {@link #SPAN_NS}. Responses share
 * the socket with commands. With full windows, they would wait for seconds in a process that is short of CPU.
 * <p>
 * The driver's receiver thread measures, and its conductor thread sets the windows.
 */
final class ReadBudget
{
    static final long SPAN_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The budget starts low, because a new JVM is slow at first. Each window that is read quickly doubles it. */
    private static final long INITIAL_BYTES = 64 << 10;
    private static final long MAX_BYTES = 16 << 20;
    private static final int MIN_DATAGRAMS = 2;
    /** The streams that have advanced by a datagram in this period, or in the previous one, share the budget. */
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** What was read in the last {@code spentNs} of reading. */
    private volatile long bytes = INITIAL_BYTES;
    private long spentNs;

    private long period;
    private int busyStreams;
    private int busyBefore;

    /** Records how long it took to read, decrypt and store some datagrams. */
    void onRead(final int length, final long durationNs)
    {
        final long totalNs = Math.max(SPAN_NS, spentNs + durationNs);
        bytes = Math.min(MAX_BYTES, (bytes() + length) * SPAN_NS / totalNs);
        spentNs = Math.min(SPAN_NS, spentNs + durationNs);
    }

    /** The budget of all streams together. Any thread may call this. */
    long bytes()
    {
        return bytes;
    }

    /** Returns the window of a new stream, which is at most {@code maxLength}. */
    CongestionControl newWindow(final int mtuLength, final int maxLength)
    {
        return new Window(mtuLength, maxLength);
    }

    private final class Window implements CongestionControl
    {
        private final int mtuLength;
        private final int maxLength;
        private long busyPeriod = Long.MIN_VALUE;
        private long countedPosition;

        private Window(final int mtuLength, final int maxLength)
        {
            this.mtuLength = mtuLength;
            this.maxLength = maxLength;
        }

        @Override
        public long onTrackRebuild(
            final long nowNs,
            final long consumedPosition,
            final long reportedPosition,
            final long highestPosition,
            final long startPosition,
            final long completePosition,
            final boolean hasLoss)
        {
            final long current = Math.floorDiv(nowNs, PERIOD_NS);
            if (current != period)
            {
                period = current;
                busyBefore = busyStreams;
                busyStreams = 0;
            }
            if (highestPosition - countedPosition >= mtuLength)
            {
                countedPosition = highestPosition;
                busyStreams += busyPeriod == period ? 0 : 1;
                busyPeriod = period;
            }
            return CongestionControl.packOutcome(initialWindowLength(), false);
        }

        /** Rounds down to a power of two, because Aeron sends a status message for each change. */
        @Override
        public int initialWindowLength()
        {
            final long share = Long.highestOneBit(bytes / Math.max(1, Math.max(busyStreams, busyBefore)));
            return (int)Math.min(maxLength, Math.max((long)MIN_DATAGRAMS * mtuLength, share));
        }

        @Override
        public int maxWindowLength()
        {
            return maxLength;
        }

        @Override
        public boolean shouldMeasureRtt(final long nowNs)
        {
            return false;
        }

        @Override
        public void onRttMeasurementSent(final long nowNs)
        {
            // The sender measures the round trip.
        }

        @Override
        public void onRttMeasurement(final long nowNs, final long roundTripNs, final InetSocketAddress source)
        {
            // The sender measures the round trip.
        }

        @Override
        public void close()
        {
            // It holds no resources.
        }
    }
}
