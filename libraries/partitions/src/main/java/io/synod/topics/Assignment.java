// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.Attempts;
import io.synod.ListenerStatus;
import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.PartitionErrors;

/**
 * A consumer's ownership of one partition. If the consumer loses the partition and gains it again, it gets a new
 * assignment. Any thread may call these methods, except {@code seek}.
 */
public final class Assignment
{
    private final int partition;
    private final int logId;
    /** Stores the group's offsets. This field and {@code lease} are null if the consumer has no group. */
    private final Offsets offsets;
    private final HeldLease lease;
    private final long fencingToken;
    /** The next record to deliver. It is {@link GroupKeys#BEGINNING} until the oldest retained record is known. */
    private final AtomicReference<GroupOffset> offset;
    private volatile GroupOffset committedOffset;
    /** What was read of a compacted partition. It outlasts a seek. Only the polling thread replaces it. */
    private volatile Scan scan;
    /** The partition's current failure and error counts. Only the polling thread replaces them. */
    private volatile Errors errors = new Errors(PartitionErrors.NONE, 0);
    private volatile long storedVersion;
    private final AtomicBoolean isResumeRequested = new AtomicBoolean();
    private volatile boolean isRevoked;
    /** Applies the error policy; null until the partition has its reader. */
    private volatile Attempts attempts;
    /** Whether the partition's subscription must be reopened at the offset. */
    private boolean isMoved = true;
    private boolean wasSeekCalled;

    /**
     * The errors with a version number, which shows whether they have been stored. Comparing values would not suffice:
     * the errors may change back to the stored value while a different value is being stored.
     */
    record Errors(PartitionErrors value, long version)
    {
    }

    Assignment(
        final int partition, final int logId, final GroupOffset offset, final Offsets offsets, final HeldLease lease,
        final long fencingToken)
    {
        this.partition = partition;
        this.logId = logId;
        this.offset = new AtomicReference<>(offset);
        this.offsets = offsets;
        this.lease = lease;
        this.fencingToken = fencingToken;
        committedOffset = offset;
        scan = offset.cleanThrough() == Scan.NEW ?
            Scan.startingAt(offset.sequence()) : new Scan(1, offset.sequence(), offset.cleanThrough());
    }

    /** Returns the partition. */
    public int partition()
    {
        return partition;
    }

    /**
     * Returns a number that is higher for each later assignment of this partition in this group. An external system can
     * reject a stalled consumer by keeping the highest token that it has seen. Tokens start again if the topic is
     * dropped and created again (see {@link TopicInfo#id}), or if {@link Topics#repair} replaces {@link
     * Topic#groupsLog}.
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
     * Returns the sequence of the next record to deliver. It advances when a record's handler has returned, or the
     * error policy has dealt with the record.
     *
     * @return 0 if the consumer starts at the oldest retained record, and has not yet found it.
     */
    public long nextSequence()
    {
        return offset().sequence();
    }

    /**
     * Returns {@link #nextSequence} as a position, with the time of the command before it if that is known.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public LogPosition position()
    {
        return offset().position();
    }

    /**
     * Sets the next record to deliver. Call this method on the polling thread: between polls, from the handler or from
     * the {@link AssignmentListener}.
     *
     * @param sequence the sequence of the next record to deliver; or 0 for the oldest retained record. If it is beyond
     *                 the end of the partition, the consumer logs a warning and waits for that record. To resume at an
     *                 offset that you have stored, use {@link #seek(LogPosition)}.
     */
    public void seek(final long sequence)
    {
        moveTo(new GroupOffset(logId, sequence, LogPosition.UNKNOWN_TIME, true));
    }

    /**
     * Like {@link #seek(long)}, for a position from {@link TopicRecord#logPosition}. If the partition was replaced
     * since, or a restore has lost the record, the next poll throws {@link PartitionException} instead of skipping
     * records.
     */
    public void seek(final LogPosition position)
    {
        moveTo(GroupOffset.of(Objects.requireNonNull(position, "position must not be null")));
    }

    private void moveTo(final GroupOffset next)
    {
        offset.setRelease(next);
        isMoved = true;
        wasSeekCalled = true;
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
        return group().commit(this, offsetAt(nextSequence));
    }

    /**
     * Returns a condition that is true exactly as long as this assignment exists in the cluster. With {@link
     * #offsetStep}, it commits an offset as part of a larger transaction on {@link Topic#groupsLog}: {@code
     * Txn.when(assignment.fence()).then(assignment.offsetStep(next), ...)}.
     *
     * @throws SynodException with {@link Reason#MISUSE} if the consumer has no group.
     */
    public Condition fence()
    {
        return Condition.of(KeyRange.of(group().keys().owner(partition)), Condition.Property.CREATED,
            Condition.Relation.EQUAL, fencingToken);
    }

    /**
     * Returns the operation that stores an offset. Use it only under the condition {@link #fence}.
     *
     * @param nextSequence the sequence of the last finished record plus 1.
     * @throws SynodException with {@link Reason#MISUSE} if the consumer has no group.
     */
    public Op offsetStep(final long nextSequence)
    {
        final GroupOffset next = withToken(offsetAt(nextSequence));
        return group().keys().putOffset(partition, next);
    }

    private Offsets group()
    {
        if (offsets == null)
        {
            throw Offsets.noGroup();
        }
        return offsets;
    }

    /**
     * Returns an offset with this sequence. Reuses the current offset if it matches, because its timestamp lets a later
     * consumer verify the position more strictly.
     */
    private GroupOffset offsetAt(final long sequence)
    {
        final GroupOffset current = offset();
        return current.sequence() == sequence ? current : GroupOffset.of(logId, sequence);
    }

    Scan scan()
    {
        return scan;
    }

    void scan(final Scan next)
    {
        scan = next;
    }

    /** Returns an offset as it is stored. */
    GroupOffset withToken(final GroupOffset stored)
    {
        return stored.withCleanThrough(scan.tokenAt(stored.sequence()));
    }

    int logId()
    {
        return logId;
    }

    /** Continues the error counts of earlier owners. Clears their failure, because this owner retries the record. */
    void inherit(final PartitionErrors stored)
    {
        errors = new Errors(stored, 0);
        setFailure(Optional.empty());
    }

    void setFailure(final Optional<ListenerStatus.Failure> failure)
    {
        if (!errors.value.failure().equals(failure))
        {
            errors = new Errors(errors.value.with(failure), errors.version + 1);
        }
    }

    void countUnprocessed(final long skipped, final long deadLetters, final long overtaken)
    {
        errors = new Errors(errors.value.plus(skipped, deadLetters, overtaken), errors.version + 1);
    }

    Optional<ListenerStatus.Failure> failure()
    {
        return errors.value.failure();
    }

    /** Returns the errors that still have to be stored; empty if the cluster has the current ones. */
    Optional<Errors> unstoredErrors()
    {
        return Optional.of(errors).filter(current -> current.version != storedVersion);
    }

    void onStored(final Errors stored)
    {
        storedVersion = stored.version;
    }

    void requestResume()
    {
        isResumeRequested.set(true);
    }

    boolean takeResume()
    {
        return isResumeRequested.get() && isResumeRequested.getAndSet(false);
    }

    GroupOffset offset()
    {
        return offset.getAcquire();
    }

    /** The group whose stored offset the consumer started from; empty without a group, or after a {@code seek}. */
    Optional<String> groupOfOffset()
    {
        return offsets == null || wasSeekCalled ? Optional.empty() : Optional.of(offsets.keys().group());
    }

    boolean isMoved()
    {
        return isMoved;
    }

    void onSubscribed()
    {
        isMoved = false;
    }

    /** Moves the offset to this sequence, even if the sequences before it were not delivered. */
    void advanceTo(final long sequence)
    {
        offset.setRelease(offsetAt(sequence));
    }

    void advancePast(final long sequence, final long timeNs)
    {
        offset.setRelease(new GroupOffset(logId, sequence + 1, timeNs, false));
    }

    boolean isCommitted()
    {
        return committedOffset.equals(offset());
    }

    void onCommitted(final GroupOffset committed)
    {
        committedOffset = committed;
        if (attempts != null)
        {
            attempts.onCommitted(committed.sequence());
        }
    }

    /** Sets who must learn of commits, because they release dead letters. */
    void reportCommitsTo(final Attempts ofReader)
    {
        attempts = ofReader;
    }

    /** See {@link Attempts#commitsReported}. */
    CompletableFuture<?> commitsReported()
    {
        return attempts == null ? CompletableFuture.completedFuture(null) : attempts.commitsReported();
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
