// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;

/**
 * Receives messages from peers. Each method mirrors one of {@link Outbox}: {@code onAccept} gets the arguments of
 * {@link Outbox#sendAccept}, and so on. {@code from} is the sender; the transport has verified that the message comes
 * from that member's current incarnation (data directory). Object arguments are valid only during the call.
 */
public interface Inbox
{
    void onPrepare(int from, long ballot, long fromSlot);

    void onPromise(int from, long ballot, PromisePart part);

    void onAccept(int from, long ballot, long chainFrom, long recoveryEnd, long decidedThrough, Entry entry);

    void onReAccept(int from, long ballot, long chainFrom, long recoveryEnd, long decidedThrough, Entry entry);

    void onAccepted(int from, long ballot, long acceptedThrough);

    void onLeaderVote(int from, long ballot, long acceptedThrough);

    void onGap(int from, long ballot, long expectedSlot, boolean isReport);

    void onNack(int from, long ballot, long promisedBallot);

    void onHeartbeat(int from, Heartbeat heartbeat);

    void onFetch(int from, long fromSlot, long slotLimit);

    void onFill(int from, long decidedThrough, Entry entry);

    void onHandOver(int from, long ballot, boolean isAutomatic);
}
