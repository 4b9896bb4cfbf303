// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.StateSampleDecoder;
import io.synod.codecs.peer.StateSampleEncoder;

import static io.synod.transport.SampleInbox.PARTS_OFFSET;
import static io.synod.transport.SampleInbox.PART_LENGTH;
import static io.synod.transport.SampleInbox.SEQUENCE_OFFSET;
import static io.synod.transport.SampleInbox.SLOT_OFFSET;
import static io.synod.transport.SampleInbox.STATE_ID_OFFSET;
import static io.synod.transport.SampleInbox.WANTS_ANSWER_OFFSET;

/** Sends and decodes samples of state machines; see {@link SampleInbox}. Does not allocate. Not thread-safe. */
public final class SampleChannel extends CountedFrames
{
    public static final int TEMPLATE_ID = StateSampleDecoder.TEMPLATE_ID;

    private final StateSampleEncoder encoder = new StateSampleEncoder();
    private final StateSampleDecoder decoder = new StateSampleDecoder();
    private final UnsafeBuffer received = new UnsafeBuffer(new byte[SampleInbox.MAX_LENGTH]);
    private final FrameHead head;
    private final FrameCheck check;
    private final SampleInbox inbox;

    public SampleChannel(final PeerIdentity identity, final FrameSink sink, final SampleInbox inbox)
    {
        head = new FrameHead(identity, sink);
        check = new FrameCheck(identity, PeerFormats.STATE_SAMPLES);
        this.inbox = inbox;
    }

    /** Sends a sample of at most {@link SampleInbox#MAX_LENGTH} bytes. Returns false under back pressure. */
    public boolean sendSample(final int to, final DirectBuffer sample, final int index, final int length)
    {
        encoder.wrap(head.buffer, FrameHead.BLOCK)
            .stateId(sample.getLong(index + STATE_ID_OFFSET))
            .slot(sample.getLong(index + SLOT_OFFSET))
            .sequence(sample.getLong(index + SEQUENCE_OFFSET))
            .wantsAnswer((int)sample.getLong(index + WANTS_ANSWER_OFFSET));
        final StateSampleEncoder.PartsEncoder parts = encoder.partsCount((length - PARTS_OFFSET) / PART_LENGTH);
        for (int at = index + PARTS_OFFSET; at < index + length; at += PART_LENGTH)
        {
            parts.next().key(sample.getLong(at)).digest(sample.getLong(at + Long.BYTES));
        }
        return head.to(to).send(StateSampleEncoder.TEMPLATE_ID, StateSampleEncoder.BLOCK_LENGTH, encoder.limit());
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
        // Sequences have the same range as slots.
        if (decoder.stateId() == 0 || !FieldRules.isSlotOrNone(decoder.slot()) ||
            !FieldRules.isSlotOrNone(decoder.sequence()))
        {
            return FrameError.RANGE;
        }
        if (decoder.wantsAnswer() >>> 1 != 0)
        {
            return FrameError.FLAGS;
        }
        received.putLong(STATE_ID_OFFSET, decoder.stateId());
        received.putLong(SLOT_OFFSET, decoder.slot());
        received.putLong(SEQUENCE_OFFSET, decoder.sequence());
        received.putLong(WANTS_ANSWER_OFFSET, decoder.wantsAnswer());
        final StateSampleDecoder.PartsDecoder parts = decoder.parts();
        int length = PARTS_OFFSET;
        while (parts.hasNext())
        {
            received.putLong(length, parts.next().key());
            received.putLong(length + Long.BYTES, parts.digest());
            length += PART_LENGTH;
        }
        inbox.onSample(check.senderId(), received, length);
        return FrameError.NONE;
    }
}
