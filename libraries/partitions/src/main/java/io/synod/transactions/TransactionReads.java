// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;

/**
 * The reads of a {@link Transaction}, or of {@link PartitionedStore#readSnapshot}. Each read blocks for a round trip.
 * Keys are ordered as unsigned bytes. Do not use this object after the function has returned.
 */
public interface TransactionReads
{
    /**
     * Reads a key.
     *
     * @param key any key of the store.
     * @return empty if the key does not exist.
     */
    Optional<KeyValue> get(byte[] key);

    /**
     * Reads a key.
     *
     * @param key is stored as UTF-8.
     * @return empty if the key does not exist.
     */
    default Optional<KeyValue> get(final String key)
    {
        return get(key.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads the first keys of a range, in ascending order. A transaction then conflicts with any other transaction that
     * creates, changes or deletes a key in the part of the range that was read. {@link KeyRange#after} gives the next
     * page.
     *
     * @param range    may cover several partitions.
     * @param mostKeys at least 1.
     */
    List<KeyValue> list(KeyRange range, int mostKeys);

    /**
     * Reads all keys of a range, like {@link #list(KeyRange, int)}.
     *
     * @param range may cover several partitions.
     */
    default List<KeyValue> list(final KeyRange range)
    {
        return list(range, Integer.MAX_VALUE);
    }

    /**
     * Reads the last keys of a range, in descending order, like {@link #list(KeyRange, int)}. {@link KeyRange#before}
     * gives the next page.
     *
     * @param range    may cover several partitions.
     * @param mostKeys at least 1.
     */
    List<KeyValue> listReverse(final KeyRange range, final int mostKeys);

    /**
     * Returns the keys of a range in ascending order. The stream reads 512 keys at a time, as it needs them, so consume
     * it inside the function.
     *
     * @param range may cover several partitions.
     */
    default Stream<KeyValue> stream(final KeyRange range)
    {
        Objects.requireNonNull(range, "range must not be null");
        final int pageKeys = 512;
        final UnaryOperator<List<KeyValue>> nextPage = page ->
        {
            if (!page.isEmpty() && page.size() < pageKeys)
            {
                return null;
            }
            final KeyRange rest = page.isEmpty() ? range : range.after(page.get(pageKeys - 1).keyBytes());
            final List<KeyValue> next = list(rest, pageKeys);
            return next.isEmpty() ? null : next;
        };
        // Begin with an empty page, so that nothing is read until the stream is consumed.
        return Stream.iterate(List.of(), Objects::nonNull, nextPage).flatMap(List::stream);
    }
}
