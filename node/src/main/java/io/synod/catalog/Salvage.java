// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;

import io.synod.LogSurvivors;

/**
 * What a {@link CatalogAgent} needs to replace damaged replicas, and to continue logs that have lost their majority. No
 * method blocks. {@link Replicas#replica} reports a replica as busy while its directory changes.
 */
public interface Salvage
{
    /** What a replica's files contain. {@code chainBallot} is the ballot of the last leader that it followed. */
    record Contents(long chainBallot, long lastSequence, long certainSequence)
    {
        /** For files that were not read. */
        static final Contents UNKNOWN = new Contents(0, LogSurvivors.UNKNOWN, LogSurvivors.UNKNOWN);
    }

    /** Returns whether the replica has failed to start because its files are corrupt or missing. */
    boolean isDamaged(int id);

    /** Asks the log for a linearizable read, and returns true once it has responded. The caller repeats this call. */
    boolean isServing(CatalogEntry entry);

    /** Closes a replica and renames its directory, replacing any directory that was set aside for this log before. */
    void setAside(int id, String cause);

    /** Returns the ids of the logs that have a directory which is not in use. */
    Collection<Integer> leftovers();

    /** Deletes the directories of a log that are not in use. */
    void discardLeftovers(int id);

    /** Stops a replica until the node restarts, and keeps its directory. */
    void stop(int id, String cause);

    /** Reads a replica's files, whether it runs or not. */
    CompletableFuture<Contents> inspect(int id);

    /**
     * Replaces a replica with a new incarnation that has its commands, and forms the log alone with at least this
     * epoch. If the directory is already such an incarnation, it is only opened again. A failure stops the replica.
     */
    void continueAlone(CatalogEntry entry, int epoch);
}
