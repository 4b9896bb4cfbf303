// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

import org.apache.kafka.common.protocol.Errors;

import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.term.Term;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.support.Futures;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.StoredGroups;

/**
 * The group coordinator's access to the store {@code TOPIC/groups}, which contains the consumer offsets of one topic.
 * Requests take effect in the order of the calls. Queued requests ("steps") are combined into one transaction.
 * <p>
 * Each transaction is conditional on the revision of a fence key. Before its first transaction, the coordinator writes
 * that key and then confirms its {@link Term}. A deposed coordinator can still overwrite the key, but fails to confirm
 * its term, and so commits nothing. After a transaction fails with an unknown outcome, the coordinator writes the key
 * again, so that this transaction cannot take effect after the ones that follow it.
 */
final class TopicStore
{
    /** The maximum number of bytes that one step may add to a transaction. */
    static final int MAX_STEP_BYTES = 256 << 10;

    private static final String FENCE = "kafka/coordinator";
    private static final long NO_FENCE = -1;
    /** The maximum steps per transaction. A transaction may have 128 key ranges, and a step has at most 2. */
    private static final int MAX_STEPS = 64;

    /** The topic's name in Synod. */
    final String name;
    private final Term term;
    private final Store store;
    private final Deque<Step> queue = new ArrayDeque<>();
    private long fence = NO_FENCE;
    private boolean isBusy;
    private int partitions;

    /** A queued request. A step with a null {@code op} is a barrier: it only waits for the steps before it. */
    private record Step(Op op, long bytes, CompletableFuture<Boolean> result)
    {
    }

    TopicStore(final Term term, final String name, final Store store, final int partitions)
    {
        this.term = term;
        this.name = name;
        this.store = store;
        this.partitions = partitions;
    }

    int partitions()
    {
        return partitions;
    }

    TopicStore grownTo(final int count)
    {
        partitions = Math.max(partitions, count);
        return this;
    }

    /**
     * Changes a group's keys, unless native consumers are using the group.
     *
     * @param bytes an upper bound for the encoded size of {@code steps}.
     * @return true if the steps ran, or false if native consumers are using the group.
     */
    CompletableFuture<Boolean> write(final GroupKeys keys, final long bytes, final List<Op> steps)
    {
        return add(Txn.when(GroupKeys.isEmpty(KeyRange.prefix(keys.consumerPrefix())))
            .then(steps.toArray(Op[]::new)), bytes);
    }

    /** Like {@link #write}, even if there are native consumers. */
    CompletableFuture<Boolean> writeAlways(final Op step, final long bytes)
    {
        return add(Txn.of(step), bytes);
    }

    /**
     * Reads a group's offsets. Each write that was requested before this call, in this term or a previous one, is
     * either included in the result or will never take effect.
     */
    CompletableFuture<StoredGroups> read(final GroupKeys keys)
    {
        return add(null, 0).thenCompose(turn -> call(opened -> opened.list(keys.offsets())))
            .thenApply(StoredGroups::of);
    }

    /** Sends a request directly to the store, bypassing the queue and the fence. */
    <T> CompletableFuture<T> call(final Function<Store, CompletableFuture<T>> request)
    {
        return term.call(() -> request.apply(store)).exceptionally(ex ->
        {
            final Reason reason = KafkaErrors.reasonOf(ex);
            if (reason == Reason.NO_SUCH_LOG || reason == Reason.CLUSTER_REPLACED)
            {
                close();
            }
            else
            {
                term.context.warn("the Kafka gateway cannot use the offsets of the topic '" + name + "', and its " +
                    "clients will try again: " + KafkaErrors.messageOf(ex));
            }
            throw Errors.COORDINATOR_NOT_AVAILABLE.exception();
        });
    }

    private CompletableFuture<Boolean> add(final Op op, final long bytes)
    {
        final Step step = new Step(op, bytes, new CompletableFuture<>());
        queue.add(step);
        work();
        return step.result;
    }

    private void work()
    {
        if (isBusy || queue.isEmpty())
        {
            return;
        }
        isBusy = true;
        final Future<?> unused = Futures.attempt(() -> isClosed() ?
            CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception()) :
            fence == NO_FENCE ? takeFence() : send(nextRound())).whenCompleteAsync((done, ex) ->
            {
                if (ex != null)
                {
                    fence = NO_FENCE;
                    final List<Step> failed = List.copyOf(queue);
                    queue.clear();
                    failed.forEach(each -> each.result.completeExceptionally(ex));
                }
                isBusy = false;
                work();
            }, term.context.executor());
    }

    private CompletableFuture<Void> takeFence()
    {
        return call(opened -> opened.put(FENCE, new byte[0]))
            .thenCompose(revision -> term.confirm().thenRun(() -> fence = revision));
    }

    /** Returns the steps for the next transaction. They stay in the queue until they have run. */
    private List<Step> nextRound()
    {
        final List<Step> round = new ArrayList<>();
        long bytes = 0;
        for (final Step step : queue)
        {
            bytes += step.bytes;
            if (!round.isEmpty() && (round.size() == MAX_STEPS || bytes > MAX_STEP_BYTES))
            {
                break;
            }
            round.add(step);
        }
        return round;
    }

    private CompletableFuture<Void> send(final List<Step> round)
    {
        if (round.get(0).op == null)
        {
            queue.remove().result.complete(true);
            return CompletableFuture.completedFuture(null);
        }
        final Txn txn = Txn.when(Condition.isUnchanged(FENCE, fence))
            .then(round.stream().map(each -> each.op == null ? Txn.of() : each.op).toArray(Op[]::new));
        return call(opened -> opened.commit(txn)).thenAccept(result ->
        {
            if (result.succeeded())
            {
                result.results().forEach(each -> queue.remove().result.complete(each.succeeded()));
            }
            else
            {
                fence = NO_FENCE;
            }
        });
    }

    boolean isIdle()
    {
        return !isBusy;
    }

    boolean isClosed()
    {
        return store.isClosed();
    }

    /** Closes the store, which also ends the lease under which {@link Announcements} are stored in it. */
    void close()
    {
        store.close();
    }
}
