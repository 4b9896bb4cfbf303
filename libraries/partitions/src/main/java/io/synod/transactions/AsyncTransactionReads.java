// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;

/** Like {@link TransactionReads}, but reads do not block, and several may be in flight. It is thread-safe. */
public interface AsyncTransactionReads
{
    /**
     * Reads a key.
     *
     * @param key any key of the store.
     * @return a future with an empty result if the key does not exist.
     */
    CompletableFuture<Optional<KeyValue>> get(byte[] key);

    /**
     * Reads a key.
     *
     * @param key is stored as UTF-8.
     * @return a future with an empty result if the key does not exist.
     */
    default CompletableFuture<Optional<KeyValue>> get(final String key)
    {
        return get(key.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads the first keys of a range, like {@link TransactionReads#list(KeyRange, int)}.
     *
     * @param range    may cover several partitions.
     * @param mostKeys at least 1.
     */
    CompletableFuture<List<KeyValue>> list(KeyRange range, int mostKeys);

    /**
     * Reads all keys of a range, in byte order.
     *
     * @param range may cover several partitions.
     */
    default CompletableFuture<List<KeyValue>> list(final KeyRange range)
    {
        return list(range, Integer.MAX_VALUE);
    }

    /**
     * Reads the last keys of a range in descending order, like {@link TransactionReads#listReverse}.
     *
     * @param range    may cover several partitions.
     * @param mostKeys at least 1.
     */
    CompletableFuture<List<KeyValue>> listReverse(final KeyRange range, final int mostKeys);
}
