// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.synod.serializability.Access;
import io.synod.serializability.Workload;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.AsyncTransaction;

/**
 * Runs the transactions of a {@link Workload} on a partitioned store. The keys are spread over three key ranges, called
 * lanes, so that neighboring keys lie in different partitions.
 */
public final class ListKeys
{
    /** The keys at which the second and the third lane begin. Split the store at these keys. */
    public static final List<String> LANE_STARTS = List.of("list/1", "list/2");

    private static final int LANES = 3;

    private ListKeys()
    {
    }

    public static String keyOf(final long key)
    {
        return keyOf(key % LANES, key);
    }

    private static String keyOf(final long lane, final long key)
    {
        return "list/" + lane + "/" + Long.toString(1_000_000_000_000L + key).substring(1);
    }

    /** Performs the accesses in order, and returns them with their results. */
    public static CompletableFuture<List<Access>> run(final AsyncTransaction tx, final List<Access> plan)
    {
        final List<Access> done = new ArrayList<>();
        CompletableFuture<?> before = CompletableFuture.completedFuture(null);
        for (final Access access : plan)
        {
            before = before.thenCompose(ready -> run(tx, access)).thenAccept(done::add);
        }
        return before.thenApply(ready -> done);
    }

    private static CompletableFuture<Access> run(final AsyncTransaction tx, final Access access)
    {
        if (access instanceof Access.Read read)
        {
            return tx.get(keyOf(read.key()))
                .thenApply(found -> new Access.Read(read.key(), found.map(ListKeys::listOf).orElse(List.of())));
        }
        if (access instanceof Access.Append append)
        {
            return tx.get(keyOf(append.key())).thenApply(found ->
            {
                tx.put(keyOf(append.key()), found.map(old -> old.text() + " ").orElse("") + append.element());
                return access;
            });
        }
        if (access instanceof Access.Write write)
        {
            tx.put(keyOf(write.key()), Long.toString(write.value()));
            return CompletableFuture.completedFuture(access);
        }
        return readRange(tx, (Access.ReadRange)access);
    }

    private static CompletableFuture<Access> readRange(final AsyncTransaction tx, final Access.ReadRange range)
    {
        final Map<Long, List<Long>> found = new ConcurrentSkipListMap<>();
        return CompletableFuture.allOf(IntStream.range(0, LANES).mapToObj(lane -> tx
            .list(KeyRange.between(bytesOf(keyOf(lane, range.from())), bytesOf(keyOf(lane, range.limit()))))
            .thenAccept(keys -> keys.forEach(key ->
                found.put(Long.parseLong(key.key().substring(key.key().lastIndexOf('/') + 1)), listOf(key)))))
            .toArray(CompletableFuture<?>[]::new))
            .thenApply(all -> new Access.ReadRange(range.from(), range.limit(), found));
    }

    private static byte[] bytesOf(final String key)
    {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private static List<Long> listOf(final KeyValue key)
    {
        return Stream.of(key.text().split(" ", -1)).map(Long::valueOf).toList();
    }
}
