// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * A part of a promise: a summary of the acceptor's state, and the headers of the entries that it holds in
 * {@code [fromSlot, slotLimit)}, in the order of their slots. Slots without a header are empty. A promise is whole when
 * its parts cover all slots from the one asked for to the end of a part that is {@link #isLast()}. A reusable record.
 */
@Internal
public final class PromisePart extends LogReach
{
    /** With this many headers the message fits into one datagram of 1,408 bytes. */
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
     * @param newChainFrom       its first slot.
     * @param newAcceptedThrough its last slot.
     * @param newDecidedThrough  last slot up to which the acceptor holds all decided entries.
     * @param newFirstSlotKept   first slot that is not truncated.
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

    /** Sets which slots this part covers, and whether the acceptor holds nothing at or above the exclusive limit. */
    public PromisePart range(final long newFromSlot, final long newSlotLimit, final boolean last)
    {
        fromSlot = newFromSlot;
        slotLimit = newSlotLimit;
        isLast = last;
        return this;
    }

    /**
     * Adds the header of an entry whose slot is above that of the last header. The kind is one of {@link EntryKind}:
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
