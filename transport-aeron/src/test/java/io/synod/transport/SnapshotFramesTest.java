// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.codecs.peer.PrepareDecoder;
import io.synod.transport.NodeFramesTest.Case;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** The messages with which members pass snapshots on: what arrives, and what is refused for which reason. */
@Tag("slow")
class SnapshotFramesTest
{
    private static final int SPOILT_FRAMES = 1_000_000;
    private static final long SEED = Long.getLong("mutation.seed", 20_260_103L);
    private static final int NEW_VERSION = PrepareDecoder.SCHEMA_VERSION + 1;
    private static final int BLOCK = 48;
    private static final int REQUEST_LENGTH = 28;
    private static final int PIECE_LENGTH = 68;
    private static final int FLAGS_OFFSET = BLOCK + 24;
    private static final int BODY_OFFSET = BLOCK + PIECE_LENGTH + 4;
    private static final long ABOVE = (1L << 62) + 1;

    private final TextOfSnapshots inbox = new TextOfSnapshots();
    private final SnapshotAdapter adapter = new SnapshotAdapter(Frames.identity(Frames.RECEIVER), inbox);

    /** Writes down each call, and checks ranges without the codec. */
    private static final class TextOfSnapshots implements SnapshotInbox
    {
        private final List<String> calls = new ArrayList<>();

        private static void that(final boolean holds)
        {
            assertTrue(holds, "the inbox was given what is out of range");
        }

        @Override
        public void onSnapshotRequest(
            final int from, final long neededSlot, final long digest, final long offset, final boolean isAlways)
        {
            that((from == 1 || from == 2) && neededSlot >= 1 && neededSlot < ABOVE && offset >= 0);
            calls.add("request " + from + " " + neededSlot + " " + digest + " " + offset + " " + isAlways);
        }

        @Override
        public void onSnapshotPiece(
            final int from, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
        {
            that((from == 1 || from == 2) && part.slot() >= 1 && part.slot() < ABOVE && part.ballot() >= 0);
            that(part.nextSequence() >= 1 && part.nextSequence() < ABOVE && part.timeNs() >= 0 && part.epoch() >= 1);
            that(length >= 0 && part.offset() >= 0 && part.offset() + length >= 0);
            that(part.offset() + length <= part.length());
            calls.add("piece " + from + " " + part + " " + buffer.getStringWithoutLengthAscii(index, length));
        }

        @Override
        public void onReleased(final int from, final long throughSequence)
        {
            that((from == 1 || from == 2) && throughSequence >= 0 && throughSequence < ABOVE);
            calls.add("released " + from + " " + throughSequence);
        }
    }

    private boolean deliver(final byte[] frame)
    {
        return adapter.onFrame(new UnsafeBuffer(frame), 0, frame.length);
    }

    private static byte[] withInt(final SnapshotMessage message, final int offset, final int value)
    {
        return Frames.seal(Frames.withInt(message.frame(), offset, value));
    }

    private static byte[] withLong(final SnapshotMessage message, final int field, final long value)
    {
        final byte[] frame = message.frame();
        Frames.view(frame).putLong(BLOCK + 8 * field, value);
        return Frames.seal(frame);
    }

    static Stream<Case> cases()
    {
        return Stream.of(frames(), requests(), pieces()).flatMap(List::stream);
    }

    private static List<Case> frames()
    {
        final byte[] request = SnapshotMessage.SNAPSHOT_REQUEST.frame();
        final byte[] piece = SnapshotMessage.SNAPSHOT_PIECE.frame();
        final byte[] damaged = piece.clone();
        damaged[BLOCK] ^= 1;
        return List.of(
            new Case(FrameError.SHORT_FRAME, "a byte less than a header", Arrays.copyOf(request, BLOCK - 1)),
            new Case(FrameError.FRAME_LENGTH, "a byte too many", Arrays.copyOf(request, request.length + 1)),
            new Case(FrameError.UNKNOWN_TEMPLATE, "a message for the core", Message.HEARTBEAT.frame()),
            new Case(FrameError.BODY_LENGTH, "bytes past the frame's end",
                withInt(SnapshotMessage.SNAPSHOT_PIECE, BODY_OFFSET - 4, 7)),
            new Case(FrameError.FRAME_CHECKSUM, "a bit fell over", damaged),
            new Case(FrameError.MISROUTED, "for member 2", Frames.seal(Frames.withShort(request, 42, 2))),
            new Case(FrameError.FOREIGN_INCARNATION, "a wiped directory", Frames.seal(Frames.withInt(piece, 24,
                0x2001))),
            new Case(FrameError.BLOCK_LENGTH, "a shorter block", Frames.seal(Frames.withShort(request, 0, 24))),
            new Case(FrameError.TRAILING_BYTES, "a byte behind the block",
                Frames.seal(Arrays.copyOf(request, request.length + 1))),
            new Case(FrameError.TRAILING_BYTES, "a byte behind the bytes of the file",
                Frames.seal(Arrays.copyOf(piece, piece.length + 1))));
    }

    private static List<Case> requests()
    {
        final SnapshotMessage request = SnapshotMessage.SNAPSHOT_REQUEST;
        return List.of(
            new Case(FrameError.SLOT, "lacks nothing", withLong(request, 0, 0)),
            new Case(FrameError.SLOT, "lacks a slot that cannot be", withLong(request, 0, ABOVE)),
            new Case(FrameError.RANGE, "has less than nothing", withLong(request, 2, -1)),
            new Case(FrameError.FLAGS, "an unknown flag", withInt(request, FLAGS_OFFSET, 2)));
    }

    private static List<Case> pieces()
    {
        final SnapshotMessage piece = SnapshotMessage.SNAPSHOT_PIECE;
        return List.of(
            new Case(FrameError.SLOT, "stands for nothing", withLong(piece, 0, 0)),
            new Case(FrameError.SLOT, "stands for too many slots", withLong(piece, 0, ABOVE)),
            new Case(FrameError.BALLOT, "a ballot without a round", withLong(piece, 1, 2)),
            new Case(FrameError.SEQUENCE, "no next command", withLong(piece, 2, 0)),
            new Case(FrameError.SEQUENCE, "more commands than can be", withLong(piece, 2, ABOVE)),
            new Case(FrameError.RANGE, "a time before 1970", withLong(piece, 3, -1)),
            new Case(FrameError.RANGE, "a file shorter than nothing", withLong(piece, 4, -1)),
            new Case(FrameError.RANGE, "a length from which nothing can be taken away",
                withLong(piece, 4, Long.MIN_VALUE)),
            new Case(FrameError.RANGE, "epoch 0", withInt(piece, BLOCK + 64, 0)),
            new Case(FrameError.PART, "before the file", withLong(piece, 7, -1)),
            new Case(FrameError.PART, "a byte past the end of the file", withLong(piece, 7, 70_000 - 5)),
            new Case(FrameError.PART, "longer than the file", withLong(piece, 4, 5)),
            new Case(FrameError.PART, "an offset to which nothing can be added", withLong(piece, 7, Long.MAX_VALUE)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void frameIsRefusedForItsReasonAndHasNoOtherEffect(final Case refused)
    {
        assertFalse(adapter.onFrame(refused.frame(), 0, refused.frame().capacity()));

        assertEquals(List.of(), inbox.calls);
        for (final FrameError refusal : FrameError.values())
        {
            assertEquals(refusal == refused.refusal() ? 1 : 0, adapter.count(refusal), refusal::toString);
        }
    }

    @Test
    void requestsAndPiecesArriveAsTheyWereSent()
    {
        for (final SnapshotMessage message : SnapshotMessage.values())
        {
            assertTrue(deliver(message.frame()));
        }

        assertEquals(List.of(
            "request 1 4700 " + 0x85eb_ca6b_2c1b_3c6dL + " 65536 false",
            "request 1 1 0 0 true",
            "piece 1 " + SnapshotMessage.PART + " pieces",
            "piece 1 " + new SnapshotPart(1, 0, 1, 0, 1, 25, 0, -1, 0) + " a head, pieces and an end"), inbox.calls);
    }

    @Test
    void pieceMayEndWhereTheFileEnds()
    {
        assertTrue(deliver(withLong(SnapshotMessage.SNAPSHOT_PIECE, 7, 70_000 - 6)));
    }

    @ParameterizedTest
    @EnumSource
    void messageIsForTheAdapterOfSnapshotsAlone(final SnapshotMessage message)
    {
        final byte[] frame = message.frame();
        final NodeInbox others = new NodeInbox();
        final PeerAdapter core = Frames.receiver(new RangeInbox());

        assertTrue(SnapshotAdapter.takes(PeerAdapter.templateId(new UnsafeBuffer(frame), 0, frame.length)));
        assertFalse(others.deliver(frame));
        assertFalse(Frames.deliver(core, frame));

        assertEquals(1, others.count(FrameError.UNKNOWN_TEMPLATE));
        assertEquals(1, core.count(FrameError.UNKNOWN_TEMPLATE));
    }

    @ParameterizedTest
    @EnumSource
    void fullSinkIsAnsweredWithFalse(final SnapshotMessage message)
    {
        assertFalse(message.send(new SnapshotEncoder(Frames.identity(Frames.SENDER),
            (to, head, headLength, body, bodyOffset, bodyLength) -> false)));
    }

    @ParameterizedTest
    @EnumSource
    void whatANewerVersionAppendsIsSteppedOver(final SnapshotMessage message)
    {
        final byte[] frame = message.frame();
        final int blockLength = message.isPiece() ? PIECE_LENGTH : REQUEST_LENGTH;
        byte[] longer = Frames.insert(Frames.insert(frame, frame.length, 21), BLOCK + blockLength, 12);
        longer = Frames.withShort(Frames.withShort(longer, Frames.BLOCK_LENGTH_OFFSET, blockLength + 12),
            Frames.VERSION_OFFSET, NEW_VERSION);

        assertTrue(deliver(frame));
        assertTrue(deliver(Frames.seal(longer)));

        assertEquals(inbox.calls.get(0), inbox.calls.get(1));
    }

    @Test
    void flagsOfANewerVersionAreIgnored()
    {
        final byte[] frame = Frames.withInt(SnapshotMessage.SNAPSHOT_REQUEST.frame(), FLAGS_OFFSET, -2);

        assertTrue(deliver(Frames.seal(Frames.withShort(frame, Frames.VERSION_OFFSET, NEW_VERSION))));

        assertTrue(inbox.calls.get(0).endsWith(" false"));
    }

    /** The bytes of a file may be spoilt: they have checksums of their own, which {@code SnapshotStore} checks. */
    @Test
    void spoiltFramesAreRefusedWithoutAnyOtherEffect()
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        final Mutations mutations = new Mutations(random);
        final byte[][] frames =
            Stream.of(SnapshotMessage.values()).map(SnapshotMessage::frame).toArray(byte[][]::new);
        final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
        for (int i = 0; i < SPOILT_FRAMES; i++)
        {
            final byte[] original = frames[random.nextInt(frames.length)];
            final byte[] spoilt = mutations.mutated(original, 0, 2, 6, BODY_OFFSET - 4);
            final boolean isSealed = random.nextBoolean();
            final byte[] frame = isSealed ? Frames.seal(spoilt) : spoilt;
            buffer.wrap(frame);
            try
            {
                inbox.calls.clear();
                final boolean isTaken = adapter.onFrame(buffer, 0, frame.length);
                assertEquals(isTaken ? 1 : 0, inbox.calls.size());
                assertTrue(!isTaken || isSealed || isSameHead(frame, original), "a damaged head got through");
            }
            catch (final Throwable failure)
            {
                fail("-Dmutation.seed=" + SEED + " frame " + i + ": " + HexFormat.of().formatHex(frame), failure);
            }
        }
        assertTrue(adapter.count(FrameError.NONE) > SPOILT_FRAMES / 100);
    }

    private static boolean isSameHead(final byte[] frame, final byte[] original)
    {
        return frame.length == original.length &&
            Arrays.equals(frame, 0, Math.min(BODY_OFFSET, frame.length),
                original, 0, Math.min(BODY_OFFSET, original.length));
    }
}
