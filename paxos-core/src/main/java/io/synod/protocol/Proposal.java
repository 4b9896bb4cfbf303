// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * The results of {@code Replica.offer}, {@code openSession} and the other proposals. A positive result is a position in
 * the log: a sequence or a slot. A negative result is one of these codes, and means that nothing was appended.
 */
@Internal
public final class Proposal
{
    /** This member is not the leader. Ask the leader. */
    public static final long NOT_LEADER = -1;

    /** Too many slots or bytes are undecided, or the disk or the next journal segment is lagging. Retry shortly. */
    public static final long WINDOW_FULL = -2;

    /**
     * The journal has been full for at least 400 ms, and no other member can take over. Retry when there is free space.
     * Reads still work.
     */
    public static final long JOURNAL_FULL = -3;

    /** The command is longer than {@code maxCommandLength}. */
    public static final long TOO_LONG = -4;

    /** The session is not open: it was never opened, or it was closed or has expired. */
    public static final long SESSION_UNKNOWN = -5;

    /** The request id is too high: an earlier request of the session has not arrived. */
    public static final long REQUEST_GAP = -6;

    /** The request is in the log, but its sequence is forgotten, because its session has too many later requests. */
    public static final long REQUEST_FORGOTTEN = -7;

    /** Leadership is being transferred. Ask the next leader. */
    public static final long HANDING_OVER = -8;

    /** The number of open sessions has reached {@code maxSessions}. */
    public static final long SESSION_LIMIT = -9;

    /** Leadership can be transferred only to another voter. */
    public static final long NOT_A_VOTER = -10;

    /** The table of named subscriptions is full. Remove an unused one. */
    public static final long SUBSCRIPTION_LIMIT = -11;

    /** The proposed membership is not the direct successor of the current one, because another change came first. */
    public static final long MEMBERSHIP_OLD = -13;

    /** The leader would no longer be a voter. Transfer leadership first. */
    public static final long LEADER_LEAVES = -14;

    /** The old and new quorums might not intersect. Change fewer voters at a time. */
    public static final long QUORUMS_APART = -15;

    /** A new voter is not yet a learner, is unreachable, or is lagging. Wait until it has caught up. */
    public static final long NOT_CAUGHT_UP = -16;

    /** The leader cannot reach a quorum of the new voters, so nothing could be decided after the change. */
    public static final long NO_QUORUM = -17;

    /** No node is asking to join with this id. Start one with {@code --join} and an empty directory. */
    public static final long NO_APPLICANT = -18;

    /** The change would have no effect: the member is already in the requested state, or does not exist. */
    public static final long NO_CHANGE = -19;

    /** Another member already has the joining node's address. Remove that member first. */
    public static final long ADDRESS_TAKEN = -20;

    /** A remaining voter has not learned of the last membership change. Restart, remove or replace that voter first. */
    public static final long LEFT_BEHIND = -21;

    /** The named subscription or the producer belongs to another client. */
    public static final long NOT_OWNER = -22;

    /** The producer's name is held at a higher epoch, or at the same epoch by another instance. */
    public static final long STALE_EPOCH = -23;

    /** A producer cannot resume, because its name has expired. */
    public static final long PRODUCER_UNKNOWN = -24;

    /** The table of producers is full. */
    public static final long PRODUCER_LIMIT = -25;

    /** The position of the named subscription was saved by a reader with another filter. */
    public static final long OTHER_FILTER = -26;

    /** The named subscription has another reader than the request expects. */
    public static final long OTHER_READER = -27;

    private Proposal()
    {
    }
}
