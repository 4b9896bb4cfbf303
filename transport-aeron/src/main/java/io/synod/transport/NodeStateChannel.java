// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.codecs.peer.NodeStateDecoder;
import io.synod.codecs.peer.NodeStateEncoder;

/**
 * Encodes and decodes {@link NodeState}s. Like hellos, they are independent of the membership, because a member that
 * lags may not know the sender yet. Does not allocate after construction. Not thread-safe.
 */
public final class NodeStateChannel extends CountedFrames
{
    public static final int TEMPLATE_ID = NodeStateDecoder.TEMPLATE_ID;
    /** The schema version of this release. */
    public static final int OWN_VERSION = NodeStateDecoder.SCHEMA_VERSION;

    private static final int KNOWN_FLAGS = 0b1;

    private final FrameHeaderEncoder header = new FrameHeaderEncoder();
    private final NodeStateEncoder encoder = new NodeStateEncoder();
    private final NodeStateDecoder decoder = new NodeStateDecoder();
    private final FrameHead head;
    private final AddressCheck check;

    public NodeStateChannel(final MemberIdentity own, final long ownDigest, final FrameSink sink)
    {
        head = new FrameHead(own, ownDigest, sink);
        check = new AddressCheck(own, PeerFormats.NODE_STATES);
    }

    /** Returns false under back pressure. */
    public boolean send(final int to, final NodeState state)
    {
        encoder.wrap(head.buffer, FrameHead.BLOCK)
            .mark(state.mark)
            .recordedDigest(state.recordedDigest)
            .recordedMark(state.recordedMark)
            .doubtThroughNs(state.doubtThroughNs)
            .doubtEndNs(state.doubtEndNs)
            .doubtLagNs(state.doubtLagNs)
            .featureLevel(state.featureLevel)
            .volume(state.volume)
            .recordedVolume(state.recordedVolume)
            .flags().clear().wantsAnswer(state.wantsAnswer);
        header.wrap(head.to(to).buffer, 0).epoch(state.epoch);
        return head.send(TEMPLATE_ID, NodeStateEncoder.BLOCK_LENGTH, encoder.limit());
    }

    /** Validates a frame and decodes it into {@code state}. Returns whether it was accepted. */
    public boolean read(final DirectBuffer buffer, final int offset, final int length, final NodeState state)
    {
        final FrameError refusal = check.checkWithLayout(AddressCheck.ANYBODY, buffer, offset, length);
        return counted(refusal == FrameError.NONE ? read(check.layout(), state) : refusal);
    }

    private FrameError read(final FrameLayout frame, final NodeState state)
    {
        decoder.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!frame.isNewer() && (decoder.flags().getRaw() & ~KNOWN_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        state.senderId = check.senderId();
        state.senderDigest = check.header.incarnationDigest();
        state.epoch = check.header.epoch();
        state.mark = decoder.mark();
        state.recordedDigest = decoder.recordedDigest();
        state.recordedMark = decoder.recordedMark();
        state.doubtThroughNs = decoder.doubtThroughNs();
        state.doubtEndNs = decoder.doubtEndNs();
        state.doubtLagNs = decoder.doubtLagNs();
        state.featureLevel = decoder.featureLevel();
        state.volume = decoder.volume();
        state.recordedVolume = decoder.recordedVolume();
        state.wantsAnswer = decoder.flags().wantsAnswer();
        return isTime(state.doubtThroughNs) && isTime(state.doubtEndNs) && isTime(state.doubtLagNs) &&
            state.featureLevel >= 0 ? FrameError.NONE : FrameError.RANGE;
    }

    private static boolean isTime(final long timeNs)
    {
        return timeNs >= 0 && timeNs <= ClockInbox.MAX_TIME_NS;
    }
}
