// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;

/**
 * Sends messages to peers. A call returns false if there is no room now: nothing was sent, and the caller tries again
 * in a later step. Entries, parts and heartbeats are copied before the call returns. Messages may get lost, or arrive
 * late, twice or out of order. {@link Inbox} takes them at the receiver.
 */
public interface Outbox
{
    /**
     * Phase 1a: asks for a promise, and for the headers of what was accepted from the first slot that the candidate
     * still lacks from this peer.
     */
    boolean sendPrepare(int to, long ballot, long fromSlot);

    /** Phase 1b: a part of a promise. May leave only when the promise and the entries in it are durable. */
    boolean sendPromise(int to, long ballot, PromisePart part);

    /**
     * Phase 2a: an entry for a slot. {@code chainFrom} is the first slot of the stream to this peer, {@code fence} the
     * last recovered slot of this ballot.
     */
    boolean sendAccept(int to, long ballot, long chainFrom, long fence, long decidedThrough, Entry entry);

    /**
     * As {@link #sendAccept}, for a recovered slot and a peer that holds the same value already. Only the entry's slot,
     * origin and checksum are sent.
     */
    boolean sendReAccept(int to, long ballot, long chainFrom, long fence, long decidedThrough, Entry entry);

    /** Phase 2b: the chain of a ballot is accepted and durable up to a slot. */
    boolean sendAccepted(int to, long ballot, long acceptedThrough);

    /**
     * Tells a leader which slot this member needs next: after an accept that does not continue the stream, or while
     * recovered slots are staged. {@code Slot.NONE} says that this member has nothing of the stream. A report
     * responds only to entries that are staged, so it is no sign of a loss.
     */
    boolean sendGap(int to, long ballot, long expectedSlot, boolean isReport);

    /** Refuses a message whose ballot is below the promise. */
    boolean sendNack(int to, long ballot, long promisedBallot);

    /** Which members this one hears, and how far its log reaches. */
    boolean sendHeartbeat(int to, Heartbeat heartbeat);

    /**
     * Asks for the entries in {@code [fromSlot, slotLimit)}: decided ones that are missing, or the bodies of recovered
     * ones.
     */
    boolean sendFetch(int to, long fromSlot, long slotLimit);

    /**
     * Sends an entry that a peer has asked for, with the ballot at which this member accepted it. The entry is decided
     * if its slot is not above this member's {@code decidedThrough}.
     */
    boolean sendFill(int to, long decidedThrough, Entry entry);

    /**
     * Asks a peer that has accepted the whole log to campaign now, because the leader hands over to it. The handover
     * is automatic unless an operator chose that peer.
     */
    boolean sendHandOver(int to, long ballot, boolean isAutomatic);
}
