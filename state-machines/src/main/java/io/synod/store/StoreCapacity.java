// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** How much memory a store takes, and how much it may take: {@link Store#capacity()}. */
public final class StoreCapacity
{
    private final StoreStatus status;
    private final long heapBytes;
    private final long heapLimit;
    private final int longestValue;

    private StoreCapacity(
        final StoreStatus status, final long heapBytes, final long heapLimit, final int longestValue)
    {
        this.status = status;
        this.heapBytes = heapBytes;
        this.heapLimit = heapLimit;
        this.longestValue = longestValue;
    }

    /** What the store holds, as of the same moment. */
    public StoreStatus status()
    {
        return status;
    }

    /**
     * Approximate heap that the store takes on each member, with its history; 0 if a member of an earlier release has
     * answered.
     */
    public long heapBytes()
    {
        return heapBytes;
    }

    /** The heap size above which puts are refused: the lowest limit of all members. */
    public long heapLimit()
    {
        return heapLimit;
    }

    /** The maximum length of a value in bytes if {@link Store#allowLongValues} was called; otherwise 0. */
    public int longestValue()
    {
        return longestValue;
    }

    /** Whether puts are refused. They are accepted again once enough has been deleted. */
    public boolean isFull()
    {
        return heapBytes >= heapLimit;
    }

    /** A member of an earlier release sends only the status. */
    static StoreCapacity read(final long revision, final MessageReader in)
    {
        final StoreStatus status = StoreStatus.read(revision, in);
        return in.isAtEnd() ? new StoreCapacity(status, 0, Long.MAX_VALUE, 0) :
            new StoreCapacity(status, in.readLong(), in.readLong(), in.isAtEnd() ? 0 : in.readInt());
    }
}
