// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;

/**
 * The writes of a transaction. They stay in the client until the commit, and the transaction's own reads see them. Keys
 * have from 1 to {@link Store#MAX_KEY_LENGTH} bytes; other lengths cause an {@link IllegalArgumentException}. The
 * transaction aborts if a write makes it exceed {@link PartitionedStore#MAX_TRANSACTION_LENGTH}.
 */
public interface TransactionWrites
{
    /**
     * Sets a key.
     *
     * @param key   is copied.
     * @param value is copied.
     */
    void put(byte[] key, byte[] value);

    /**
     * Sets a key.
     *
     * @param key   is stored as UTF-8.
     * @param value is copied.
     */
    default void put(final String key, final byte[] value)
    {
        put(key.getBytes(StandardCharsets.UTF_8), value);
    }

    /**
     * Sets a key to a text, which {@link KeyValue#text} reads.
     *
     * @param key   is stored as UTF-8.
     * @param value is stored as UTF-8.
     */
    default void put(final String key, final String value)
    {
        put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Deletes a key, if it exists.
     *
     * @param key is copied.
     */
    void delete(byte[] key);

    /**
     * Deletes a key, if it exists.
     *
     * @param key is stored as UTF-8.
     */
    default void delete(final String key)
    {
        delete(key.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Deletes all keys that a range has when the transaction commits. It reads nothing, so a concurrent write to the
     * range is either deleted too or comes later.
     *
     * @param range may cover several partitions. More than {@link PartitionedStore#MAX_KEYS_DELETED} keys in one of
     *              them abort the transaction.
     */
    void delete(final KeyRange range);

    /**
     * Adds a number to a key's value when the transaction commits. Transactions that only add to a key do not conflict
     * with each other. The value is a {@code long} in decimal text, a missing key counts as 0, and sums wrap around as
     * in Java. Any other value aborts the transaction with {@link io.synod.failure.Reason#REJECTED}.
     *
     * @param key   is copied.
     * @param delta may be negative.
     */
    void add(final byte[] key, final long delta);

    /**
     * Adds to a key, like {@link #add(byte[], long)}.
     *
     * @param key   is stored as UTF-8.
     * @param delta may be negative.
     */
    default void add(final String key, final long delta)
    {
        add(key.getBytes(StandardCharsets.UTF_8), delta);
    }
}
