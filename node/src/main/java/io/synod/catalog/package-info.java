// SPDX-License-Identifier: Apache-2.0
/**
 * The catalog of named logs, and the decisions that nodes derive from it ({@code docs/internals/catalog.md}). This
 * package uses no threads, sockets or clocks, so the simulator can run it.
 *
 * <pre>
 *   CatalogClient --- create, drop ---&gt; CatalogMachine &lt;--- placements, reports --- CatalogAgent, on each node
 *                                            |                                           ^
 *                                            \--- Catalog, the local copy ---------------/
 *   The agent's parts are Planner, ReplicaKeeper, Mover, Repairer and Recoverer. It acts through Replicas and Salvage.
 * </pre>
 *
 * May import: io.synod's interfaces, client.catalog, oldformats, transport, and the core.
 */
@Internal
package io.synod.catalog;

import io.synod.annotation.Internal;
