// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.Consistency;
import io.synod.UnknownOutcomeException;
import io.synod.client.catalog.CatalogLink;
import io.synod.simulator.cluster.ClientProcess;

/**
 * A connection to the catalog of {@link WholeNodes}. Until the run's faults end, some requests are late, and some
 * responses to commands are lost.
 *
 * @param repeats whether commands may also arrive a second time, as they do when a catalog agent resends them after a
 *     timeout.
 */
record FaultyCatalogLink(WholeNodes whole, CatalogLink link, ClientProcess process, boolean repeats)
    implements CatalogLink
{
    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        if (repeats && chance(0.1))
        {
            final long delayNs = whole.random.exponential(WholeNodes.SECOND_NS);
            final CompletableFuture<byte[]> unused = sendAfter(delayNs, () -> link.submit(command));
        }
        final boolean isLost = chance(0.05);
        return send(() -> link.submit(command)).thenApply(reply ->
        {
            if (isLost)
            {
                throw new UnknownOutcomeException("the response was lost");
            }
            return reply;
        });
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        return send(() -> link.query(query, consistency));
    }

    private CompletableFuture<byte[]> send(final Supplier<CompletableFuture<byte[]>> request)
    {
        return sendAfter(chance(0.02) ? whole.random.exponential(WholeNodes.SECOND_NS) : 0, request);
    }

    private CompletableFuture<byte[]> sendAfter(final long delayNs, final Supplier<CompletableFuture<byte[]>> request)
    {
        final CompletableFuture<Void> due = new CompletableFuture<>();
        process.after(delayNs, () -> due.complete(null));
        return due.thenCompose(nothing -> request.get());
    }

    private boolean chance(final double probability)
    {
        return !whole.isHealed && whole.random.chance(probability);
    }
}
