// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import io.synod.LogOptions;

/** A node's report to the catalog. An update that is repeated or out of date does no harm. */
public sealed interface Update
{
    /** A node reports its zone and its priority. */
    record Locate(int node, Site site) implements Update
    {
    }

    /** The planner places a log, provided that its entry still has the revision that the planner saw. */
    record Place(int id, long revision, Placement placement) implements Update
    {
    }

    /** The leader of a log reports its durable membership. */
    record Report(int id, LogMembership membership) implements Update
    {
    }

    /** A node reports whether it lacks a replica, and if so, whether an empty one waits to be admitted. */
    record Apply(int id, int node, boolean isAbsent, boolean isApplying) implements Update
    {
    }

    /** Adds a log that was restored from a backup. A restored cluster's catalog begins with these updates. */
    record Restored(int id, String name, LogOptions options, Placement placement) implements Update
    {
    }

    /** A founder (initial voter) of a new log cannot start its replica, so the log's creation fails. */
    record Fail(int id, String cause) implements Update
    {
        /** The prefix of {@code cause} if a limit was reached. The stored update has no field for an error code. */
        public static final String LIMIT = "a full ";

        /** Whether a cause reports that a limit was reached. */
        static boolean isLimit(final String cause)
        {
            return cause.startsWith(LIMIT);
        }
    }

    /**
     * Marks a node as draining, or clears that mark. A draining node is about to be removed, and must give up its
     * replicas. The update has no effect if the node's mark has changed since {@code revision}, or was set in a later
     * epoch than {@code epoch}.
     *
     * @param epoch the epoch of the main log's membership from which the node is to be removed.
     */
    record Drain(int node, boolean isDraining, long revision, int epoch) implements Update
    {
    }

    sealed interface OfRecovery extends Update
    {
        int id();
    }

    /** A node describes its replica, in response to the inquiry that begins a {@link Recovery}. */
    record Respond(int id, long round, ReplicaReport finding) implements OfRecovery
    {
    }

    /** The catalog's leader ends an inquiry. */
    record Conclude(int id, long round) implements OfRecovery
    {
    }

    /** The survivor has failed to carry out a {@link Recovery} order, which {@code firstEpoch} identifies. */
    record Stall(int id, int firstEpoch, String cause) implements OfRecovery
    {
    }
}
