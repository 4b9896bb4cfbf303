// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.PromiseDecoder;
import io.synod.port.Inbox;
import io.synod.protocol.EntryKind;
import io.synod.protocol.PromisePart;

/**
 * Reads and checks one part of a promise (phase 1b). A promise may be split into several messages. Each has a summary
 * of the acceptor's log, and headers of accepted entries in slot order.
 */
final class PromiseReader
{
    private static final int KNOWN_FLAGS = 0b1;

    private final PromiseDecoder promise = new PromiseDecoder();
    private final PromisePart part = new PromisePart();

    /**
     * Validates a part whose layout, including the group count, has been checked, and passes it to the inbox. The
     * ballot must belong to this member, {@code memberId}.
     */
    FrameError read(final FrameLayout frame, final int from, final int memberId, final Inbox inbox)
    {
        promise.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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
        if (!frame.isNewer() && (promise.flags().getRaw() & ~KNOWN_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        part
            .summary(promise.chainBallot(), promise.chainFrom(), promise.acceptedThrough(),
                promise.decidedThrough(), promise.firstSlotKept())
            .range(promise.fromSlot(), promise.slotLimit(), promise.flags().last());
        final FrameError headers = readHeaders(ballot);
        if (headers == FrameError.NONE)
        {
            inbox.onPromise(from, ballot, part);
        }
        return headers;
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
