// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.PromiseDecoder;
import io.synod.protocol.EntryKind;
import io.synod.protocol.PromisePart;

/** Reads and checks a part of a promise: its summary and its headers, which must be in order. */
final class PromiseReader
{
    private static final int KNOWN_FLAGS = 0b1;

    private final PromiseDecoder promise = new PromiseDecoder();
    /** The part read last. Valid only if it was not rejected. */
    final PromisePart part = new PromisePart();

    /** The candidate's ballot in the part read last. */
    long ballot()
    {
        return promise.ballot();
    }

    /**
     * Reads and validates a part whose layout, including the group count, has already been checked. This member must
     * own the ballot. Returns {@link FrameError#NONE} if {@link #part} is valid.
     */
    FrameError read(final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        promise.wrap(buffer, block, layout.blockLength(), layout.version());
        final long ballot = promise.ballot();
        final FrameError owned = FieldRules.checkOwned(ballot, memberId);
        if (owned != FrameError.NONE)
        {
            return owned;
        }
        final FrameError summary = checkSummary(ballot);
        if (summary != FrameError.NONE)
        {
            return summary;
        }
        if (!layout.isNewer() && (promise.flags().getRaw() & ~KNOWN_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        part
            .summary(promise.chainBallot(), promise.chainFrom(), promise.acceptedThrough(),
                promise.decidedThrough(), promise.firstSlotKept())
            .range(promise.fromSlot(), promise.slotLimit(), promise.flags().last());
        return readHeaders(ballot);
    }

    private FrameError checkSummary(final long ballot)
    {
        if (!FieldRules.isBallotOrNone(promise.chainBallot()))
        {
            return FrameError.BALLOT;
        }
        // An acceptor never promises a ballot below one at which it has accepted.
        if (promise.chainBallot() > ballot)
        {
            return FrameError.BALLOT_ORDER;
        }
        if (!FieldRules.isSlotOrNone(promise.chainFrom()) ||
            !FieldRules.isSlotOrNone(promise.acceptedThrough()) ||
            !FieldRules.isSlotOrNone(promise.decidedThrough()) ||
            !FieldRules.isSlot(promise.firstSlotKept()) ||
            !FieldRules.isSlot(promise.fromSlot()) ||
            !FieldRules.isSlot(promise.slotLimit()))
        {
            return FrameError.SLOT;
        }
        final boolean inOrder = promise.chainFrom() <= promise.acceptedThrough() + 1 &&
            promise.fromSlot() <= promise.slotLimit();
        return inOrder ? FrameError.NONE : FrameError.SLOT_ORDER;
    }

    private FrameError readHeaders(final long ballot)
    {
        final PromiseDecoder.HeadersDecoder headers = promise.headers();
        final long slotLimit = promise.slotLimit();
        long leastSlot = promise.fromSlot();
        while (headers.hasNext())
        {
            headers.next();
            final FrameError refusal = checkHeader(headers, ballot);
            if (refusal != FrameError.NONE)
            {
                return refusal;
            }
            final long slot = headers.slot();
            if (slot < leastSlot || slot >= slotLimit)
            {
                return FrameError.SLOT_ORDER;
            }
            leastSlot = slot + 1;
            part.add(slot, headers.acceptedBallot(), headers.originBallot(),
                (int)headers.checksum(), (byte)headers.kind());
        }
        return FrameError.NONE;
    }

    private static FrameError checkHeader(final PromiseDecoder.HeadersDecoder header, final long ballot)
    {
        final long acceptedBallot = header.acceptedBallot();
        final long originBallot = header.originBallot();
        if (header.kind() == EntryKind.FAULTY)
        {
            // A member with a damaged entry may not know the ballots of the entry.
            final boolean isKnownOrNone =
                FieldRules.isBallotOrNone(acceptedBallot) && FieldRules.isBallotOrNone(originBallot);
            return isKnownOrNone ? FrameError.NONE : FrameError.BALLOT;
        }
        if (!EntryKind.isStorable(header.kind()))
        {
            return FrameError.KIND;
        }
        final FrameError accepted = FieldRules.checkOrigin(ballot, acceptedBallot);
        return accepted == FrameError.NONE ? FieldRules.checkOrigin(acceptedBallot, originBallot) : accepted;
    }
}
