// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

/**
 * Determines the owners (registered processes) for which a store has all decisions. A restore jumps to a revision that
 * the original cluster does not reach, so owners of a restored copy and owners of the original have revisions in
 * disjoint ranges.
 *
 * @param applicationId empty if the store has none.
 * @param restoredAt    the revision that the last restore jumped to, or 0.
 * @param revision      the store's current revision.
 */
record History(String applicationId, long restoredAt, long revision)
{
    /** Whether the owner registered in another application or cluster, or under an id that this store has lost. */
    boolean isForeign(final String owner)
    {
        return !applicationId.equals(Branch.applicationIdOf(owner)) || Branch.revisionOf(owner) > revision;
    }

    /** Whether every decision of the owner was logged in this store. Only then does a missing one mean a rollback. */
    boolean isComplete(final String owner)
    {
        return !isForeign(owner) && Branch.revisionOf(owner) > restoredAt;
    }
}
