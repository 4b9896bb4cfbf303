// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.transport.client.LinkSink;

/**
 * Divides a stream among its senders, in rounds. Otherwise, the sender that tries first would take all the room that a
 * full stream gains, each time. A sender that has used up its quantum yields until each <i>waiting</i> sender has sent
 * a frame, and then begins the next round. Only one thread at a time may send, and a sender must retry often.
 */
final class StreamShares
{
    /** The bytes that a sender may send in a round. Its last frame may exceed them. */
    static final int QUANTUM = 16 << 10;
    /**
     * A sender is waiting once the stream has rejected it for this long. A fast stream is often full for a moment, and
     * would run empty if senders yielded until the others' next attempt.
     */
    static final long GRACE_NS = 100_000_000L;
    /** Waiting senders that have not retried for this long are taken to be gone. */
    static final long PATIENCE_NS = 100_000_000L;

    private final LinkSink stream;
    private final NanoClock clock;
    private long round;
    private int waiting;
    /** Whether a sender has yielded since the last offer to the stream, and when the first one did. */
    private boolean hasYielded;
    private long yieldedNs;

    private final class Share implements LinkSink
    {
        private long ownRound;
        private long sentBytes;
        /** Whether the stream has rejected this sender's last frame, and when it began to. */
        private boolean isRejected;
        private long rejectedNs;
        /** A sender that has waited in this round gets no further grace period, so that it can use its quantum. */
        private boolean hasWaited;
        private boolean isWaiting;

        @Override
        public boolean offer(
            final DirectBuffer head, final int headLength, final DirectBuffer body, final int offset, final int length)
        {
            if (ownRound == round && sentBytes >= QUANTUM && !tryNextRound())
            {
                return false;
            }
            if (ownRound != round)
            {
                ownRound = round;
                sentBytes = 0;
                hasWaited = false;
                isWaiting = false;
            }
            hasYielded = false;
            final boolean isSent = stream.offer(head, headLength, body, offset, length);
            sentBytes += isSent ? headLength + length : 0;
            waiting -= isWaiting ? 1 : 0;
            isWaiting = !isSent && (hasWaited || isGraceOver());
            hasWaited |= isWaiting;
            waiting += isWaiting ? 1 : 0;
            isRejected = !isSent;
            return isSent;
        }

        private boolean isGraceOver()
        {
            final long nowNs = clock.nanoTime();
            rejectedNs = isRejected ? rejectedNs : nowNs;
            return nowNs - rejectedNs >= GRACE_NS;
        }
    }

    StreamShares(final LinkSink stream, final NanoClock clock)
    {
        this.stream = stream;
        this.clock = clock;
    }

    /** Returns the sink for a new sender, which need not be closed. Any thread may call this. */
    LinkSink newShare()
    {
        return new Share();
    }

    private boolean tryNextRound()
    {
        if (waiting > 0 && !areWaitingGone())
        {
            return false;
        }
        round++;
        waiting = 0;
        return true;
    }

    /** Counts from the first yield, so that a pause of the thread is not held against those that wait. */
    private boolean areWaitingGone()
    {
        final long nowNs = clock.nanoTime();
        if (!hasYielded)
        {
            hasYielded = true;
            yieldedNs = nowNs;
        }
        return nowNs - yieldedNs >= PATIENCE_NS;
    }
}
