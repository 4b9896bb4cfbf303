// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.ClockDecoder;
import io.synod.codecs.peer.ClockEncoder;

/** Encodes and decodes readings of wall clocks. Does not allocate after construction. Not thread-safe. */
public final class ClockChannel extends CountedFrames
{
    public static final int TEMPLATE_ID = ClockDecoder.TEMPLATE_ID;

    private static final int KNOWN_FLAGS = 0b1;

    private final ClockEncoder encoder = new ClockEncoder();
    private final ClockDecoder decoder = new ClockDecoder();
    private final FrameHead head;
    private final FrameCheck check;
    private final ClockInbox inbox;

    public ClockChannel(final PeerIdentity identity, final FrameSink sink, final ClockInbox inbox)
    {
        head = new FrameHead(identity, sink);
        check = new FrameCheck(identity, PeerFormats.CLOCKS);
        this.inbox = inbox;
    }

    /** Sends a reading; see {@link ClockInbox#onClock}. Returns false under back pressure. */
    public boolean sendClock(
        final int to,
        final long sentNs,
        final long echoNs,
        final long wallNs,
        final long agreedNs,
        final boolean wantsAnswer)
    {
        encoder.wrap(head.buffer, FrameHead.BLOCK)
            .sentNs(sentNs)
            .echoNs(echoNs)
            .wallNs(wallNs)
            .agreedNs(agreedNs)
            .flags().clear().wantsAnswer(wantsAnswer);
        return head.to(to).send(TEMPLATE_ID, ClockEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        return counted(refusal == FrameError.NONE ? read(check.layout()) : refusal);
    }

    private FrameError read(final FrameLayout frame)
    {
        decoder.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!frame.isNewer() && (decoder.flags().getRaw() & ~KNOWN_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        if (!isTime(decoder.wallNs()) || !isTime(decoder.agreedNs()))
        {
            return FrameError.RANGE;
        }
        inbox.onClock(check.senderId(), decoder.sentNs(), decoder.echoNs(), decoder.wallNs(), decoder.agreedNs(),
            decoder.flags().wantsAnswer());
        return FrameError.NONE;
    }

    private static boolean isTime(final long timeNs)
    {
        return timeNs >= 0 && timeNs <= ClockInbox.MAX_TIME_NS;
    }
}
