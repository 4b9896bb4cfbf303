// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import io.synod.LogOptions;

/** A node's report to the catalog. An update that is repeated or out of date does no harm. */
sealed interface Update
{
    /** As {@link Request#needsUpgrade}. An agent sends such an update only if {@link Catalog#isUpgraded}. */
    default boolean needsUpgrade()
    {
        return false;
    }

    /** A node reports its zone and its priority. */
    record Locate(int node, Site site) implements Update
    {
        @Override
        public boolean needsUpgrade()
        {
            return true;
        }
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

    /** A restore has written the replicas of a log. Only the catalog of a restored cluster starts with these. */
    record Restored(int id, String name, LogOptions options, Placement placement) implements Update
    {
    }

    /** A founder cannot start its replica, so the creation fails. */
    record Fail(int id, String cause) implements Update
    {
        /** Starts the cause if a limit was reached. Release 0.1.0 must read this message, so it has no code. */
        static final String LIMIT = "a full ";
    }

    /**
     * A node is about to be removed and must give up its replicas, or that is no longer so. It has no effect if the
     * node's mark has changed since the revision that the sender saw, or is from a later epoch.
     *
     * @param epoch the membership of log 0 from which the node is to be removed.
     */
    record Drain(int node, boolean isDraining, long revision, int epoch) implements Update
    {
    }

    sealed interface OfRecovery extends Update
    {
        int id();

        @Override
        default boolean needsUpgrade()
        {
            return true;
        }
    }

    /** A node responds to an inquiry. */
    record Respond(int id, long round, ReplicaReport finding) implements OfRecovery
    {
    }

    /** The catalog's leader ends an inquiry. */
    record Conclude(int id, long round) implements OfRecovery
    {
    }

    /** The survivor has failed to carry out the order with this first epoch. */
    record Stall(int id, int firstEpoch, String cause) implements OfRecovery
    {
    }
}
