// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

/** Receives leader changes, as seen by one member. See {@link SynodNode#onLeaderChange}. */
@FunctionalInterface
public interface LeaderListener
{
    /**
     * Called when the leader changes, when the same member is re-elected at a new ballot, and when no leader is known.
     * <p>
     * The notification arrives a few milliseconds after the change, so another leader may already have taken over. Use
     * the ballot as a fencing token: send it with every external action of the leader, and have the receiver reject
     * ballots lower than the highest it has seen.
     * <p>
     * A new leader's state machine may not have applied the whole log yet. Before you act on its state, wait for a
     * query with {@code Consistency.LINEARIZABLE}.
     *
     * @param memberId the leader; -1 if none is known or the node has stopped.
     * @param ballot   the leader's ballot, which is higher than any earlier leader's; 0 if no leader is known.
     */
    void onLeaderChange(int memberId, long ballot);
}
