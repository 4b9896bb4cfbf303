// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** Four million spoilt frames: nothing is thrown, nothing gets through that the core could stumble over. */
@Tag("slow")
class MutatedFramesTest
{
    private static final int FRAMES = 4_000_000;
    private static final long SEED = Long.getLong("mutation.seed", 20_260_101L);
    private static final int DIRECT_LENGTH = 4096;
    /** Where lengths, counts and the kind of the message stand. */
    private static final int[] LENGTHS =
    {
        Frames.BLOCK_LENGTH_OFFSET, Frames.TEMPLATE_ID_OFFSET, Frames.VERSION_OFFSET, Frames.FRAME_LENGTH_OFFSET,
        112, 116, 118, 128
    };

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Mutations mutations = new Mutations(random);
    private final RangeInbox inbox = new RangeInbox();
    private final PeerAdapter adapter = Frames.receiver(inbox);
    private final EntryChecksum entryChecksum = new EntryChecksum();
    private final UnsafeBuffer direct = new UnsafeBuffer(ByteBuffer.allocateDirect(DIRECT_LENGTH));
    private final UnsafeBuffer term = new UnsafeBuffer(0, 0);
    private long acceptedCount;
    private long acceptedAfterChange;

    @Test
    void spoiltFramesAreRefusedWithoutAnyOtherEffect()
    {
        final Message[] messages = Message.values();
        final byte[][] frames = new byte[messages.length][];
        for (int i = 0; i < frames.length; i++)
        {
            frames[i] = messages[i].frame();
        }
        for (int i = 0; i < FRAMES; i++)
        {
            final int which = random.nextInt(frames.length);
            final byte[] frame = mutations.mutated(frames[which], LENGTHS);
            final boolean isResealed = random.nextBoolean();
            if (isResealed && random.nextBoolean() && messages[which].hasBody())
            {
                resealEntry(frame, messages[which]);
            }
            deliver(isResealed ? Frames.seal(frame) : frame, frames[which], isResealed, i);
        }
        everyFrameIsCountedOnce();
    }

    /** Makes the entry's checksum right for what stands there now, so that the body itself is looked at. */
    private void resealEntry(final byte[] frame, final Message message)
    {
        final int at = message == Message.FILL ? 48 + 16 : 48 + 32;
        final int bodyOffset = at + 48 + 4;
        if (frame.length < bodyOffset)
        {
            return;
        }
        final ByteBuffer view = Frames.view(frame);
        final int length = view.getInt(bodyOffset - 4);
        if (length >= 0 && length <= frame.length - bodyOffset)
        {
            view.putInt(at + 44, entryChecksum.compute(new Entry()
                .slot(view.getLong(at)).originBallot(view.getLong(at + 8)).firstSequence(view.getLong(at + 16))
                .timeNs(view.getLong(at + 24)).epoch(view.getInt(at + 32)).commandCount(view.getInt(at + 36))
                .kind((byte)view.getInt(at + 40)).body(new UnsafeBuffer(frame), bodyOffset, length)));
        }
    }

    private void deliver(final byte[] frame, final byte[] original, final boolean isResealed, final int iteration)
    {
        final long callsBefore = inbox.calls();
        try
        {
            final boolean isAccepted = isDelivered(frame);
            assertEquals(callsBefore + (isAccepted ? 1 : 0), inbox.calls());
            final boolean isChanged = !Arrays.equals(frame, original);
            assertTrue(isResealed || !isAccepted || !isChanged, "a damaged frame got through");
            acceptedCount += isAccepted ? 1 : 0;
            acceptedAfterChange += isAccepted && isChanged ? 1 : 0;
        }
        catch (final Throwable failure)
        {
            fail("-Dmutation.seed=" + SEED + " frame " + iteration + ": " + HexFormat.of().formatHex(frame), failure);
        }
    }

    /** In memory that ends where the frame does, so that a look past the end throws. */
    private boolean isDelivered(final byte[] frame)
    {
        if (random.nextBoolean() || frame.length > DIRECT_LENGTH - 8)
        {
            return Frames.deliver(adapter, frame);
        }
        final int offset = random.nextInt(8);
        direct.putBytes(offset, frame);
        term.wrap(direct, 0, offset + frame.length);
        return adapter.onFrame(term, offset, frame.length);
    }

    private void everyFrameIsCountedOnce()
    {
        long sum = 0;
        for (final FrameError refusal : FrameError.values())
        {
            sum += adapter.count(refusal);
            // What comes later in the list is not for the core's messages.
            assertEquals(refusal.id() <= FrameError.MALFORMED_BODY.id(), adapter.count(refusal) > 0,
                () -> refusal + " was never reached: the mutations are too tame");
        }
        assertEquals(FRAMES, sum);
        assertEquals(acceptedCount, adapter.count(FrameError.NONE));
        assertTrue(acceptedAfterChange > FRAMES / 100, () -> "only " + acceptedAfterChange + " changed frames got in");
    }
}
