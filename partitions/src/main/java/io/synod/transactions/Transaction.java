// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;

/**
 * One attempt at a transaction of {@link PartitionedStore#transact}. Each read blocks for a round trip. A key that the
 * transaction has written itself has revision 0. Do not use this object after the function has returned.
 */
public interface Transaction extends TransactionWrites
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
     * Reads the first keys of a range, in byte order. The transaction conflicts with any other that adds, changes or
     * deletes a key in the part of the range that was read.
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
}
