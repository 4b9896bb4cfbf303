// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;

/** A client's connection to the catalog's log. No method blocks. */
public interface CatalogLink
{
    /** As {@link io.synod.OrderedLog#submitAsync}. */
    CompletableFuture<byte[]> submit(byte[] command);

    /** As {@link io.synod.OrderedLog#queryAsync}. */
    CompletableFuture<byte[]> query(byte[] query, Consistency consistency);
}
