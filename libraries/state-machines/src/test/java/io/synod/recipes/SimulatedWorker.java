// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;
import io.synod.store.Store;

/** A program of a simulation that uses recipes. */
abstract class SimulatedWorker implements Program
{
    private static final long LOOK_MS = 200;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private ProgramHost host;
    private Store store;

    @Override
    public final CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        store = Store.on(host.log(), host.executor(), host.clock()).sharedLeaseTtl(Duration.ofSeconds(2));
        run();
        look();
        return ended.whenComplete((nothing, thrown) -> store.close());
    }

    abstract void run();

    /** Whether there is nothing left to do. Asked now and then. */
    abstract boolean isOver();

    private void look()
    {
        if (isOver())
        {
            ended.complete(null);
        }
        else
        {
            later(LOOK_MS, this::look);
        }
    }

    final ProgramHost host()
    {
        return host;
    }

    final Store store()
    {
        return store;
    }

    final int random(final int limit)
    {
        return host.random().nextInt(limit);
    }

    /** Goes on with a result, or with what went wrong. A check that fails there ends the run. */
    final <T> void then(final CompletableFuture<T> future, final BiConsumer<T, Throwable> next)
    {
        Outcomes.then(future, (result, thrown) -> check(() -> next.accept(result, thrown)));
    }

    final void later(final long delayMs, final Runnable task)
    {
        then(Outcomes.pause(store, delayMs), (nothing, thrown) -> task.run());
    }

    private void check(final Runnable task)
    {
        if (ended.isDone())
        {
            return;
        }
        try
        {
            task.run();
        }
        catch (final AssertionError | RuntimeException ex)
        {
            ended.completeExceptionally(ex);
        }
    }
}
