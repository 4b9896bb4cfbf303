// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;

/**
 * Sends messages to peers, which receive them through {@link Inbox}. A method returns false under back pressure:
 * nothing was sent, and the caller retries in a later iteration of its event loop. Object arguments are copied before
 * the call returns. Messages may be lost, delayed, duplicated or reordered.
 */
public interface Outbox
{
    /** Phase 1a: requests a promise, with the headers of the peer's entries from {@code fromSlot} on. */
    boolean sendPrepare(int to, long ballot, long fromSlot);

    /** Phase 1b: a part of a promise. May be sent only once the promise and the entries it reports are durable. */
    boolean sendPromise(int to, long ballot, PromisePart part);

    /**
     * Phase 2a: an entry for a slot. The leader sends each peer a <em>stream</em> of consecutive slots. {@code
     * chainFrom} is the first slot of that stream; all earlier slots are decided. {@code recoveryEnd} is the last slot
     * that the leader recovered from earlier ballots and proposes again.
     */
    boolean sendAccept(int to, long ballot, long chainFrom, long recoveryEnd, long decidedThrough, Entry entry);

    /**
     * Like {@link #sendAccept}, for a recovered slot whose value the peer already has. Only the entry's slot, origin
     * ballot and checksum are sent.
     */
    boolean sendReAccept(int to, long ballot, long chainFrom, long recoveryEnd, long decidedThrough, Entry entry);

    /** Phase 2b: this member has durably accepted the leader's stream up to a slot. */
    boolean sendAccepted(int to, long ballot, long acceptedThrough);

    /**
     * Phase 2b of the leader itself: it has durably accepted its own proposals up to a slot. The peer may count this
     * vote, so from now on the leader's reads must allow for decisions up to that slot.
     */
    boolean sendLeaderVote(int to, long ballot, long acceptedThrough);

    /**
     * Tells a leader which slot this member needs next. It is sent after an accept has arrived out of order, and while
     * recovered slots are staged (stored, but not accepted until the leader's last recovered slot arrives). An {@code
     * expectedSlot} of {@code Slot.NONE} means that this member has nothing from the leader's stream. If {@code
     * isReport} is true, no accept was lost, and the message only shows how far staging has progressed.
     */
    boolean sendGap(int to, long ballot, long expectedSlot, boolean isReport);

    /** Rejects a message whose ballot is below this member's promise. */
    boolean sendNack(int to, long ballot, long promisedBallot);

    boolean sendHeartbeat(int to, Heartbeat heartbeat);

    /**
     * Asks for the entries in {@code [fromSlot, slotLimit)}. They are decided entries that this member lacks, or
     * entries that it must recover as a candidate.
     */
    boolean sendFetch(int to, long fromSlot, long slotLimit);

    /**
     * Sends a fetched entry, with the ballot at which this member accepted it. The entry is decided if its slot is at
     * most {@code decidedThrough}.
     */
    boolean sendFill(int to, long decidedThrough, Entry entry);

    /**
     * Transfers leadership: asks a peer that has accepted the whole log to campaign now. {@code isAutomatic} is false
     * if an operator chose the peer.
     */
    boolean sendHandOver(int to, long ballot, boolean isAutomatic);
}
