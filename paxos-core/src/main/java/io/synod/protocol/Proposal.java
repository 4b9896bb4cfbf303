// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

/**
 * The results of {@code Replica.offer}, {@code openSession} and the other proposals. A positive number is the place in
 * the log: a sequence or a slot. A negative one is one of these codes, and nothing was appended.
 */
public final class Proposal
{
    /** This member does not lead: ask the leader. */
    public static final long NOT_LEADER = -1;

    /**
     * No more slots or bytes may be undecided now, or the disk or the journal's next file is behind: try again soon.
     */
    public static final long WINDOW_FULL = -2;

    /**
     * The journal has had no room for a while, and no other member can lead instead: try again when there is space.
     * Reading still works.
     */
    public static final long JOURNAL_FULL = -3;

    /** The command is longer than {@code maxCommandLength}. */
    public static final long TOO_LONG = -4;

    /** The session is not open: it was never opened, or it was closed or has expired. */
    public static final long SESSION_UNKNOWN = -5;

    /** The request id is too high: an earlier request of the session has not come yet. */
    public static final long REQUEST_GAP = -6;

    /** The request is in the log, but its sequence is not kept: the session has made too many requests after it. */
    public static final long REQUEST_FORGOTTEN = -7;

    /** Leadership is being handed over: ask the next leader. */
    public static final long HANDING_OVER = -8;

    /** As many sessions are open as {@code maxSessions} allows. */
    public static final long SESSION_LIMIT = -9;

    /** Leadership can only be handed to another voter. */
    public static final long NOT_A_VOTER = -10;

    /** There are as many named subscriptions as fit the table: remove one that nobody uses. */
    public static final long SUBSCRIPTION_LIMIT = -11;

    /** A member does not know such entries yet: upgrade it first. */
    public static final long OLDER_MEMBER = -12;

    /** The membership is not the one that follows that in force: another change came first. */
    public static final long MEMBERSHIP_OLD = -13;

    /** The leader would not vote any more: let it hand leadership over first. */
    public static final long LEADER_LEAVES = -14;

    /** Quorums of the present and of the new membership could miss each other: replace fewer voters at once. */
    public static final long QUORUMS_APART = -15;

    /** A new voter is not a learner yet, is not heard, or lacks decided slots: wait until it has caught up. */
    public static final long NOT_CAUGHT_UP = -16;

    /** The leader does not reach a quorum of the new voters, which would have to decide all that follows. */
    public static final long NO_QUORUM = -17;

    /** Nobody asks to be admitted as this member: start it with {@code --join} and an empty directory. */
    public static final long NO_APPLICANT = -18;

    /** The change has nothing to change: the member is what it is to become already, or does not exist. */
    public static final long NO_CHANGE = -19;

    /** Another member has the address of the one that asks to be admitted: remove that one first. */
    public static final long ADDRESS_TAKEN = -20;

    /** A voter that stays has not heard of the last change: bring it back, or remove or replace that one first. */
    public static final long LEFT_BEHIND = -21;

    /** The named subscription belongs to another client. */
    public static final long NOT_OWNER = -22;

    private Proposal()
    {
    }
}
