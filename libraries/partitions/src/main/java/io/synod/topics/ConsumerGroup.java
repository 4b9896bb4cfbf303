// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.Consistency;
import io.synod.ListenerStatus;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.PositionChecks;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.support.Causes;
import io.synod.topics.compaction.CompactedSearch;
import io.synod.topics.compaction.Scan;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.StoredGroups;

/**
 * Inspects, resets and deletes a consumer group; see {@link Topic#group}. It is thread-safe and needs no closing. Its
 * methods block, and throw {@link SynodException} if the cluster does not respond to a request within 30 seconds.
 */
public final class ConsumerGroup
{
    private final Topic topic;
    private final GroupKeys keys;

    ConsumerGroup(final Topic topic, final GroupKeys keys)
    {
        this.topic = topic;
        this.keys = keys;
    }

    /**
     * Returns the group's consumers, offsets and lag.
     *
     * @return empty if there is no such group.
     * @throws InterruptedException if this thread is interrupted.
     */
    public Optional<GroupStatus> status() throws InterruptedException
    {
        return topic.groupsWithPrefix(keys.group() + "/").stream().findFirst();
    }

    /**
     * Returns the records that the group's consumers are retrying or have stopped at, in the order of their partitions.
     * Consumers report them within a second. A failure is still listed after its listener has closed, until another
     * consumer gets the partition or the group is reset.
     *
     * @throws InterruptedException if this thread is interrupted.
     */
    public List<ListenerStatus.Failure> failures() throws InterruptedException
    {
        return read("read").errors(keys).values().stream().flatMap(errors -> errors.failure().stream()).toList();
    }

    /**
     * Sets the offsets of all partitions, and creates the group if it is new. Also clears the partitions' failures and
     * error counts.
     *
     * @param start the next record to deliver in each partition.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException with {@link Reason#REJECTED} if the group has consumers.
     * @throws IllegalArgumentException if a sequence lies beyond the end of a partition, or a time in the future.
     */
    public void reset(final Start start) throws InterruptedException
    {
        reset(topic.allPartitions(), start, true);
    }

    /**
     * Like {@link #reset(Start)}, for one partition.
     *
     * @throws InterruptedException if this thread is interrupted.
     */
    public void reset(final int partition, final Start start) throws InterruptedException
    {
        reset(new int[]{topic.checked(partition)}, start, true);
    }

    static void checkStart(final Start start)
    {
        if (Objects.requireNonNull(start, "start must not be null").position().isPresent())
        {
            throw new IllegalArgumentException(
                "a consumer group stores its own offsets, so it cannot start at " + start + ": use Start.sequence");
        }
    }

    /** {@code isChosen} is false if the group continues with its data, and so must not miss a tombstone. */
    private void reset(final int[] partitions, final Start start, final boolean isChosen) throws InterruptedException
    {
        checkStart(start);
        // With its epoch, a Kafka gateway can tell whether a restore has cut the partition below an offset since.
        final Map<Integer, Integer> epochs = topic.await(topic.known()::epochs, "reset " + this);
        final List<GroupOffset> offsets = topic.offsetsOf(partitions, start);
        final List<GroupOffset> ends =
            start.kind() == Start.Kind.SEQUENCE ? topic.offsetsOf(partitions, Start.now()) : offsets;
        final boolean needsToken = isChosen && topic.isCompacted() && start.kind() != Start.Kind.NOW;
        final Map<Integer, GroupOffset> stored = needsToken && start.kind() != Start.Kind.OLDEST ?
            read("reset").offsets().stream()
            .collect(Collectors.toMap(StoredGroups.Entry::partition, StoredGroups.Entry::offset)) : Map.of();
        final Op[] steps = new Op[partitions.length];
        for (int index = 0; index < partitions.length; index++)
        {
            final long sequence = offsets.get(index).sequence();
            final GroupOffset end = ends.get(index);
            if (sequence > end.sequence())
            {
                throw new IllegalArgumentException("the next record of partition " + partitions[index] + " will be " +
                    end.sequence() + ", so a reset to " + sequence + " would skip records that do not exist yet");
            }
            final long token = needsToken ? tokenAfter(stored.get(partitions[index]), end.logId()) : 0;
            final Op put = Txn.of(
                keys.putOffset(partitions[index], GroupOffset.of(end.logId(), sequence).withCleanThrough(token)),
                Op.delete(keys.errors(partitions[index])), Op.delete(keys.transform(partitions[index])));
            final int epoch = epochs.getOrDefault(end.logId(), 0);
            steps[index] =
                epoch == 0 ? put : Txn.of(put, keys.putNote(partitions[index], new KafkaNote(epoch, -1, false)));
        }
        runIfIdle("reset", Txn.of(steps), Op.delete(keys.hold()));
    }

    /** A group may keep the values that it has read, and then needs the tombstones from its old offset on. */
    private static long tokenAfter(final GroupOffset old, final int logId)
    {
        return old == null || old.isForeignTo(logId) || old.sequence() <= 1 ?
            Scan.NEW : Math.max(old.cleanThrough(), old.sequence() - 1);
    }

    /**
     * Moves each invalid offset to the first record that the group has not seen. An offset becomes invalid if, for
     * example, its partition is replaced or restored from a backup. Use this method after a {@link PartitionException}
     * with {@link Reason#INVALID_POSITION}. It skips no record, and leaves valid offsets as they are.
     *
     * @return the partitions whose offsets were moved, in ascending order.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException with {@link Reason#REJECTED} if the group has consumers.
     */
    public List<Integer> resetToUnread() throws InterruptedException
    {
        final List<Integer> moved = new ArrayList<>();
        final int partitions = topic.allPartitions().length;
        for (final StoredGroups.Entry entry : read("reset").offsets())
        {
            // An unfinished addition of partitions leaves offsets for partitions that are not in use yet.
            final Optional<Start> unread = entry.partition() < partitions ? unreadFrom(entry) : Optional.empty();
            if (unread.isPresent())
            {
                reset(new int[]{entry.partition()}, unread.get(), false);
                moved.add(entry.partition());
            }
        }
        return List.copyOf(moved);
    }

    private StoredGroups read(final String verb) throws InterruptedException
    {
        return await(verb, store -> StoredGroups.read(store, keys.group() + "/", Consistency.LINEARIZABLE));
    }

    /** Sends a request to the store of the topic's groups. {@code verb} names the action in error messages. */
    private <R> R await(final String verb, final Function<Store, CompletableFuture<R>> request)
        throws InterruptedException
    {
        try (Store store = Store.on(topic.groupsLog()))
        {
            return topic.await(() -> request.apply(store), verb + " " + this);
        }
    }

    /** Checks an offset as a consumer would. Returns where to resume, or empty to keep the offset. */
    private Optional<Start> unreadFrom(final StoredGroups.Entry entry) throws InterruptedException
    {
        final OrderedLog log = topic.partitionLog(entry.partition());
        try
        {
            if (!PositionChecks.await(log, entry.offset().position(), TimeUnit.SECONDS.toNanos(Failures.TIMEOUT_S)))
            {
                throw Failures.of("check partition " + entry.partition() + " for " + this, new TimeoutException());
            }
            return Optional.empty();
        }
        catch (final LogTruncatedException ex)
        {
            // Retention has deleted unread records. Keep the offset: the consumer reports the gap, and an operator must
            // accept it explicitly.
            return topic.isCompacted() ? unreadInCompacted(log, entry) : Optional.empty();
        }
        catch (final PositionException ex)
        {
            return Optional.of(ex.resumeAt());
        }
    }

    private Optional<Start> unreadInCompacted(final OrderedLog log, final StoredGroups.Entry entry)
        throws InterruptedException
    {
        return topic.await(() -> CompactedSearch.check(log, entry.offset().position())
            .thenApply(valid -> Optional.<Start>empty()).exceptionallyCompose(ex ->
            Causes.unwrapAll(ex) instanceof PositionException invalid ?
            CompletableFuture.completedFuture(Optional.of(invalid.resumeAt())) : CompletableFuture.failedFuture(ex)),
            "check partition " + entry.partition() + " for " + this);
    }

    /**
     * Deletes the group's offsets.
     *
     * @return false if there is no such group.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException with {@link Reason#REJECTED} if the group has consumers.
     */
    public boolean delete() throws InterruptedException
    {
        return runIfIdle("delete", Op.delete(keys.offsets())).results().get(0).count() > 0;
    }

    private TxnResult runIfIdle(final String verb, final Op... steps) throws InterruptedException
    {
        final TxnResult result =
            await(verb, store -> store.commit(Txn.when(GroupKeys.isEmpty(keys.live())).then(steps)));
        if (!result.succeeded())
        {
            throw new SynodException(Reason.REJECTED, "cannot " + verb + " " + this +
                " while it has consumers: close them, or wait until the leases of dead ones have expired");
        }
        return result;
    }

    /**
     * Creates the group by storing the start offsets of all partitions at once, so that these offsets do not depend on
     * when a consumer claims each partition. If the group exists, missing offsets are stored only for the partitions
     * that the topic was created with.
     */
    void createIfAbsent(final Start start) throws InterruptedException
    {
        final StoredGroups found = read("join");
        if (!found.kafkaMembers(keys).members().isEmpty())
        {
            throw Failures.of("join " + this, GroupMember.usedByKafkaClients());
        }
        final Set<Integer> stored =
            found.offsets().stream().map(StoredGroups.Entry::partition).collect(Collectors.toSet());
        final int initial = topic.initialPartitions();
        final int[] missing = stored.isEmpty() ?
            topic.allPartitions() : IntStream.range(0, initial).filter(each -> !stored.contains(each)).toArray();
        if (missing.length > 0)
        {
            final List<GroupOffset> offsets = topic.offsetsOf(missing, start);
            final List<Op> added = new ArrayList<>();
            final List<Op> steps = new ArrayList<>();
            for (int index = 0; index < missing.length; index++)
            {
                final Op put = keys.putOffsetIfAbsent(missing[index], offsets.get(index));
                (missing[index] < initial ? steps : added).add(put);
            }
            if (!added.isEmpty())
            {
                // Store the added partitions' offsets only if the group is still new. Another consumer may have created
                // the group before these partitions were added, and then they must start at their first record.
                steps.add(0, Txn.when(keys.hasNoOffsets()).then(added.toArray(Op[]::new)));
            }
            await("join", store -> store.commit(Txn.of(steps.toArray(Op[]::new))));
        }
    }

    @Override
    public String toString()
    {
        return "the group '" + keys.group() + "' of " + topic;
    }
}
