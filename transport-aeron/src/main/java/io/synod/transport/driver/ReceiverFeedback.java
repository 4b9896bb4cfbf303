// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.concurrent.TimeUnit;

import io.aeron.driver.media.ImageConnection;

/**
 * Adapts the NAKs and the window of an incoming stream to the round-trip time, which the sender reports in its RTT
 * probes ({@link PathFlow}). Aeron asks only for the first gap, so it would repair one loss per round trip. Here each
 * gap is requested as soon as it appears, and again at intervals. A stream is left to Aeron until its
 * sender has probed. Belongs to the driver's receiver thread.
 */
final class ReceiverFeedback
{
    /**
     * If the round-trip time exceeds this span, the configured window is scaled up by the ratio of the two. With the
     * default window, that allows 100 MB/s.
     */
    static final long WINDOW_SPAN_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long MAX_ROUND_TRIP_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Below this round-trip time, a new gap is not requested at once. Aeron's short delay before a NAK then gives
     * reordered datagrams time to arrive.
     */
    private static final long MIN_EAGER_ROUND_TRIP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MIN_REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long MAX_STATUS_INTERVAL_NS = QuietInterval.MAX_NS * 3 / 2;
    private static final int MAX_CREDIT = 1024;

    /** Sends a NAK for a range within one term. */
    interface Naks
    {
        void send(ImageConnection[] connections, int sessionId, int streamId, int termId, int termOffset, int length);
    }

    private final ReceivedStream stream;
    /** Null until the first status message. */
    private ImageConnection[] connections;
    private int sessionId;
    private int streamId;
    /** The round-trip time that the sender reported; 0 if it has not reported one. */
    private long roundTripNs;
    /**
     * How many NAKs may be sent in addition to Aeron's. Each stored datagram earns one, so a forged source address
     * cannot be used to amplify traffic.
     */
    private int credit;
    private long requestedLimit;
    private long firstGap = -1;
    private long repeatedNs;
    private boolean isStatusOwed = true;
    private long reportedLimit;
    private long reportedNs;

    ReceiverFeedback(final ReceivedStream stream)
    {
        this.stream = stream;
    }

    void onProbe(final long statedRoundTripNs)
    {
        roundTripNs = Math.max(0, Math.min(MAX_ROUND_TRIP_NS, statedRoundTripNs));
    }

    /** Called for a setup frame, a heartbeat or data. */
    void onSenderHeard()
    {
        isStatusOwed = true;
    }

    /**
     * Whether to send a status message that lets the sender advance to {@code limit}. Aeron repeats its last one five
     * times a second. A sender that keeps a {@link QuietInterval} gets repeats only as often as it sends.
     */
    boolean takeStatusDue(final long limit, final long nowNs)
    {
        final boolean isDue = isStatusOwed || limit != reportedLimit || nowNs - reportedNs >= MAX_STATUS_INTERVAL_NS;
        if (isDue)
        {
            isStatusOwed = false;
            reportedLimit = limit;
            reportedNs = nowNs;
        }
        return isDue;
    }

    /** Records a status message, and returns the window to put into it. */
    int onStatus(final ImageConnection[] to, final int newSessionId, final int newStreamId, final int windowLength)
    {
        connections = to;
        sessionId = newSessionId;
        streamId = newStreamId;
        final long scaled = Math.min(stream.termLength() / 2, windowLength * roundTripNs / WINDOW_SPAN_NS);
        return (int)Math.max(windowLength, scaled);
    }

    /** Requests the gap before a datagram that was just stored, if that gap is new. */
    void onStored(final Naks naks)
    {
        credit = Math.min(MAX_CREDIT, credit + 1);
        final int last = stream.gaps() - 1;
        if (last >= 0 && roundTripNs >= MIN_EAGER_ROUND_TRIP_NS && stream.gapLimit(last) > requestedLimit)
        {
            requestedLimit = stream.gapLimit(last);
            request(last, naks);
        }
    }

    /** Handles Aeron's NAK for the first gap, which Aeron repeats every 10 ms, and sends the NAKs that are due. */
    void onFirstGap(final int termId, final int termOffset, final int length, final Naks naks, final long nowNs)
    {
        final long position = stream.position(termId, termOffset);
        final boolean isDue = nowNs - repeatedNs >= Math.max(MIN_REPEAT_NS, roundTripNs / 2);
        if (isDue || position != firstGap)
        {
            firstGap = position;
            naks.send(connections, sessionId, streamId, termId, termOffset, length);
        }
        if (isDue)
        {
            repeatedNs = nowNs;
            for (int gap = 1; gap < stream.gaps(); gap++)
            {
                request(gap, naks);
            }
        }
    }

    /** Whether {@link #onFirstGap} takes the place of Aeron's NAKs. */
    boolean isActive()
    {
        return roundTripNs > 0 && connections != null;
    }

    private void request(final int gap, final Naks naks)
    {
        final int termLength = stream.termLength();
        final long limit = stream.gapLimit(gap);
        long start = Math.max(stream.gapStart(gap), limit - termLength);
        while (start < limit && credit > 0 && connections != null)
        {
            final int termOffset = (int)start & termLength - 1;
            final int length = (int)Math.min(limit - start, termLength - termOffset);
            naks.send(connections, sessionId, streamId, stream.termId(start), termOffset, length);
            credit--;
            start += length;
        }
    }
}
