// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;

/** A client's connection to the catalog's log. No method blocks. */
public interface CatalogLink
{
    /** The id of the catalog's log. */
    int ID = 1;
    /** What the catalog's log is called in messages. No other log can have this name. */
    String NAME = "(catalog)";

    /** As {@link io.synod.OrderedLog#submitAsync}. */
    CompletableFuture<byte[]> submit(byte[] command);

    /** As {@link io.synod.OrderedLog#queryAsync}. */
    CompletableFuture<byte[]> query(byte[] query, Consistency consistency);

    /** Returns a link whose queries any member answers from its own copy of the catalog, which may be out of date. */
    default CatalogLink local()
    {
        return new CatalogLink()
        {
            @Override
            public CompletableFuture<byte[]> submit(final byte[] command)
            {
                return CatalogLink.this.submit(command);
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
            {
                return CatalogLink.this.query(query, Consistency.LOCAL);
            }
        };
    }
}
