// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.apache.kafka.common.protocol.Errors;

/** Begins a term while its gateway is chosen to coordinate, and ends it when it is not. */
final class Coordinator
{
    private static final long CHECK_MS = 200;
    /** Slows down two gateways that both think they are chosen, and the retries after a failure. */
    private static final long BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final CoordinatorHost host;
    private final GroupLimits limits;
    private final Future<?> timer;
    /** Null between terms. */
    private ActiveCoordinator active;
    private long notBeforeNs;

    Coordinator(final CoordinatorHost host, final GroupLimits limits)
    {
        this.host = host;
        this.limits = limits;
        notBeforeNs = host.clock().nanoTime();
        timer = host.executor().scheduleWithFixedDelay(this::check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Handles a request on the executor, once the groups are loaded. Any thread may call it.
     *
     * @return a future that fails with {@code NOT_COORDINATOR} if there is no term, or if it ends first.
     */
    <T> CompletableFuture<T> serve(final Function<ActiveCoordinator, CompletableFuture<T>> handler)
    {
        return CompletableFuture.completedFuture(null).thenComposeAsync(nothing ->
        {
            check();
            final ActiveCoordinator current = active;
            if (current == null)
            {
                throw Errors.NOT_COORDINATOR.exception();
            }
            return current.term.respond(current.ready.thenCompose(loaded -> handler.apply(current)));
        }, host.executor());
    }

    private void check()
    {
        final boolean isChosen = !timer.isCancelled() && host.isChosen();
        final long nowNs = host.clock().nanoTime();
        if (active != null && (active.term.isOver() || !isChosen))
        {
            notBeforeNs = isChosen ? nowNs + BACKOFF_NS : nowNs;
            active.close();
            active = null;
        }
        if (active == null && isChosen && nowNs - notBeforeNs >= 0)
        {
            active = new ActiveCoordinator(host, limits);
        }
    }

    /** To be called on the executor. */
    void close()
    {
        timer.cancel(false);
        check();
    }
}
