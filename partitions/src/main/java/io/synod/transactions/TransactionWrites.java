// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;

import io.synod.store.KeyValue;
import io.synod.store.Store;

/**
 * The writes of a transaction. They stay in the client until it commits, and its own reads see them. Keys have from 1
 * to {@link Store#MAX_KEY_LENGTH} bytes; other lengths cause an {@link IllegalArgumentException}. A write beyond
 * {@link PartitionedStore#MAX_TRANSACTION_LENGTH} aborts the transaction.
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
}
