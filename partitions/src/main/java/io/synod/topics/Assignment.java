// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.topics.format.GroupKeys;

/**
 * A consumer's ownership of one partition. If the consumer loses the partition and gains it again, it gets a new
 * assignment. Any thread may call these methods, except {@link #seek}.
 */
public final class Assignment
{
    private final int partition;
    /** Null without a group, like the lease. */
    private final Offsets offsets;
    private final HeldLease lease;
    private final long fencingToken;
    /** {@link GroupKeys#BEGINNING} until the oldest retained record is known. */
    private final AtomicLong offset;
    private volatile long committedOffset;
    private volatile boolean isRevoked;
    /** Whether the partition's subscription has to be opened again at the offset. */
    private boolean isMoved = true;

    Assignment(
        final int partition, final long offset, final Offsets offsets, final HeldLease lease, final long fencingToken)
    {
        this.partition = partition;
        this.offset = new AtomicLong(offset);
        this.offsets = offsets;
        this.lease = lease;
        this.fencingToken = fencingToken;
        committedOffset = offset;
    }

    /** Returns the partition. */
    public int partition()
    {
        return partition;
    }

    /**
     * Returns a number that is higher for each later assignment of this partition in this group. An external system
     * can reject a stalled consumer by keeping the highest token that it has seen. Tokens start again if the topic is
     * dropped and created again; see {@link TopicInfo#id}.
     *
     * @return at least 1; 0 for a consumer without a group.
     */
    public long fencingToken()
    {
        return fencingToken;
    }

    /** Returns whether the consumer is certain to still own the partition. Once false, it stays false. */
    public boolean isHeld()
    {
        return !isRevoked && (lease == null || lease.isHeld());
    }

    /**
     * Returns the sequence of the next record to deliver. A record is passed when its handler has returned.
     *
     * @return 0 if the consumer starts at the oldest retained record, and has not yet found it.
     */
    public long nextSequence()
    {
        return offset.getAcquire();
    }

    /**
     * Continues at another record. Call it on the polling thread: between polls, from the handler or from the
     * {@link AssignmentListener}.
     *
     * @param sequence the sequence of the next record to deliver, which need not exist yet; or 0 for the oldest
     *                 retained record.
     */
    public void seek(final long sequence)
    {
        offset.setRelease(checked(sequence));
        isMoved = true;
    }

    /**
     * Stores the group's offset for this partition. Use it with {@link ConsumerOptions#withManualCommit}.
     *
     * @param nextSequence the sequence of the last finished record plus 1.
     * @return a future that fails with {@link Reason#LOCK_LOST} if this assignment has ended in the cluster. Nothing
     *         is stored then.
     * @throws SynodException with {@link Reason#MISUSE} if the consumer has no group.
     */
    public CompletableFuture<Void> commit(final long nextSequence)
    {
        return group().commit(Map.of(this, checked(nextSequence)));
    }

    /**
     * Returns a condition that holds exactly as long as this assignment exists in the cluster. With
     * {@link #offsetStep}, it commits an offset as part of a larger transaction on {@link Topic#groupsLog}:
     * {@code Txn.when(assignment.fence()).then(assignment.offsetStep(next), ...)}.
     *
     * @throws SynodException with {@link Reason#MISUSE} if the consumer has no group.
     */
    public Condition fence()
    {
        return Condition.of(KeyRange.of(group().keys().owner(partition)), Condition.Property.CREATED,
            Condition.Relation.EQUAL, fencingToken);
    }

    /**
     * Returns the step that stores an offset. Use it only under the condition {@link #fence}.
     *
     * @param nextSequence the sequence of the last finished record plus 1.
     * @throws SynodException with {@link Reason#MISUSE} if the consumer has no group.
     */
    public Op offsetStep(final long nextSequence)
    {
        return group().keys().putOffset(partition, checked(nextSequence));
    }

    private Offsets group()
    {
        if (offsets == null)
        {
            throw Offsets.noGroup();
        }
        return offsets;
    }

    private static long checked(final long sequence)
    {
        if (sequence < 0)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must not be negative");
        }
        return sequence;
    }

    boolean isMoved()
    {
        return isMoved;
    }

    void onSubscribed()
    {
        isMoved = false;
    }

    void advanceTo(final long sequence)
    {
        offset.setRelease(sequence);
    }

    boolean isCommitted()
    {
        return committedOffset == nextSequence();
    }

    void onCommitted(final long sequence)
    {
        committedOffset = sequence;
    }

    void onRevoked()
    {
        isRevoked = true;
    }

    @Override
    public String toString()
    {
        return "Assignment[partition=" + partition + ", fencingToken=" + fencingToken + "]";
    }
}
