// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What members say of commands that they need no longer. */
@Tag("releases")
final class ReleasedFrameTest implements SnapshotInbox
{
    private static final int SEQUENCE_OFFSET = 48;

    private final List<String> calls = new ArrayList<>();
    private final SnapshotAdapter adapter = new SnapshotAdapter(Frames.identity(Frames.RECEIVER), this);

    @Override
    public void onSnapshotRequest(
        final int from, final long neededSlot, final long digest, final long offset, final boolean isAlways)
    {
        throw new AssertionError("nobody asks");
    }

    @Override
    public void onSnapshotPiece(
        final int from, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
    {
        throw new AssertionError("nobody sends one");
    }

    @Override
    public void onReleased(final int from, final long throughSequence)
    {
        calls.add(from + " released " + throughSequence);
    }

    private static byte[] frame(final long sequence)
    {
        final byte[][] sent = new byte[1][];
        new SnapshotEncoder(Frames.identity(Frames.SENDER), (to, head, headLength, body, bodyOffset, bodyLength) ->
        {
            sent[0] = new byte[headLength];
            head.getBytes(0, sent[0]);
            return true;
        }).sendReleased(Frames.RECEIVER, sequence);
        return sent[0];
    }

    @Test
    void releaseArrivesAsItWasSent()
    {
        final byte[] frame = frame(1001);
        assertEquals(SEQUENCE_OFFSET + Long.BYTES, frame.length);
        assertEquals(16, Frames.view(frame).getShort(Frames.TEMPLATE_ID_OFFSET));
        assertEquals(1001, Frames.view(frame).getLong(SEQUENCE_OFFSET));

        adapter.onFrame(new UnsafeBuffer(frame), 0, frame.length);

        assertEquals(List.of("1 released 1001"), calls);
    }

    @Test
    void sequenceThatNoCommandHasIsRefused()
    {
        for (final long sequence : new long[]{0, -1, FieldRules.MAX_SLOT + 1})
        {
            final byte[] frame = frame(sequence);
            adapter.onFrame(new UnsafeBuffer(frame), 0, frame.length);
        }

        assertEquals(3, adapter.count(FrameError.SEQUENCE));
        assertEquals(List.of(), calls);
    }
}
