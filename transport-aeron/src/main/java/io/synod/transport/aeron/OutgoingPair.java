// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.transport.BulkPacer;
import io.synod.transport.driver.PathFlow;

/**
 * Sends to one target over two streams that differ in the length of their terms (Aeron's fixed-size stream buffers).
 * Aeron fills each term completely before reusing it, so even small frames soon touch all of a stream's memory. Most
 * frames therefore take the stream with short terms, which needs less memory and stays in the CPU's caches. The stream
 * with long terms is used for frames that do not fit into a short term, and while a distant target needs more bytes in
 * flight.
 * <p>
 * If a frame overtook an earlier one on the other stream, the protocol would treat that as a loss. So only one stream
 * is in use at a time, and the other stream takes over only when the earlier frames can no longer be overtaken.
 */
final class OutgoingPair implements AutoCloseable
{
    /** If nothing has been sent for this long, a receiver that is not stalled has read everything. */
    static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** How long a distant path keeps the long terms after it last needed them. A switch costs a round trip. */
    private static final long FAR_KEEP_LONG_NS = TimeUnit.SECONDS.toNanos(5);

    private final OutgoingStream shortFrames;
    private final OutgoingStream longFrames;
    private final int maxShortLength;
    private final NanoClock clock;

    private boolean isLong;
    /** Whether offers are refused until the receiver has all frames of the stream with short terms. */
    private boolean isDraining;
    private long longSentNs;
    private long longNeededNs;

    OutgoingPair(
        final Aeron aeron,
        final HostNames names,
        final StreamTarget target,
        final int streamId,
        final TransportConfig config,
        final String option)
    {
        final StreamTarget shortTarget = target.withTermLength(Channels.shortTermLength(target.termLength(), config));
        maxShortLength = TransportConfig.maxFrameLength(shortTarget.termLength());
        clock = aeron.context().nanoClock();
        shortFrames = new OutgoingStream(aeron, names, shortTarget, streamId, option);
        longFrames = new OutgoingStream(aeron, names, target, streamId, option);
    }

    boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final int frameLength = headLength + bodyLength;
        if (isLong)
        {
            switchBackIfDue(frameLength);
        }
        else if (isDraining || frameLength > maxShortLength || needsLongTerms(shortFrames))
        {
            // Switch to the long terms once the receiver has all earlier frames, so that none is overtaken. A long
            // frame may switch sooner: it takes longer to arrive, so it is unlikely to overtake.
            isLong = shortFrames.isDelivered() ||
                frameLength > maxShortLength && (shortFrames.isClear() || shortFrames.isSent());
            isDraining = !isLong;
            longSentNs = clock.nanoTime();
            longNeededNs = longSentNs;
        }
        return !isDraining && current().offer(head, headLength, body, bodyOffset, bodyLength);
    }

    private void switchBackIfDue(final int frameLength)
    {
        final long nowNs = clock.nanoTime();
        if (frameLength > maxShortLength || needsLongTerms(longFrames))
        {
            longNeededNs = nowNs;
        }
        else if (nowNs - longSentNs >= SILENCE_NS && longFrames.isSent())
        {
            final PathFlow path = longFrames.path();
            isLong = path != null && path.isFar() && nowNs - longNeededNs < FAR_KEEP_LONG_NS;
        }
        longSentNs = nowNs;
    }

    private boolean needsLongTerms(final OutgoingStream stream)
    {
        return longFrames.termLength() > shortFrames.termLength() && stream.exceeds(shortFrames.termLength());
    }

    private OutgoingStream current()
    {
        return isLong ? longFrames : shortFrames;
    }

    /** Whether a frame that is offered now will arrive without delay. */
    boolean isClear()
    {
        return !isDraining && current().isClear();
    }

    boolean allowsBulk(final BulkPacer pacer)
    {
        return current().allowsBulk(pacer);
    }

    /** The congestion state of the path to the target; null if it is not known. */
    PathFlow path()
    {
        return shortFrames.path();
    }

    /** Continues to open the streams if they are not connected. Cheap if they are. */
    void advance()
    {
        shortFrames.advance();
        longFrames.advance();
    }

    /** Resolves the host again if it is a name, and reopens the streams if its address has changed. */
    void findHost()
    {
        shortFrames.findHost();
        longFrames.findHost();
    }

    boolean isConnected()
    {
        return shortFrames.isConnected() && longFrames.isConnected();
    }

    long count(final SendResult result)
    {
        return shortFrames.count(result) + longFrames.count(result);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(shortFrames, longFrames);
    }
}
