// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Votes;

/** Sends the messages with which members compare their histories. The rules of {@link Outbox} apply. */
public interface HistoryOutbox
{
    /** Asks a peer what it knows of this member's votes, and for its value of a decided slot. */
    boolean sendHistoryQuery(int to, long nonce, long decidedThrough);

    /**
     * Responds with the receiver's votes, and with the value of the last slot that both have decided. The origin ballot
     * is {@code Ballot.NONE} if this member cannot read that slot.
     */
    boolean sendHistoryReport(int to, long nonce, Votes.Bound votes, long slot, long originBallot, int checksum);

    /** Tells a peer that this member has decided another value for a slot, so that the peer can report that too. */
    boolean sendDiverged(int to, long slot);

    /** Tells a peer how far this member has durably accepted its own proposals, which no other message shows. */
    boolean sendOwnVote(int to, long ballot, long acceptedThrough);
}
