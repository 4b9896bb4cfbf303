// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.loop.LogRoute;

/** Keeps the route to a named log current: looks the log up again whenever it seems to have no leader. */
final class RouteTracker
{
    final LogRoute route;
    private final CatalogClient catalog;
    private final Consumer<LogRoute> onDropped;
    private final AtomicBoolean isLookingUp = new AtomicBoolean();

    /** {@code onDropped} is called if the name no longer exists, or belongs to another log. */
    RouteTracker(final CatalogClient catalog, final CatalogEntry entry, final Consumer<LogRoute> onDropped)
    {
        this.catalog = catalog;
        this.onDropped = onDropped;
        route = new LogRoute(entry.name(), this::lookUp);
        route.update(entry.id(), entry.nodes());
    }

    private void lookUp()
    {
        if (!isLookingUp.compareAndSet(false, true))
        {
            return;
        }
        final CompletableFuture<?> unused = catalog.find(route.name()).whenComplete((found, failure) ->
        {
            isLookingUp.set(false);
            if (failure == null && found.isPresent() && found.get().id() == route.id())
            {
                route.update(route.id(), found.get().nodes());
            }
            else if (failure == null)
            {
                onDropped.accept(route);
            }
        });
    }
}
