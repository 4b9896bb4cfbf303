// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;

/** Runs each attempt of a transaction on the caller's thread, and makes its reads block. */
final class BlockingRun<T>
{
    private final Function<? super Transaction, T> function;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private TransactionRun<T> run;
    private boolean wasInterrupted;

    BlockingRun(final Function<? super Transaction, T> function)
    {
        this.function = function;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    T run(final StoreClient client, final long timeoutNs)
    {
        run = new TransactionRun<>(client, timeoutNs, Runnable::run, attempt -> CompletableFuture.supplyAsync(
            () -> attempt.asFunction(() -> function.apply(new Blocking(attempt))), tasks::add));
        final CompletableFuture<T> result = run.start();
        // Any task wakes the caller.
        result.whenComplete((value, thrown) -> tasks.add(result::isDone));
        while (!result.isDone())
        {
            try
            {
                tasks.take().run();
            }
            catch (final InterruptedException ex)
            {
                onInterrupt();
            }
        }
        if (wasInterrupted)
        {
            Thread.currentThread().interrupt();
        }
        return valueOf(result);
    }

    private void onInterrupt()
    {
        wasInterrupted = true;
        run.stop(Reason.INTERRUPTED, "the thread was interrupted", null);
    }

    private static <V> V valueOf(final CompletableFuture<V> future)
    {
        final Throwable failure = StoreClient.causeOf(future.handle((value, thrown) -> thrown).join());
        if (failure instanceof RuntimeException unchecked)
        {
            throw unchecked;
        }
        if (failure instanceof Error error)
        {
            throw error;
        }
        return future.join();
    }

    private final class Blocking implements Transaction
    {
        private final Attempt attempt;

        private Blocking(final Attempt attempt)
        {
            this.attempt = attempt;
        }

        private <V> V await(final CompletableFuture<V> read)
        {
            try
            {
                if (Thread.interrupted())
                {
                    throw new InterruptedException();
                }
                return read.get();
            }
            catch (final InterruptedException ex)
            {
                onInterrupt();
                throw new SynodException(Reason.INTERRUPTED, "the thread was interrupted", ex);
            }
            catch (final ExecutionException ex)
            {
                return valueOf(read);
            }
        }

        @Override
        public Optional<KeyValue> get(final byte[] key)
        {
            return await(attempt.get(key));
        }

        @Override
        public List<KeyValue> list(final KeyRange range, final int mostKeys)
        {
            return await(attempt.list(range, mostKeys));
        }

        @Override
        public void put(final byte[] key, final byte[] value)
        {
            attempt.put(key, value);
        }

        @Override
        public void delete(final byte[] key)
        {
            attempt.delete(key);
        }
    }
}
