// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

/**
 * Determines whether the store has all commit decisions of an owner (a registered process). The store may lack some if
 * it was restored from a backup, or if the owner registered in another store. A restore raises the store's revision
 * above any that the original store can reach. An owner's name contains the revision at which the owner registered,
 * which therefore shows whether that was before the restore.
 *
 * @param applicationId the application's random id in the store; empty if the store has none.
 * @param restoredAt    the revision that the last restore jumped to, or 0.
 * @param revision      the store's current revision.
 */
record History(String applicationId, long restoredAt, long revision)
{
    /** Whether the owner belongs to another application or cluster, or to an application id that the store lost. */
    boolean isForeign(final String owner)
    {
        return !applicationId.equals(Branch.applicationIdOf(owner)) || Branch.revisionOf(owner) > revision;
    }

    /** Whether this store has every decision of the owner. Only then does a missing decision mean a rollback. */
    boolean isComplete(final String owner)
    {
        return !isForeign(owner) && Branch.revisionOf(owner) > restoredAt;
    }
}
