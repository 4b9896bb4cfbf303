// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.ReplicaReport;

/**
 * The operations with which a {@link CatalogAgent} can replace damaged replicas, and continue logs that have lost their
 * majority. No method blocks. {@link Replicas#replica} reports a replica as busy while its directory changes.
 */
public interface Salvage
{
    /** Returns whether the replica has failed to start because its files are corrupt or missing. */
    boolean isDamaged(int id);

    /**
     * Returns whether the log works, which it tests with a linearizable read. Returns false until that read has
     * succeeded, so the caller must call again.
     */
    boolean isServing(CatalogEntry entry);

    /** Closes a replica and renames its directory, replacing any directory that was set aside for this log before. */
    void setAside(int id, String cause);

    /** Returns the ids of the logs that have an unused directory, such as one renamed by {@link #setAside}. */
    Collection<Integer> leftovers();

    /** Deletes the directories of a log that are not in use. */
    void discardLeftovers(int id);

    /** Stops a replica until the node restarts, and keeps its directory. */
    void stop(int id, String cause);

    /** Reads a replica's files, whether it runs or not. */
    CompletableFuture<ReplicaReport.Contents> inspect(int id);

    /**
     * Continues a log from this node's replica alone. The replica is replaced with a new incarnation that has the same
     * commands. That incarnation is the log's only member, and its membership has at least the given epoch. If an
     * earlier call has already created that incarnation, it is only reopened. A failure stops the replica.
     */
    void continueAlone(CatalogEntry entry, int epoch);
}
