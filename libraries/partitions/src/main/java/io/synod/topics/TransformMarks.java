// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.store.Condition;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.topics.format.GroupKeys;

/**
 * Records next to a group's offsets that an appender has a position for a partition. A transform can then tell a lost
 * position from one that has never existed. A mark is written after the position, and before the offset moves.
 *
 * @param stores opens the store of the input's groups, for one request.
 */
record TransformMarks(Supplier<Store> stores, GroupKeys keys, String appender)
{
    /** Reads a sequence before which the appender has had no input; empty without a mark for the record's log. */
    CompletableFuture<OptionalLong> read(final TopicRecord<?> record)
    {
        final String prefix = prefixOf(record);
        return call(store -> store.get(keys.transform(record.partition()))).thenApply(found -> found.stream()
            .filter(mark -> mark.text().startsWith(prefix))
            .mapToLong(mark -> Long.parseLong(mark.text().substring(prefix.length()))).findAny());
    }

    /** Does nothing if the group has been deleted. */
    CompletableFuture<?> write(final TopicRecord<?> record, final long firstSequence)
    {
        final byte[] mark = (prefixOf(record) + firstSequence).getBytes(StandardCharsets.UTF_8);
        return call(store -> store.commit(Txn.when(Condition.exists(keys.offset(record.partition())))
            .then(Op.put(keys.transform(record.partition()), mark))));
    }

    private String prefixOf(final TopicRecord<?> record)
    {
        return appender + " " + record.logPosition().logId() + " ";
    }

    private <R> CompletableFuture<R> call(final Function<Store, CompletableFuture<R>> request)
    {
        final Store store = stores.get();
        return request.apply(store).whenComplete((result, ex) -> store.close());
    }
}
