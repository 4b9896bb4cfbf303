// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.function.ObjIntConsumer;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.SkippedDecoder;
import io.synod.codecs.peer.SkippedEncoder;

/** Sends and decodes the message Skipped. It allocates, as only a log with a skipped command has such messages. */
public final class SkipChannel extends CountedFrames
{
    public static final int TEMPLATE_ID = SkippedDecoder.TEMPLATE_ID;

    private final FrameHead head;
    private final FrameCheck check;

    public SkipChannel(final PeerIdentity identity, final FrameSink sink)
    {
        head = new FrameHead(identity, sink);
        check = new FrameCheck(identity, PeerFormats.SKIPS);
    }

    /** Returns false under back pressure. */
    public boolean sendSkipped(final int to, final MachineStep step)
    {
        final SkippedEncoder encoder = new SkippedEncoder().wrap(head.buffer, FrameHead.BLOCK)
            .id(step.id())
            .slot(step.slot())
            .timeNs(step.timeNs())
            .isTimer(step.isTimer() ? 1 : 0);
        return head.to(to).send(TEMPLATE_ID, SkippedEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Validates a frame, passes on its step and its sender, and returns whether it was accepted. */
    public boolean onFrame(
        final DirectBuffer buffer, final int offset, final int length, final ObjIntConsumer<MachineStep> inbox)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        if (refusal != FrameError.NONE)
        {
            return counted(refusal);
        }
        final FrameLayout frame = check.layout();
        final SkippedDecoder decoder =
            new SkippedDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final MachineStep step = MachineStep.of(decoder.isTimer(), decoder.id(), decoder.slot(), decoder.timeNs());
        if (step == null || step.slot() == 0)
        {
            return counted(FrameError.RANGE);
        }
        inbox.accept(step, check.senderId());
        return counted(FrameError.NONE);
    }
}
