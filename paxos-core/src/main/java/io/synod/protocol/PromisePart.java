// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * One part of a promise (phase 1b), which may be split over several messages. A part has a summary of the acceptor's
 * state, and the headers of the acceptor's entries in {@code [fromSlot, slotLimit)}, in slot order. Slots without a
 * header are empty. A promise is complete when its parts cover every slot from the one that the prepare requested to
 * the end of the {@linkplain #isLast() last} part. Instances are reusable.
 */
@Internal
public final class PromisePart extends LogExtent
{
    /** The maximum number of headers in a part. With this many, the message fits into one datagram of 1,408 bytes. */
    public static final int MAX_HEADERS = 32;

    private final long[] slots = new long[MAX_HEADERS];
    private final long[] ballots = new long[MAX_HEADERS];
    private final long[] origins = new long[MAX_HEADERS];
    private final int[] checksums = new int[MAX_HEADERS];
    private final byte[] kinds = new byte[MAX_HEADERS];
    private int count;
    private long fromSlot;
    private long slotLimit;
    private boolean isLast;
    private long chainFrom;
    private long firstSlotKept;

    /**
     * Starts a new part without headers.
     *
     * @param newChainFrom the first slot of the acceptor's chain; see {@link LogExtent}.
     * @param newAcceptedThrough the last slot of that chain.
     * @param newDecidedThrough  the last slot up to which the acceptor has all decided entries.
     * @param newFirstSlotKept   the first slot that is not truncated.
     */
    public PromisePart summary(
        final long newChainBallot,
        final long newChainFrom,
        final long newAcceptedThrough,
        final long newDecidedThrough,
        final long newFirstSlotKept)
    {
        chainBallot = newChainBallot;
        chainFrom = newChainFrom;
        acceptedThrough = newAcceptedThrough;
        decidedThrough = newDecidedThrough;
        firstSlotKept = newFirstSlotKept;
        count = 0;
        return this;
    }

    /** Sets the slots that this part covers. {@code last} means that the acceptor has no later entry. */
    public PromisePart range(final long newFromSlot, final long newSlotLimit, final boolean last)
    {
        fromSlot = newFromSlot;
        slotLimit = newSlotLimit;
        isLast = last;
        return this;
    }

    /**
     * Adds an entry's header; slots must be added in ascending order. The kind is an {@link EntryKind}, and is
     * {@link EntryKind#FAULTY} if the body is damaged.
     */
    public void add(
        final long slot, final long ballot, final long originBallot, final int checksum, final byte kind)
    {
        slots[count] = slot;
        ballots[count] = ballot;
        origins[count] = originBallot;
        checksums[count] = checksum;
        kinds[count] = kind;
        count++;
    }

    public boolean isFull()
    {
        return count == MAX_HEADERS;
    }

    public int count()
    {
        return count;
    }

    public long slot(final int i)
    {
        return slots[i];
    }

    public long ballot(final int i)
    {
        return ballots[i];
    }

    public long originBallot(final int i)
    {
        return origins[i];
    }

    public int checksum(final int i)
    {
        return checksums[i];
    }

    public byte kind(final int i)
    {
        return kinds[i];
    }

    public long fromSlot()
    {
        return fromSlot;
    }

    public long slotLimit()
    {
        return slotLimit;
    }

    public boolean isLast()
    {
        return isLast;
    }

    public long chainFrom()
    {
        return chainFrom;
    }

    public long firstSlotKept()
    {
        return firstSlotKept;
    }
}
