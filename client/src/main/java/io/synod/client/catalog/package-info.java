// SPDX-License-Identifier: Apache-2.0
/**
 * The client of the catalog of named logs, and the requests and answers that it exchanges with the members ({@code
 * docs/internals/catalog.md}). This package uses no threads, sockets or clocks.
 *
 * <pre>
 *   CatalogClient, RecoveryClient --- Request ---&gt; CatalogCodec ---&gt; CatalogLink ---&gt; the catalog's log
 *                                 &lt;--- Answer, with a CatalogEntry for each log ---
 * </pre>
 *
 * May import: the API, transport, and the core.
 */
@Internal
package io.synod.client.catalog;

import io.synod.annotation.Internal;
