// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.recipes.LiveKeys;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.OpResult;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreException;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.support.Causes;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.PartitionErrors;

/**
 * A consumer's membership in its group: it holds a lease, and claims and releases partitions. The polling thread calls
 * {@link #work}, which never blocks and has at most one request in flight. The store's thread renews the lease, commits
 * offsets and watches for a stalled application.
 * <p>
 * If the outcome of a request is unknown, the consumer ends its lease and joins again. Ending the lease deletes all of
 * the consumer's keys from the group's store, so the consumer never has to find out which of them exist.
 */
final class GroupMember
{
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long HOLD_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A consumer logs why it waits after every so many attempts. */
    private static final int HELD_ATTEMPTS_PER_WARNING = 30;
    private static final long WATCHDOG_MS = 250;
    private static final long REPORT_MS = 1000;
    private static final long LAST_COMMIT_NS = TimeUnit.SECONDS.toNanos(5);

    private final Topic topic;
    private final Store store;
    private final GroupKeys keys;
    private final Offsets offsets;
    private final ConsumerOptions options;
    private final Readers<?> readers;
    private final LiveKeys live;
    private final List<Future<?>> timers = new ArrayList<>();
    private volatile HeldLease lease;
    private volatile boolean isRebalanceDue;

    /** Completes with the action that the polling thread runs next; null if no request is in flight. */
    private CompletableFuture<Runnable> request;
    private long notBeforeNs;
    private int heldAttempts;
    /** The number of partitions that the member divides among the consumers. */
    private int partitionCount;

    // Only the store's thread uses these fields.
    private CompletableFuture<Void> periodicCommit = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> report = CompletableFuture.completedFuture(null);
    private long seenProgress;
    private long seenProgressNs;

    /** Starts the timers. Closing the member also closes the store. */
    GroupMember(final Topic topic, final Store store, final ConsumerOptions options, final Readers<?> readers)
    {
        this.topic = topic;
        this.store = store;
        this.options = options;
        this.readers = readers;
        keys = new GroupKeys(options.group().orElseThrow());
        offsets = new Offsets(store, keys);
        notBeforeNs = nowNs();
        seenProgressNs = notBeforeNs;
        live = LiveKeys.of(store, keys.live(), changes ->
        {
            isRebalanceDue = true;
            readers.wake();
        });
        repeat(this::checkProgress, WATCHDOG_MS);
        repeat(this::reportErrors, REPORT_MS);
        options.commitInterval().ifPresent(interval -> repeat(this::commitPeriodically, interval.toMillis()));
    }

    private void repeat(final Runnable task, final long intervalMs)
    {
        timers.add(store.executor().scheduleWithFixedDelay(task, intervalMs, intervalMs, TimeUnit.MILLISECONDS));
    }

    private long nowNs()
    {
        return store.clock().nanoTime();
    }

    CompletableFuture<Void> commit()
    {
        return offsets.commitPositions(readers.assignments());
    }

    /**
     * Starts to commit the offsets of finished records, without waiting. Called when the consumer closes, in case the
     * running handler does not return in time.
     */
    void commitEarly()
    {
        if (options.commitInterval().isPresent() && !store.isClosed())
        {
            final Future<?> unused = store.executor().submit(() ->
            {
                periodicCommit = offsets.commitPositions(uncommitted());
            });
        }
    }

    void work()
    {
        if (lease != null && !lease.isHeld())
        {
            abandonLease();
        }
        if (partitionCount < topic.known().logs().size())
        {
            partitionCount = topic.known().logs().size();
            isRebalanceDue = true;
        }
        if (request != null && request.isDone())
        {
            final Runnable next = request.join();
            request = null;
            next.run();
        }
        if (request != null || (lease != null && !isRebalanceDue) || nowNs() - notBeforeNs < 0)
        {
            return;
        }
        if (lease == null)
        {
            send(store.newLease(options.lease()), this::register);
        }
        else
        {
            isRebalanceDue = false;
            rebalance();
        }
    }

    private <R> void send(final CompletableFuture<R> sent, final Consumer<R> onResult)
    {
        request = sent.handle((result, ex) -> ex == null ? () -> onResult.accept(result) : () -> onFailure(ex));
        final Future<?> unused = request.thenRun(readers::wake);
    }

    private void onFailure(final Throwable thrown)
    {
        notBeforeNs = nowNs() + RETRY_NS;
        abandonLease();
        final boolean isLeaseOver =
            Causes.unwrapAll(thrown) instanceof StoreException refused && refused.refusal() == Refusal.NO_LEASE;
        if (!isLeaseOver && !Causes.reasonOf(thrown).isTransient())
        {
            throw Failures.of("consume " + topic + " in the group '" + keys.group() + "'", thrown);
        }
    }

    private void abandonLease()
    {
        final HeldLease ended = lease;
        lease = null;
        request = null;
        CloseHelper.close(ended);
        readers.revoke(readers.assignments());
    }

    private void register(final HeldLease granted)
    {
        lease = granted;
        granted.addListener(readers::wake);
        send(store.commit(Txn.when(Condition.isMissing(keys.kafkaMembers()), Condition.isMissing(keys.hold()))
            .then(Op.put(keys.consumer(granted.id()), name()).withLease(granted))
            .otherwise(Op.get(keys.kafkaMembers()))), this::onRegistered);
    }

    private void onRegistered(final TxnResult result)
    {
        isRebalanceDue = true;
        if (result.succeeded())
        {
            heldAttempts = 0;
        }
        else if (result.results().get(0).key().isPresent())
        {
            onFailure(usedByKafkaClients());
        }
        else
        {
            onHeld();
        }
    }

    private void onHeld()
    {
        notBeforeNs = nowNs() + HOLD_RETRY_NS;
        abandonLease();
        if (++heldAttempts % HELD_ATTEMPTS_PER_WARNING == 0)
        {
            System.getLogger("io.synod").log(System.Logger.Level.WARNING, "a consumer of " + topic + " waits for " +
                "a Kafka transaction that has offsets of the group '" + keys.group() + "'. Keep a Kafka gateway " +
                "running until it has ended. If 'synod doctor' shows no such transaction, reset the group");
        }
    }

    static SynodException usedByKafkaClients()
    {
        return new SynodException(Reason.REJECTED, "Kafka clients are consuming in this group, and native consumers " +
            "cannot share its partitions with them. Close them first, or use another group name");
    }

    private byte[] name()
    {
        return options.name().getBytes(StandardCharsets.UTF_8);
    }

    private void rebalance()
    {
        final SortedMap<String, KeyValue> view = live.all();
        final List<Long> consumers = Shares.ranked(topic.name(), keys, view.values());
        final long self = lease.id();
        if (!consumers.contains(self))
        {
            return;
        }

        final long[] owners = new long[partitionCount];
        Arrays.setAll(owners, partition -> Optional.ofNullable(view.get(keys.owner(partition))).map(KeyValue::lease)
            .filter(owner -> owner != self).orElse(Shares.NO_OWNER));
        // Trust the local assignments, because the view of the store may not yet show this member's own claims.
        final List<Assignment> held = readers.assignments();
        held.forEach(each -> owners[each.partition()] = self);

        final long[] targets = Shares.targets(consumers, owners);
        final List<Assignment> excess =
            new ArrayList<>(held.stream().filter(each -> targets[each.partition()] != self).toList());
        final Set<Assignment> unsettled = readers.unsettled();
        if (excess.removeIf(unsettled::contains))
        {
            isRebalanceDue = true;
        }
        final List<Integer> free = IntStream.range(0, owners.length)
            .filter(partition -> targets[partition] == self && owners[partition] == Shares.NO_OWNER).boxed().toList();
        if (!excess.isEmpty())
        {
            release(excess);
        }
        else if (!free.isEmpty())
        {
            send(store.commit(Txn.of(Stream.concat(startAdded(free), free.stream().map(this::claim))
                .toArray(Op[]::new))), result -> onClaimed(free, result));
        }
    }

    /**
     * Returns the operation that sets the missing offsets of added partitions to their first records. An offset is
     * missing if the group was created while the partition was being added to the topic.
     */
    private Stream<Op> startAdded(final List<Integer> partitions)
    {
        final int initial = topic.initialPartitions();
        final SortedMap<Integer, Integer> logIds = new TreeMap<>();
        partitions.stream().filter(each -> each >= initial)
            .forEach(each -> logIds.put(each, topic.partitionLog(each).logId()));
        return logIds.isEmpty() ? Stream.empty() : Stream.of(keys.startAdded(logIds));
    }

    private Op claim(final int partition)
    {
        return Txn.when(Condition.isMissing(keys.owner(partition)))
            .then(Op.put(keys.owner(partition), name()).withLease(lease), Op.get(keys.offset(partition)),
            Op.get(keys.position(partition)), Op.get(keys.errors(partition)), Op.get(keys.scan(partition)));
    }

    private void onClaimed(final List<Integer> partitions, final TxnResult result)
    {
        final List<Assignment> gained = new ArrayList<>();
        final int firstClaim = result.results().size() - partitions.size();
        try
        {
            for (int index = 0; index < partitions.size(); index++)
            {
                final OpResult claim = result.results().get(firstClaim + index);
                if (claim.succeeded())
                {
                    final KeyValue stored = claim.results().get(1).key().orElseThrow(() ->
                        new SynodException(Reason.REJECTED, "the group was deleted: open a new consumer"));
                    final GroupOffset offset = GroupKeys.offsetOf(stored, claim.results().get(2).key().orElse(null))
                        .withCleanThrough(GroupKeys.tokenOf(stored, claim.results().get(4).key().orElse(null)));
                    final int partition = partitions.get(index);
                    final Assignment assignment = new Assignment(
                        partition, topic.partitionLog(partition).logId(), offset, offsets, lease, result.revision());
                    claim.results().get(3).key()
                        .ifPresent(errors -> assignment.inherit(PartitionErrors.decode(partition, errors.value())));
                    gained.add(assignment);
                }
            }
        }
        catch (final SynodException ex)
        {
            onFailure(ex);
            return;
        }
        readers.assign(gained);
        isRebalanceDue = true;
        if (gained.size() < partitions.size())
        {
            notBeforeNs = nowNs() + RETRY_NS;
        }
    }

    private void release(final List<Assignment> assignments)
    {
        boolean isCommitDue = false;
        try
        {
            readers.revoke(assignments);
            isCommitDue = options.commitInterval().isPresent();
        }
        finally
        {
            final List<Op> steps = new ArrayList<>();
            for (final Assignment each : assignments)
            {
                steps.add(offsets.release(each, isCommitDue ? each.offset() : null));
            }
            final List<Assignment> committed = isCommitDue ? List.copyOf(assignments) : List.of();
            send(store.commit(Txn.of(steps.toArray(Op[]::new))), result ->
            {
                isRebalanceDue = true;
                IntStream.range(0, committed.size()).filter(index -> result.results().get(index).succeeded())
                    .mapToObj(committed::get).forEach(each -> each.onCommitted(each.offset()));
            });
        }
    }

    /** Commits the offsets that have moved. A commit that fails is repeated at the next interval. */
    private void commitPeriodically()
    {
        if (periodicCommit.isDone())
        {
            periodicCommit = offsets.commitPositions(uncommitted());
        }
    }

    private List<Assignment> uncommitted()
    {
        return readers.assignments().stream().filter(each -> !each.isCommitted() && each.isHeld()).toList();
    }

    /**
     * Stores the partitions' changed errors. Errors are also stored with each commit of an offset, but a failing
     * partition has no new offset to commit.
     */
    private void reportErrors()
    {
        if (report.isDone())
        {
            report = offsets.storeErrors(readers.assignments().stream()
                .filter(each -> each.unstoredErrors().isPresent() && each.isHeld()).toList());
        }
    }

    private void checkProgress()
    {
        final long nowNs = nowNs();
        final long progress = readers.progress();
        final HeldLease current = lease;
        if (progress != seenProgress)
        {
            seenProgress = progress;
            seenProgressNs = nowNs;
        }
        else if (nowNs - seenProgressNs > options.maxPollInterval().toNanos() && current != null && current.isHeld())
        {
            current.close();
            System.getLogger("io.synod").log(System.Logger.Level.WARNING, "a consumer of " + topic + " has left " +
                "the group '" + keys.group() + "', because it was not polled or its handler did not return for " +
                options.maxPollInterval().toSeconds() + " s. If that is normal, raise maxPollInterval");
        }
    }

    /** Commits for the last time, and leaves the group. */
    void close(final long timeoutNs)
    {
        // End the lease explicitly. Closing the store would end it too, but the caller's next requests could then reach
        // the cluster before the lease ends.
        final HeldLease last = lease;
        try (store; live; last)
        {
            final Throwable failure = commitLast().orTimeout(Math.min(timeoutNs, LAST_COMMIT_NS), TimeUnit.NANOSECONDS)
                .handle((done, ex) -> ex).join();
            if (failure != null && Causes.reasonOf(failure) != Reason.NO_SUCH_LOG)
            {
                System.getLogger("io.synod").log(System.Logger.Level.WARNING, "a consumer of " + topic +
                    " has closed without its last commit, so the group '" + keys.group() +
                    "' may receive some records again: " + Causes.unwrapAll(failure));
            }
        }
    }

    /** Like {@link #close}, without blocking and without a timeout. */
    CompletableFuture<Void> closeAsync()
    {
        final HeldLease last = lease;
        return commitLast().whenComplete((done, ex) -> CloseHelper.closeAll(last, live, store));
    }

    private CompletableFuture<Void> commitLast()
    {
        timers.forEach(timer -> timer.cancel(false));
        final List<Assignment> held = readers.assignments();
        readers.revoke(held);
        final List<Assignment> moved =
            held.stream().filter(each -> options.commitInterval().isPresent() && !each.isCommitted()).toList();
        final List<Assignment> failed =
            held.stream().filter(each -> each.unstoredErrors().isPresent() && !moved.contains(each)).toList();
        return CompletableFuture.allOf(
            offsets.commitPositions(moved), offsets.storeErrors(failed).exceptionally(lost -> null));
    }
}
