// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.EntryHeaderDecoder;
import io.synod.codecs.peer.EntryHeaderEncoder;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;

/** Encodes, decodes and validates the log entries in messages between members. */
final class EntryCodec
{
    /** The entry decoded last. Valid only if it was not rejected. */
    final Entry entry = new Entry();
    private final EntryChecksum checksum = new EntryChecksum();

    static void encode(final EntryHeaderEncoder header, final Entry entry)
    {
        header
            .slot(entry.slot())
            .originBallot(entry.originBallot())
            .firstSequence(entry.firstSequence())
            .timeNs(entry.timeNs())
            .epoch(entry.epoch())
            .commandCount(entry.commandCount())
            .kind(entry.kind())
            .checksum(entry.checksum() & 0xFFFF_FFFFL);
    }

    /**
     * Decodes and validates an entry. The caller must have checked that the ballot is valid and that the body lies
     * within the frame. Returns {@link FrameError#NONE} if {@link #entry} may be stored.
     */
    FrameError decode(final EntryHeaderDecoder header, final long ballot, final FrameLayout frame)
    {
        final FrameError fields = checkFields(header, ballot);
        if (fields != FrameError.NONE)
        {
            return fields;
        }
        entry
            .slot(header.slot())
            .ballot(ballot)
            .originBallot(header.originBallot())
            .firstSequence(header.firstSequence())
            .timeNs(header.timeNs())
            .epoch(header.epoch())
            .commandCount(header.commandCount())
            .kind((byte)header.kind())
            .checksum((int)header.checksum())
            .body(frame.buffer(), frame.bodyOffset(), frame.bodyLength());
        if (!checksum.matches(entry))
        {
            return FrameError.ENTRY_CHECKSUM;
        }
        return BatchDescriptor.isWellFormed(entry) ? FrameError.NONE : FrameError.MALFORMED_BODY;
    }

    private static FrameError checkFields(final EntryHeaderDecoder header, final long ballot)
    {
        if (!FieldRules.isSlot(header.slot()))
        {
            return FrameError.SLOT;
        }
        final FrameError origin = FieldRules.checkOrigin(ballot, header.originBallot());
        if (origin != FrameError.NONE)
        {
            return origin;
        }
        if (!EntryKind.isStorable(header.kind()))
        {
            return FrameError.KIND;
        }
        // A sequence has the same range as a slot.
        final boolean inRange = FieldRules.isSlot(header.firstSequence()) &&
            header.timeNs() >= 0 && header.epoch() >= 1 && header.commandCount() >= 0;
        return inRange ? FrameError.NONE : FrameError.ENTRY_FIELD;
    }
}
