// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;

/** Stores the offsets and errors of one consumer, on the condition that it still owns the partition. Thread-safe. */
record Offsets(Store store, GroupKeys keys)
{
    private record Update(Assignment assignment, Optional<GroupOffset> offset, Optional<Assignment.Errors> errors)
    {
        /** Reads the errors after the caller has read the offset, so that they cover all earlier records. */
        static Update of(final Assignment assignment, final GroupOffset offset)
        {
            return new Update(assignment, Optional.ofNullable(offset), assignment.unstoredErrors());
        }
    }

    static SynodException noGroup()
    {
        return new SynodException(
            Reason.MISUSE, "a consumer without a group has no offsets: use ConsumerOptions.group(name)");
    }

    /** Commits the current offsets. Synchronized, so that older offsets cannot overwrite newer ones. */
    synchronized CompletableFuture<Void> commitPositions(final List<Assignment> assignments)
    {
        return store(assignments.stream().map(each -> Update.of(each, each.offset())).toList());
    }

    synchronized CompletableFuture<Void> commit(final Assignment assignment, final GroupOffset offset)
    {
        return store(List.of(Update.of(assignment, offset)));
    }

    /** Stores failures and counts, and leaves the offsets as they are. */
    synchronized CompletableFuture<Void> storeErrors(final List<Assignment> assignments)
    {
        return store(assignments.stream().map(each -> Update.of(each, null)).toList());
    }

    /** The operation that ends an assignment, and stores its errors. Also commits the offset, unless it is null. */
    Op release(final Assignment assignment, final GroupOffset offset)
    {
        return stepOf(Update.of(assignment, offset), Op.delete(keys.owner(assignment.partition())));
    }

    private Op stepOf(final Update update, final Op... more)
    {
        final Assignment each = update.assignment;
        final List<Op> steps = new ArrayList<>();
        update.offset.ifPresent(offset -> steps.add(keys.putOffset(each.partition(), each.withToken(offset))));
        update.errors.ifPresent(errors -> steps.add(Op.put(keys.errors(each.partition()), errors.value().encode())));
        steps.addAll(List.of(more));
        return Txn.when(each.fence()).then(steps.toArray(Op[]::new));
    }

    private CompletableFuture<Void> store(final List<Update> updates)
    {
        if (updates.isEmpty())
        {
            return CompletableFuture.completedFuture(null);
        }
        final Txn txn = Txn.of(updates.stream().map(this::stepOf).toArray(Op[]::new));
        // A failed commit only repeats records, and the consumer reports it. The callback tells a closing client so.
        return store.commit(txn).whenComplete((result, ex) -> {}).thenAccept(result ->
        {
            final List<Integer> lost = new ArrayList<>();
            for (int index = 0; index < updates.size(); index++)
            {
                final Update update = updates.get(index);
                if (result.results().get(index).succeeded())
                {
                    update.offset.ifPresent(update.assignment::onCommitted);
                    update.errors.ifPresent(update.assignment::onStored);
                }
                else
                {
                    lost.add(update.assignment.partition());
                }
            }
            if (!lost.isEmpty())
            {
                throw new SynodException(Reason.LOCK_LOST, "the commit was rejected, because this consumer of the " +
                    "group '" + keys.group() + "' no longer owns the partitions " + lost + ". Their next owner " +
                    "resumes at the last committed offsets");
            }
        });
    }
}
