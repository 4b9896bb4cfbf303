// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Two streams to one target: one with short terms for most frames, and one for those that do not fit into them. Each
 * term is written from its beginning to its end before it is used again, so a stream soon needs memory for all of its
 * terms, whatever the length of its frames. Short terms stay in the processor's caches, too.
 * <p>
 * A frame can overtake one that was sent before it on the other stream. Then the receiver asks for what it misses, and
 * that costs time: so behind a long frame the short ones take the same way, until that has been silent for a moment.
 */
final class OutgoingPair implements AutoCloseable
{
    /** After such a silence a receiver that nothing holds up has read everything. */
    static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final OutgoingStream shortFrames;
    private final OutgoingStream longFrames;
    private final int maxShortLength;
    private final NanoClock clock;

    private boolean isLong;
    private long longSentNs;

    /** Begins to open the streams, each as an {@link OutgoingStream} with these arguments. */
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
        return stream(headLength + bodyLength).offer(head, headLength, body, bodyOffset, bodyLength);
    }

    private OutgoingStream stream(final int frameLength)
    {
        if (isLong || frameLength > maxShortLength)
        {
            final long nowNs = clock.nanoTime();
            isLong = frameLength > maxShortLength || nowNs - longSentNs < SILENCE_NS;
            longSentNs = nowNs;
        }
        return isLong ? longFrames : shortFrames;
    }

    /** Continues to open the streams if they are not connected. Cheap if they are. */
    void advance()
    {
        shortFrames.advance();
        longFrames.advance();
    }

    /** Looks up the host again, if it is a name, and follows it to another address. */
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
