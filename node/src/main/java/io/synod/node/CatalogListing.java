// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.synod.Consistency;
import io.synod.annotation.Internal;
import io.synod.catalog.CatalogClient;
import io.synod.catalog.CatalogEntry;
import io.synod.catalog.CatalogLink;
import io.synod.client.aeron.LogRoute;
import io.synod.failure.Reason;

/**
 * Lists and opens named logs for a tool that must also work while the catalog has no leader.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class CatalogListing
{
    private final LogConnector connector;
    private final CatalogClient current;
    private final CatalogClient local;

    /** Shares the client's channels, and is closed with it. */
    public CatalogListing(final SynodClient client)
    {
        connector = LogConnector.of(client);
        final CatalogLink link = new CatalogConnection(connector, connector.owner.config().get().members().members());
        current = new CatalogClient(link, () -> 0);
        local = new CatalogClient(new LocalLink(link), () -> 0);
    }

    /** Lists the logs whose names start with a prefix. Waits for the catalog's leader. */
    public CompletableFuture<List<CatalogEntry>> list(final String prefix)
    {
        return current.list(prefix);
    }

    /** Lists them from any member's replica of the catalog, which may be out of date. */
    public CompletableFuture<List<CatalogEntry>> listLocal(final String prefix)
    {
        return local.list(prefix);
    }

    /** Opens a log without a lookup. While the catalog has a leader, the handle follows a move and notices a drop. */
    public NamedLog open(final CatalogEntry entry)
    {
        return connector.open(new Tracker(entry).route, entry.options());
    }

    private record LocalLink(CatalogLink link) implements CatalogLink
    {
        @Override
        public CompletableFuture<byte[]> submit(final byte[] command)
        {
            return link.submit(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        {
            return link.query(query, Consistency.LOCAL);
        }
    }

    /** Looks a log up again when it seems to have no leader. */
    private final class Tracker
    {
        private final LogRoute route;
        private final AtomicBoolean isLookingUp = new AtomicBoolean();

        Tracker(final CatalogEntry entry)
        {
            route = new LogRoute(entry.name(), this::lookUp);
            route.update(entry.id(), entry.nodes());
        }

        private void lookUp()
        {
            if (!isLookingUp.compareAndSet(false, true))
            {
                return;
            }
            final CompletableFuture<?> unused = current.find(route.name()).whenComplete((found, failure) ->
            {
                isLookingUp.set(false);
                if (failure == null && found.isPresent() && found.get().id() == route.id())
                {
                    route.update(route.id(), found.get().nodes());
                }
                else if (failure == null)
                {
                    route.fail(Reason.NO_SUCH_LOG, "the log '" + route.name() + "' was dropped");
                }
            });
        }
    }
}
