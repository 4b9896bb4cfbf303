// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.recipes.QueueElements.Attempt;
import io.synod.store.Change;
import io.synod.store.Store;
import io.synod.store.Watch;
import io.synod.store.WatchListener;

/**
 * The callers in this process that wait for an element of a queue. Each new element wakes only one caller, so the
 * process sends one request per element, however many callers wait.
 */
final class QueueWaiters implements WatchListener
{
    /** A caller that wants an element. */
    private final class Taker<T>
    {
        private final CompletableFuture<T> wanted = new CompletableFuture<>();
        private final Supplier<CompletableFuture<Attempt<T>>> attempt;
        private final Consumer<T> giveBack;
        /** Whether the caller's timeout has expired. If so, it awaits only the request in flight, not new elements. */
        private volatile boolean isLastTry;

        private Taker(final Supplier<CompletableFuture<Attempt<T>>> attempt, final Consumer<T> giveBack)
        {
            this.attempt = attempt;
            this.giveBack = giveBack;
        }

        private void run()
        {
            if (wanted.isDone())
            {
                // This caller was cancelled just as it was woken, so wake the next caller.
                wake(1);
                return;
            }
            Outcomes.then(attempt.get(), got -> got.element().ifPresentOrElse(
                element -> Outcomes.complete(wanted, element, giveBack),
                () -> await(this, got.revision())), this::onFailure);
        }

        private void onFailure(final Throwable thrown)
        {
            wanted.completeExceptionally(thrown);
            // Wake the next caller, because the element that woke this one may still be in the queue.
            Outcomes.then(Outcomes.pause(store), (nothing, closed) -> wake(1));
        }
    }

    /** How long to wait for a reply in flight after the caller's timeout has expired. */
    private static final Duration ANSWER_TIME = Duration.ofSeconds(1);

    private final Store store;
    private final QueueElements elements;
    /** The waiting callers, in arrival order. Guarded by this object, like the fields below. */
    private final Set<Taker<?>> waiting = new LinkedHashSet<>();
    /** Null while there are no waiters. */
    private Watch watch;
    /** The latest revision at which this process saw an element being added or a claim being released. */
    private long lastFreed;

    QueueWaiters(final Store store, final QueueElements elements)
    {
        this.store = store;
        this.elements = elements;
    }

    /**
     * Tries to get an element, now and whenever one arrives. Cancel the future to stop waiting. If an element is
     * obtained after the cancellation, it is passed to {@code giveBack}.
     */
    <T> CompletableFuture<T> next(final Supplier<CompletableFuture<Attempt<T>>> attempt, final Consumer<T> giveBack)
    {
        return begin(attempt, giveBack).wanted;
    }

    private <T> Taker<T> begin(final Supplier<CompletableFuture<Attempt<T>>> attempt, final Consumer<T> giveBack)
    {
        final Taker<T> taker = new Taker<>(attempt, giveBack);
        Outcomes.then(taker.wanted, (got, thrown) -> forget(taker));
        taker.run();
        return taker;
    }

    /**
     * Blocks until an element is obtained or the timeout expires. A request in flight at the timeout gets another
     * second, because its reply may carry an element that would have to be given back. If there is still no reply,
     * {@code onNoAnswer} supplies the result.
     */
    <T> Optional<T> next(
        final Supplier<CompletableFuture<Attempt<T>>> attempt,
        final Consumer<T> giveBack,
        final Duration timeout,
        final Supplier<Optional<T>> onNoAnswer)
        throws InterruptedException
    {
        Objects.requireNonNull(timeout, "timeout must not be null");
        final Taker<T> taker = begin(attempt, giveBack);
        try
        {
            final Optional<T> got = Outcomes.await(taker.wanted.copy(), timeout);
            if (got.isPresent())
            {
                return got;
            }
            taker.isLastTry = true;
            if (isWaiting(taker))
            {
                taker.wanted.cancel(false);
            }
            return Outcomes.await(taker.wanted, ANSWER_TIME).or(onNoAnswer);
        }
        catch (final CancellationException ex)
        {
            return Optional.empty();
        }
        catch (final InterruptedException ex)
        {
            Outcomes.cancel(taker.wanted, giveBack);
            throw ex;
        }
    }

    private synchronized boolean isWaiting(final Taker<?> taker)
    {
        return waiting.contains(taker);
    }

    /** Adds a waiter that found the queue empty at a revision. */
    private void await(final Taker<?> taker, final long emptyAt)
    {
        try
        {
            follow(emptyAt + 1);
        }
        catch (final IllegalStateException ex)
        {
            taker.wanted.completeExceptionally(ex);
            return;
        }
        final boolean isLate;
        synchronized (this)
        {
            isLate = lastFreed > emptyAt || watch == null;
            if (!isLate)
            {
                waiting.add(taker);
            }
        }
        if (isLate)
        {
            taker.run();
        }
        else if (taker.wanted.isDone())
        {
            forget(taker);
        }
        else if (taker.isLastTry)
        {
            taker.wanted.cancel(false);
        }
    }

    private void follow(final long fromRevision)
    {
        final Watch started;
        synchronized (this)
        {
            if (watch != null)
            {
                return;
            }
            started = store.watch(elements.range(), fromRevision, this);
            watch = started;
        }
        Outcomes.then(started.end(), (nothing, thrown) -> onEnd(started, thrown));
    }

    private void forget(final Taker<?> taker)
    {
        final Watch unused;
        synchronized (this)
        {
            waiting.remove(taker);
            if (!waiting.isEmpty() || watch == null)
            {
                return;
            }
            unused = watch;
            watch = null;
        }
        unused.close();
    }

    @Override
    public void onChanges(final List<Change> changes)
    {
        final int count = elements.countFreed(changes);
        if (count > 0)
        {
            synchronized (this)
            {
                lastFreed = changes.get(0).revision();
            }
            wake(count);
        }
    }

    private void wake(final int count)
    {
        final List<Taker<?>> woken = new ArrayList<>();
        synchronized (this)
        {
            final Iterator<Taker<?>> next = waiting.iterator();
            while (woken.size() < count && next.hasNext())
            {
                woken.add(next.next());
                next.remove();
            }
        }
        woken.forEach(Taker::run);
    }

    /** Handles the end of the watch. Fails the waiters if the store was closed; otherwise each tries again. */
    private void onEnd(final Watch ended, final Throwable thrown)
    {
        final List<Taker<?>> left;
        synchronized (this)
        {
            if (watch != ended)
            {
                return;
            }
            watch = null;
            left = List.copyOf(waiting);
            waiting.clear();
        }
        for (final Taker<?> taker : left)
        {
            if (thrown == null)
            {
                taker.wanted.completeExceptionally(Outcomes.closed());
            }
            else
            {
                taker.run();
            }
        }
    }
}
