// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;

/** Commits the offsets of one consumer, each on the condition that it still owns the partition. Thread-safe. */
record Offsets(Store store, GroupKeys keys)
{
    static SynodException noGroup()
    {
        return new SynodException(
            Reason.MISUSE, "a consumer without a group has no offsets: use ConsumerOptions.group(name)");
    }

    /** Synchronized, so that a commit with older positions cannot overtake one with newer ones. */
    synchronized CompletableFuture<Void> commitPositions(final List<Assignment> assignments)
    {
        final Map<Assignment, GroupOffset> offsets = new LinkedHashMap<>();
        assignments.forEach(assignment -> offsets.put(assignment, assignment.offset()));
        return offsets.isEmpty() ? CompletableFuture.completedFuture(null) : commit(offsets);
    }

    CompletableFuture<Void> commit(final Map<Assignment, GroupOffset> offsets)
    {
        final List<Assignment> assignments = List.copyOf(offsets.keySet());
        final Op[] steps = assignments.stream()
            .map(each -> Txn.when(each.fence()).then(each.offsetStep(offsets.get(each)))).toArray(Op[]::new);
        return store.commit(Txn.of(steps)).thenAccept(result ->
        {
            final List<Integer> lost = new ArrayList<>();
            for (int index = 0; index < assignments.size(); index++)
            {
                final Assignment assignment = assignments.get(index);
                if (result.results().get(index).succeeded())
                {
                    assignment.onCommitted(offsets.get(assignment));
                }
                else
                {
                    lost.add(assignment.partition());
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
