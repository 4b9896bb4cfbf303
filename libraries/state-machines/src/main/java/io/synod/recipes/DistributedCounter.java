// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.synod.UnknownOutcomeException;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.OpResult;
import io.synod.store.Store;
import io.synod.store.Txn;

/**
 * A counter that processes on different machines share. It starts at 0.
 * <pre>{@code
 * long orderNumber = DistributedCounter.of(store, "orders").add(1);
 * }</pre>
 */
public final class DistributedCounter
{
    private final Store store;
    private final String key;

    private DistributedCounter(final Store store, final String key)
    {
        this.store = Objects.requireNonNull(store, "store must not be null");
        this.key = key;
    }

    /**
     * Returns the counter with the given name. Any thread may use it.
     *
     * @param store contains the counter, in the keys {@code counters/NAME//...}.
     */
    public static DistributedCounter of(final Store store, final String name)
    {
        return new DistributedCounter(store, KeyPrefixes.of("counters", name) + "value");
    }

    /**
     * Adds to the counter.
     *
     * @param delta may be negative.
     * @return the new value. As long as all processes only count up, no other call returns the same value.
     * @throws InterruptedException    if this thread is interrupted while it waits. The number may have been added.
     * @throws UnknownOutcomeException if it is unknown whether the number was added. Retry only if counting twice does
     *                                 no harm.
     * @throws ArithmeticException     if the result does not fit into a {@code long}. Nothing was added.
     */
    public long add(final long delta) throws InterruptedException
    {
        return Outcomes.await(addAsync(delta));
    }

    /** As {@link #add}, without blocking. */
    public CompletableFuture<Long> addAsync(final long delta)
    {
        return store.commit(Txn.of(Op.add(key, delta))).thenApply(done ->
        {
            final OpResult sum = done.results().get(0);
            final KeyValue number = sum.key().orElseThrow();
            if (!sum.succeeded())
            {
                throw new ArithmeticException("cannot add " + delta + " to '" + number.text() + "' in " + key +
                    ": the sum must fit into a long");
            }
            return Long.parseLong(number.text());
        });
    }

    /**
     * Reads the counter. The result includes every addition that was acknowledged before this call.
     *
     * @throws InterruptedException if this thread is interrupted while it waits.
     */
    public long get() throws InterruptedException
    {
        return Outcomes.await(getAsync());
    }

    /** As {@link #get}, without blocking. */
    public CompletableFuture<Long> getAsync()
    {
        return store.get(key).thenApply(found -> found.map(number -> Long.parseLong(number.text())).orElse(0L));
    }
}
