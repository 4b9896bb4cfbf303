// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Votes;

/** Receives what {@link HistoryOutbox} sends. As for {@link Inbox}, the transport has verified the sender. */
public interface HistoryInbox
{
    void onHistoryQuery(int from, long nonce, long decidedThrough);

    void onHistoryReport(int from, long nonce, Votes.Bound votes, long slot, long originBallot, int checksum);

    void onDiverged(int from, long slot);

    void onOwnVote(int from, long ballot, long acceptedThrough);
}
