// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

/**
 * Determines whether the store has all commit decisions of an owner (a registered process). It may lack some if it was
 * restored from a backup, or if the owner registered in another store. An owner's name contains the store revision at
 * which it registered. A restored store jumps to a revision that the original does not reach, so that revision reveals
 * in which of the two the owner registered.
 *
 * @param applicationId the application's random id in the store; empty if the store has none.
 * @param restoredAt    the revision that the last restore jumped to, or 0.
 * @param revision      the store's current revision.
 */
record History(String applicationId, long restoredAt, long revision)
{
    /**
     * Whether the owner registered in another application or cluster, or under an application id that this store has
     * lost.
     */
    boolean isForeign(final String owner)
    {
        return !applicationId.equals(Branch.applicationIdOf(owner)) || Branch.revisionOf(owner) > revision;
    }

    /**
     * Whether every decision of the owner was logged in this store. Only then does a missing decision mean a rollback.
     */
    boolean isComplete(final String owner)
    {
        return !isForeign(owner) && Branch.revisionOf(owner) > restoredAt;
    }
}
