// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** How much memory a store takes, and how much it may take, as returned by {@link Store#capacity()}. */
public final class StoreCapacity
{
    /** A restore from a backup advances the revision to at least this value. */
    private static final long LEAST_RESTORED_REVISION = 1L << 32;

    private final StoreStatus status;
    private final long heapBytes;
    private final long heapLimit;
    private final int longestValue;
    private final long restoredAt;

    /** Decodes a response. A member of an earlier release omits some or all of the fields after the status. */
    StoreCapacity(final long revision, final MessageReader in)
    {
        status = StoreStatus.read(revision, in);
        final boolean hasHeap = !in.isAtEnd();
        heapBytes = hasHeap ? in.readLong() : 0;
        heapLimit = hasHeap ? in.readLong() : Long.MAX_VALUE;
        longestValue = in.isAtEnd() ? 0 : in.readInt();
        final long bound = status.revision() < LEAST_RESTORED_REVISION ? 0 : status.oldestRevision();
        restoredAt = in.isAtEnd() ? bound : in.readLong();
    }

    /** The store's status, as of the same moment. */
    public StoreStatus status()
    {
        return status;
    }

    /** Approximate heap of the store and its history on each member; 0 if an earlier release has answered. */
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
     * lower revisions may have been lost. If a member of an earlier release has answered, this is only an upper bound.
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
