// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.term;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.apache.kafka.common.protocol.Errors;

import io.synod.Consistency;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.support.Futures;

/**
 * The period during which one gateway coordinates groups and transactions. A term begins with a write to a fence key in
 * the store that all gateways share. Each later write is conditional on that key's revision, so a new term fences all
 * earlier ones.
 * <p>
 * Any failure of the shared store ends the term, and the next term loads its state again. A coordinator therefore
 * never has to undo a change in memory, or to find out whether a write has taken effect.
 */
public final class Term
{
    private static final String KEY = "groups/coordinator";
    private static final long TIMEOUT_S = 5;

    public final CoordinatorContext context;
    /** The responses that clients are waiting for, by request number. */
    private final Map<Long, CompletableFuture<?>> open = new LinkedHashMap<>();
    private long requests;
    private Store store;
    private long revision;
    private boolean isOver;

    public Term(final CoordinatorContext context)
    {
        this.context = context;
    }

    public CompletableFuture<Void> begin()
    {
        return orEnd(call(context::store)).thenCompose(shared ->
        {
            store = shared;
            return withStore(opened -> opened.put(KEY, new byte[0]));
        }).thenAccept(written -> revision = written);
    }

    public long nowNs()
    {
        return context.clock().nanoTime();
    }

    public boolean isOver()
    {
        return isOver;
    }

    /** Fails all waiting requests with {@code NOT_COORDINATOR}. This term's other pending futures never complete. */
    public void end()
    {
        isOver = true;
        List.copyOf(open.values())
            .forEach(each -> each.completeExceptionally(Errors.NOT_COORDINATOR.exception()));
    }

    /** Ends the term, whose memory can no longer be trusted, and returns an exception for the caller to throw. */
    public IllegalStateException onViolation(final String invariant)
    {
        context.warn("the Kafka coordinator restarts because of a bug, which you should report: " + invariant);
        end();
        return new IllegalStateException(invariant);
    }

    /** Returns a future that completes like the response, or fails when the term ends. */
    public <T> CompletableFuture<T> respond(final CompletableFuture<T> response)
    {
        if (isOver)
        {
            return CompletableFuture.failedFuture(Errors.NOT_COORDINATOR.exception());
        }
        final CompletableFuture<T> result = new CompletableFuture<>();
        final long number = ++requests;
        open.put(number, result);
        final Future<?> unused = response.whenComplete((value, ex) -> settle(result, value, ex));
        return result.whenComplete((value, ex) -> open.remove(number));
    }

    /**
     * Writes to the shared store, and completes when the write is durable. If a later term has begun, this term ends
     * instead, and the future never completes.
     */
    public CompletableFuture<Void> write(final Op step)
    {
        return withStore(shared -> shared.commit(Txn.when(Condition.isUnchanged(KEY, revision)).then(step)))
            .thenCompose(result -> continueIf(result.succeeded()));
    }

    /**
     * Checks that this is still the newest term. If a later one began before this call, this term ends, and the future
     * never completes.
     */
    public CompletableFuture<Void> confirm()
    {
        return withStore(shared -> shared.get(KEY))
            .thenCompose(key -> continueIf(key.isPresent() && key.get().revision() == revision));
    }

    private CompletableFuture<Void> continueIf(final boolean isCurrent)
    {
        if (!isCurrent)
        {
            end();
            return new CompletableFuture<>();
        }
        return CompletableFuture.completedFuture(null);
    }

    public <T> CompletableFuture<T> withStore(final Function<Store, CompletableFuture<T>> request)
    {
        return orEnd(call(() -> request.apply(store)));
    }

    /** Reads a range of the shared store, page by page. No other term can write meanwhile without ending this one. */
    public CompletableFuture<Void> forEach(final KeyRange range, final Consumer<KeyValue> action)
    {
        return withStore(shared -> shared.readPage(Op.list(range), Consistency.LINEARIZABLE)).thenCompose(page ->
        {
            page.keys().forEach(action);
            return page.hasMore() ? forEach(range.after(page.keys().get(page.keys().size() - 1).keyBytes()), action) :
                CompletableFuture.completedFuture(null);
        });
    }

    /** Ends the term if the future fails. */
    public <T> CompletableFuture<T> orEnd(final CompletableFuture<T> future)
    {
        return future.exceptionallyCompose(ex ->
        {
            context.warn("the Kafka gateway cannot coordinate groups and transactions, and keeps trying: " +
                KafkaErrors.messageOf(ex));
            end();
            return new CompletableFuture<>();
        });
    }

    /** Sends a request to the cluster. The result completes on the executor, and fails after a timeout. */
    public <T> CompletableFuture<T> call(final Supplier<CompletableFuture<T>> request)
    {
        final CompletableFuture<T> result = new CompletableFuture<>();
        if (!isOver)
        {
            final Future<?> timer = context.executor().schedule(() -> settle(result, null,
                new TimeoutException("a log did not respond within " + TIMEOUT_S + " s; run 'synod doctor'")),
                TIMEOUT_S, TimeUnit.SECONDS);
            final Future<?> unused = Futures.attempt(request).whenCompleteAsync((value, ex) ->
            {
                timer.cancel(false);
                settle(result, value, ex);
            }, context.executor());
        }
        return result;
    }

    /** Returns the result of a future, or the fallback if it fails or takes too long. */
    public <T> CompletableFuture<T> within(final Duration limit, final CompletableFuture<T> future, final T fallback)
    {
        final CompletableFuture<T> result = future.exceptionally(ex -> fallback);
        if (!result.isDone())
        {
            final Future<?> unused =
                context.executor().schedule(() -> settle(result, fallback, null), limit.toNanos(),
                TimeUnit.NANOSECONDS);
        }
        return result;
    }

    /** Completes after a delay, unless the term ends first. */
    public CompletableFuture<Void> sleep(final Duration delay)
    {
        return within(delay, new CompletableFuture<>(), null);
    }

    private <T> void settle(final CompletableFuture<T> result, final T value, final Throwable failure)
    {
        if (!isOver && failure == null)
        {
            result.complete(value);
        }
        else if (!isOver)
        {
            result.completeExceptionally(failure);
        }
    }
}
