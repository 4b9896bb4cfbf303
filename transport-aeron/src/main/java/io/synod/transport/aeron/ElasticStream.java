// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;

import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.transport.client.LinkSink;

/**
 * A client's command stream, whose terms (Aeron's fixed-size stream buffers) are only as long as its recent frames
 * require. A stream soon occupies all three of its terms at both ends, so terms for the longest possible command would
 * cost a member 48 MiB for every client.
 * <p>
 * Aeron cannot resize a term, so a second stream is opened and takes over once it is connected. Until then, a frame
 * that is too long for the old stream is back-pressured. The old stream still delivers its remaining frames, but new
 * frames may overtake them: the leader then reports a gap and the client resends. On a distant or lossy path resending
 * is expensive, so on such a path all frames are back-pressured until the old stream has delivered everything.
 * <p>
 * The terms also grow if they limit the throughput to a distant member, because only half a term can be in flight.
 */
final class ElasticStream implements LinkSink, AutoCloseable
{
    /** The terms shrink after a whole period in which no frame needed their current length. */
    static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(5);

    private static final String OPTION = "requestTermLength";
    private static final int FRAMES_PER_TERM = 8;

    /** The term length for a distant member, which allows 50 MB/s at a round trip of 80 ms. */
    private static final int FAR_TERM_LENGTH = 8 << 20;

    private final NanoClock clock;
    private final int minTermLength;
    private final int maxTermLength;
    private final int maxFrameLength;
    private OutgoingStream current;
    /** Null unless the stream is being replaced. */
    private OutgoingStream next;
    private boolean isDraining;
    private int longestFrame;
    private long periodStartNs;

    /** Takes ownership of a stream with the shortest terms. */
    ElasticStream(final OutgoingStream first, final NanoClock clock, final int maxTermLength)
    {
        this.clock = clock;
        minTermLength = first.termLength();
        this.maxTermLength = maxTermLength;
        maxFrameLength = TransportConfig.maxFrameLength(maxTermLength);
        current = first;
    }

    @Override
    public boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final int frameLength = headLength + bodyLength;
        SendResult.checkLength(frameLength, maxFrameLength, OPTION, maxTermLength);
        longestFrame = Math.max(longestFrame, frameLength);
        if (current.exceeds(minTermLength))
        {
            longestFrame = Math.max(longestFrame, Math.min(FAR_TERM_LENGTH, maxTermLength) / FRAMES_PER_TERM);
        }
        return !isDraining && frameLength <= current.maxFrameLength() &&
            current.offer(head, headLength, body, bodyOffset, bodyLength);
    }

    @Override
    public boolean isDelivered()
    {
        return current.isDelivered();
    }

    /** Continues to open or resize the stream. Must not run during {@link #offer}. */
    void advance()
    {
        current.advance();
        final int termLength = (next == null ? current : next).termLength();
        final int needed = BitUtil.findNextPositivePowerOfTwo(Math.max(minTermLength, longestFrame * FRAMES_PER_TERM));
        if (needed > termLength || termLength > minTermLength && clock.nanoTime() - periodStartNs >= PERIOD_NS)
        {
            beginPeriod(needed, termLength);
        }
        isDraining = false;
        if (next != null)
        {
            next.advance();
            isDraining = next.isConnected() && !current.isClear() && !current.isDelivered();
            if (next.isConnected() && !isDraining)
            {
                current.close();
                current = next;
                next = null;
            }
        }
    }

    private void beginPeriod(final int needed, final int termLength)
    {
        longestFrame = 0;
        periodStartNs = clock.nanoTime();
        if (needed != termLength)
        {
            CloseHelper.close(next);
            next = needed == current.termLength() ? null : current.withTermLength(needed);
        }
    }

    OutgoingStream current()
    {
        return current;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(current, next);
    }
}
