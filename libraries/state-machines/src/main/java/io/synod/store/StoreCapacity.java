// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** How much memory a store takes, and how much it may take, as returned by {@link Store#capacity()}. */
public final class StoreCapacity
{
    private final StoreStatus status;
    private final long heapBytes;
    private final long heapLimit;
    private final int longestValue;
    private final long restoredAt;

    StoreCapacity(final long revision, final MessageReader in)
    {
        status = StoreStatus.read(revision, in);
        heapBytes = in.readLong();
        heapLimit = in.readLong();
        longestValue = in.readInt();
        restoredAt = in.readLong();
    }

    /** The store's status, as of the same moment. */
    public StoreStatus status()
    {
        return status;
    }

    /** Approximate heap of the store and its history on each member. */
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

    /**
     * The revision that the last restore from a backup jumped to, or 0 if the cluster was never restored. Changes with
     * lower revisions may have been lost.
     */
    public long restoredAt()
    {
        return restoredAt;
    }

    /** Whether puts are refused. They are accepted again once enough has been deleted. */
    public boolean isFull()
    {
        return heapBytes >= heapLimit;
    }
}
