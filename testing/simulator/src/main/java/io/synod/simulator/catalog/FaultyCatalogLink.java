// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.UnknownOutcomeException;
import io.synod.client.catalog.CatalogLink;

/**
 * A connection to the catalog of {@link WholeNodes}. Until the run's faults end, some requests are late, and some
 * responses to commands are lost.
 *
 * @param repeats whether commands may also arrive a second time, as they do when a catalog agent resends them after a
 *     timeout.
 */
record FaultyCatalogLink(WholeNodes whole, LogClient client, boolean repeats) implements CatalogLink
{
    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        if (repeats && chance(0.1))
        {
            final long delayNs = whole.random.exponential(WholeNodes.SECOND_NS);
            client.sendAfter(delayNs, command, null, (sequence, reply, failure) -> {});
        }
        final boolean isLost = chance(0.05);
        return send(command, null).thenApply(reply ->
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
        return send(query, consistency);
    }

    private CompletableFuture<byte[]> send(final byte[] bytes, final Consistency consistency)
    {
        final CompletableFuture<byte[]> result = new CompletableFuture<>();
        final long delayNs = chance(0.02) ? whole.random.exponential(WholeNodes.SECOND_NS) : 0;
        client.sendAfter(delayNs, bytes, consistency, (sequence, reply, failure) ->
        {
            if (failure == null)
            {
                result.complete(reply);
            }
            else
            {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    private boolean chance(final double probability)
    {
        return !whole.isHealed && whole.random.chance(probability);
    }
}
