// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Collection;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Site;
import io.synod.transport.client.MemberOrder;

/** The replicas of named logs on one node, as its {@link CatalogAgent} sees and changes them. No method blocks. */
public interface Replicas
{
    /**
     * The state of a replica that has a directory.
     *
     * @param isBusy     whether it is being opened or deleted. The other components are then undefined.
     * @param isJoining whether it was opened to join an existing log, and not as a founder of a new one.
     * @param founders the log's initial voters; undefined if the replica is joining.
     * @param membership the newest membership that it would still know after a crash; {@link LogMembership#NONE} until
     *                   it has founded the log or was admitted.
     * @param heard      the members that it hears from, including itself.
     * @param fault      why it has stopped; null while it runs.
     * @param isRemoved  whether it has stopped because the log's membership no longer includes it.
     */
    record Local(
        boolean isBusy,
        boolean isJoining,
        long founders,
        LogMembership membership,
        boolean isLeader,
        long heard,
        String fault,
        boolean isRemoved)
    {
        public static final Local BUSY = new Local(true, false, 0, LogMembership.NONE, false, 0, null, false);

        boolean isAdmitted()
        {
            return membership.epoch() > 0;
        }
    }

    /** Returns the replica of log 0 (the main log), whose membership lists the cluster's nodes. */
    Local nodes();

    /** Returns this node's zone and priority; null to report none. */
    default Site site()
    {
        return null;
    }

    /** Called when the current catalog shows that no recovery has replaced a replica. May be called repeatedly. */
    default void confirm(final int id)
    {
    }

    /** Durably applies the entry's options to a replica. Called repeatedly, and cheap if they are unchanged. */
    default void alter(final CatalogEntry entry)
    {
        // A simulated replica has no options.
    }

    /** Returns the ids of the logs that have a directory here. */
    Collection<Integer> ids();

    /** Returns null if the log has no directory here. */
    Local replica(int id);

    /** Returns why this node cannot run one more replica, of a new log or of an existing one; null if it can. */
    default String refusalOfReplica(final boolean isNewLog)
    {
        return null;
    }

    /** Returns the voters of a log that this node is moving which cannot catch up, because their disks are full. */
    default long stranded(final int id)
    {
        return 0;
    }

    /** Opens a replica that creates its log together with all other founders. An existing directory is kept. */
    void found(CatalogEntry entry, long founders);

    /** Opens a replica that asks all nodes for admission. An existing directory is kept. */
    void join(CatalogEntry entry);

    /** Closes a replica and deletes its directory. */
    void delete(int id);

    /**
     * Proposes a change if the replica leads and its membership still has the given epoch. Leadership is transferred
     * only to a voter that has caught up. There is no result: the caller repeats the change until it sees its effect.
     *
     * @param order null to propose the same members again, which ends the epoch.
     */
    void change(int id, int epoch, MemberOrder order);
}
