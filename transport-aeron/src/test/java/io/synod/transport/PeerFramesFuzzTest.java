// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.fuzz.FuzzTarget;
import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Fuzzes every adapter for frames between members. Checksums are repaired, so that the fields are parsed. */
class PeerFramesFuzzTest extends FuzzTarget
{
    private static final int ACCEPT = 3;
    private static final int FILL = 10;
    private static final int APPLICATION = 17;
    private static final int ADMISSION = 18;
    private static final int ENTRY_FIELDS_LENGTH = 44;
    private static final MemberIdentity OWN = new MemberIdentity(Frames.CLUSTER_ID, Frames.GROUP_ID, Frames.RECEIVER);

    private final RangeInbox inbox = new RangeInbox();
    private final PeerAdapter core = Frames.receiver(inbox);
    private final NodeInbox node = new NodeInbox();
    private final SnapshotAdapter snapshots = new SnapshotAdapter(Frames.identity(Frames.RECEIVER), new Others());
    private final AdmissionAdapter admissions = new AdmissionAdapter(OWN, new Others());
    private final RunningClusterCheck neighbours = new RunningClusterCheck(OWN);

    @Override
    protected List<byte[]> seeds() throws IOException
    {
        final List<byte[]> seeds = new ArrayList<>();
        Stream.of(Message.values()).map(Message::frame).forEach(seeds::add);
        Stream.of(NodeMessage.values()).map(NodeMessage::frame).forEach(seeds::add);
        Stream.of(SnapshotMessage.values()).map(SnapshotMessage::frame).forEach(seeds::add);
        Stream.of(AdmissionMessage.values()).map(AdmissionMessage::frame).forEach(seeds::add);
        for (final Message message : Message.values())
        {
            Stream.ofNullable(GoldenFile.read(message, "version7")).forEach(seeds::add);
        }
        return seeds;
    }

    @Override
    protected boolean accepts(final byte[] frame)
    {
        sealBody(frame);
        // The buffer ends where the frame does, so that a read past the end throws.
        final DirectBuffer buffer = new UnsafeBuffer(Frames.seal(frame));
        final long callsBefore = inbox.calls();
        node.calls().clear();

        final boolean isForCore = core.onFrame(buffer, 0, frame.length);
        final boolean isForNode = node.onFrame(buffer, 0, frame.length);
        final boolean isSnapshot = snapshots.onFrame(buffer, 0, frame.length);
        final boolean isAdmission = admissions.onFrame(buffer, 0, frame.length);
        final int speaker = neighbours.senderOf(buffer, 0, frame.length);

        assertEquals(isForCore ? 1 : 0, inbox.calls() - callsBefore);
        assertEquals(isForNode ? 1 : 0, node.calls().size());
        assertTrue(speaker == MemberSet.NOBODY || speaker >= 0 && speaker < Long.SIZE);
        return isForCore || isForNode || isSnapshot || isAdmission;
    }

    /** Repairs the checksum that covers the body, in the messages that have one. */
    private static void sealBody(final byte[] frame)
    {
        if (frame.length < Frames.HEADER_LENGTH)
        {
            return;
        }
        final ByteBuffer view = Frames.view(frame);
        final int templateId = view.getShort(Frames.TEMPLATE_ID_OFFSET);
        final int checksumAt = Frames.HEADER_LENGTH + switch (templateId)
        {
            case ACCEPT -> 32 + ENTRY_FIELDS_LENGTH;
            case FILL -> 16 + ENTRY_FIELDS_LENGTH;
            case ADMISSION -> 16;
            case APPLICATION -> 0;
            default -> frame.length;
        };
        final int bodyFrom = Frames.HEADER_LENGTH + (view.getShort(Frames.BLOCK_LENGTH_OFFSET) & 0xFFFF) + 4;
        final int bodyLength = checksumAt + 8 <= bodyFrom && bodyFrom <= frame.length ? view.getInt(bodyFrom - 4) : -1;
        if (bodyLength >= 0 && bodyLength <= frame.length - bodyFrom)
        {
            final CRC32C crc = new CRC32C();
            if (templateId == ACCEPT || templateId == FILL)
            {
                crc.update(frame, checksumAt - ENTRY_FIELDS_LENGTH, ENTRY_FIELDS_LENGTH);
            }
            crc.update(frame, bodyFrom, bodyLength);
            view.putInt(checksumAt, (int)crc.getValue());
        }
    }

    /** Reads everything that the adapters for snapshots and admissions pass on. */
    private static final class Others implements SnapshotInbox, Admissions
    {
        @Override
        public void onSnapshotRequest(
            final int from, final long neededSlot, final long digest, final long offset, final boolean isAlways)
        {
            assertTrue(neededSlot >= 1 && offset >= 0);
        }

        @Override
        public void onSnapshotPiece(
            final int from, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
        {
            buffer.boundsCheck(index, length);
            assertTrue(part.offset() >= 0 && Math.addExact(part.offset(), length) <= part.length());
        }

        @Override
        public void onReleased(final int from, final long throughSequence)
        {
            assertTrue(throughSequence >= 1);
        }

        @Override
        public void onApplication(
            final int from, final long incarnationDigest, final String address, final boolean autoReplace)
        {
            assertTrue(from >= 0 && from < Long.SIZE && incarnationDigest != 0);
            assertTrue(!address.isEmpty() && address.length() <= MembershipDescriptor.MAX_ADDRESS_LENGTH);
        }

        @Override
        public void onAdmission(final int from, final long fromSlot, final long formation, final DirectBuffer members)
        {
            final long ids = MembershipDescriptor.voters(members, 0) | MembershipDescriptor.learners(members, 0);
            int offset = MembershipDescriptor.HEADER_LENGTH;
            for (int i = 0; i < Long.bitCount(ids); i++)
            {
                assertTrue(
                    MembershipDescriptor.address(members, offset).length() <= MembershipDescriptor.MAX_ADDRESS_LENGTH);
                offset = MembershipDescriptor.nextMember(members, offset);
            }
            assertEquals(members.capacity(), offset);
        }
    }
}
