// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

import org.agrona.LangUtil;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.support.Causes;

/** Runs the function of a transaction or a snapshot read on the caller's thread, and makes its reads block. */
final class BlockingRun<T>
{
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private Run<T> run;
    private boolean wasInterrupted;

    T transact(final StoreClient client, final long timeoutNs, final Function<? super Transaction, T> function)
    {
        run = new TransactionRun<>(client, timeoutNs, Runnable::run, attempt -> CompletableFuture.supplyAsync(
            () -> attempt.asFunction(() -> function.apply(new BlockingTransaction(attempt))), tasks::add));
        return finish();
    }

    T readSnapshot(final StoreClient client, final long timeoutNs, final Function<? super TransactionReads, T> function)
    {
        run = new SnapshotRun<>(client, timeoutNs, Runnable::run,
            reads -> CompletableFuture.supplyAsync(() -> function.apply(new BlockingReads(reads)), tasks::add));
        return finish();
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private T finish()
    {
        final CompletableFuture<T> result = run.start();
        // Queue a task that does nothing, to wake the caller.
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
        final Throwable failure = Causes.unwrap(future.handle((value, thrown) -> thrown).join());
        if (failure instanceof RuntimeException || failure instanceof Error)
        {
            LangUtil.rethrowUnchecked(failure);
        }
        return future.join();
    }

    private class BlockingReads implements TransactionReads
    {
        private final AsyncTransactionReads reads;

        private BlockingReads(final AsyncTransactionReads reads)
        {
            this.reads = reads;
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
            return await(reads.get(key));
        }

        @Override
        public List<KeyValue> list(final KeyRange range, final int mostKeys)
        {
            return await(reads.list(range, mostKeys));
        }

        @Override
        public List<KeyValue> listReverse(final KeyRange range, final int mostKeys)
        {
            return await(reads.listReverse(range, mostKeys));
        }
    }

    private final class BlockingTransaction extends BlockingReads implements Transaction
    {
        private final Attempt attempt;

        private BlockingTransaction(final Attempt attempt)
        {
            super(attempt);
            this.attempt = attempt;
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

        @Override
        public void delete(final KeyRange range)
        {
            attempt.delete(range);
        }

        @Override
        public void add(final byte[] key, final long delta)
        {
            attempt.add(key, delta);
        }
    }
}
