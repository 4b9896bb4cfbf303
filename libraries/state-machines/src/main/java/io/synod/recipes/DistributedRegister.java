// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.UnknownOutcomeException;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.store.TxnResult;
import io.synod.support.Uncaught;

/**
 * A value that processes on different machines share, like an {@code AtomicReference} between threads:
 * <pre>{@code
 * DistributedRegister state = DistributedRegister.of(store, "maintenance");
 * boolean isMine = state.compareAndSet("off".getBytes(UTF_8), "on".getBytes(UTF_8));
 * }</pre>
 */
public final class DistributedRegister
{
    private final Store store;
    private final String key;

    private DistributedRegister(final Store store, final String key)
    {
        this.store = Objects.requireNonNull(store, "store must not be null");
        this.key = key;
    }

    /**
     * Returns the register with the given name. Any thread may use it.
     *
     * @param store contains the register, in the keys {@code registers/NAME//...}.
     */
    public static DistributedRegister of(final Store store, final String name)
    {
        return new DistributedRegister(store, KeyPrefixes.of("registers", name) + "value");
    }

    /**
     * Reads the latest value.
     *
     * @return empty if no value was ever set.
     * @throws InterruptedException if this thread is interrupted while it waits.
     */
    public Optional<KeyValue> get() throws InterruptedException
    {
        return Outcomes.await(getAsync());
    }

    /** As {@link #get}, without blocking. */
    public CompletableFuture<Optional<KeyValue>> getAsync()
    {
        return store.get(key);
    }

    /**
     * Sets the value.
     *
     * @param value up to {@link Store#MAX_VALUE_LENGTH} bytes.
     * @return the {@link KeyValue#revision} of the change.
     * @throws InterruptedException    if this thread is interrupted while it waits. The value may have been set.
     * @throws UnknownOutcomeException if it is unknown whether the value was set.
     */
    public long set(final byte[] value) throws InterruptedException
    {
        return Outcomes.await(setAsync(value));
    }

    /** As {@link #set}, without blocking. Do not change the value before the future is done. */
    public CompletableFuture<Long> setAsync(final byte[] value)
    {
        return store.put(key, value);
    }

    /**
     * Sets the value if the current one equals {@code expected}.
     *
     * @param expected null to expect no value, as {@link #setIfEmpty} does.
     * @return whether the value was set.
     * @throws InterruptedException    if this thread is interrupted while it waits. The value may have been set.
     * @throws UnknownOutcomeException if it is unknown whether the value was set. If no other process sets the same
     *     value, {@link #get} reveals the outcome.
     */
    public boolean compareAndSet(final byte[] expected, final byte[] value) throws InterruptedException
    {
        return Outcomes.await(compareAndSetAsync(expected, value));
    }

    /**
     * Sets the value if there is none.
     *
     * @return whether the value was set.
     * @throws InterruptedException    as {@link #compareAndSet}.
     * @throws UnknownOutcomeException as {@link #compareAndSet}.
     */
    public boolean setIfEmpty(final byte[] value) throws InterruptedException
    {
        return Outcomes.await(setIfEmptyAsync(value));
    }

    /** As {@link #setIfEmpty}, without blocking. Do not change the value before the future is done. */
    public CompletableFuture<Boolean> setIfEmptyAsync(final byte[] value)
    {
        return compareAndSetAsync(null, value);
    }

    /** As {@link #compareAndSet}, without blocking. Do not change the value before the future is done. */
    public CompletableFuture<Boolean> compareAndSetAsync(final byte[] expected, final byte[] value)
    {
        final Condition condition = expected == null ? Condition.isMissing(key) : Condition.hasValue(key, expected);
        return store.commit(Txn.when(condition).then(Op.put(key, value))).thenApply(TxnResult::succeeded);
    }

    /**
     * Calls a listener with the current value, if there is one, and with each new value in order. Values may be skipped
     * only if this process is cut off from the cluster for a very long time.
     *
     * @param listener called by one thread at a time; it may block. If it throws, the exception is printed, and the
     *                 listener still gets the next value.
     * @return a handle; close it to stop listening.
     */
    public LiveKeys listen(final Consumer<KeyValue> listener)
    {
        Objects.requireNonNull(listener, "listener must not be null");
        return LiveKeys.of(store, KeyRange.of(key), changes ->
            changes.forEach(change -> change.now().ifPresent(value ->
                Uncaught.runAndReport(() -> listener.accept(value)))));
    }
}
