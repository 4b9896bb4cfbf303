// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Journal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.CurrentMembership;
import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;

/**
 * Tracks the decided prefix of this member's log, which ends at {@code decidedThrough}. For each newly decided slot, it
 * checks the sequence and time against the previous slot, and updates the sessions, the subscriptions' positions and
 * the membership.
 */
public final class Learner
{
    private final Journal journal;
    private final SessionTable sessions;
    private final SavedPositions positions;
    private final CurrentMembership membership;
    private final Entry scratch = new Entry();

    /**
     * The last slot of the decided prefix. It decreases only at a restart, which resumes at the last slot that the
     * journal records as decided.
     */
    private long decidedThrough = Slot.NONE;
    private long nextSequence = 1;
    /**
     * The time of the last decided entry. It starts at 0, because times in messages must not be negative even if a
     * clock is set before 1970.
     */
    private long lastTimeNs;
    private long greatestBallot = Ballot.NONE;

    public Learner(
        final Journal journal, final SessionTable sessions, final SavedPositions positions,
        final CurrentMembership membership)
    {
        this.journal = journal;
        this.sessions = sessions;
        this.positions = positions;
        this.membership = membership;
    }

    /** Replaces the state with that of a snapshot, whose slot must be at least {@link #decidedThrough()}. */
    public void load(final LogState state)
    {
        Verify.that(
            state.slot() >= decidedThrough, "a snapshot takes no decision back", state.slot(), decidedThrough);
        sessions.load(state.sessions());
        positions.load(state.positions());
        membership.load(state.membership(), state.slot());
        decidedThrough = state.slot();
        nextSequence = state.nextSequence();
        lastTimeNs = state.timeNs();
        greatestBallot = state.ballot();
    }

    /**
     * Marks the stored values through {@code slot} as decided; {@code slot} must be at least {@link #decidedThrough()}.
     * Stops before a damaged slot, which must be fetched first, and before a truncated one, which needs a snapshot.
     * Returns the total body length of the newly decided slots.
     */
    public long advanceTo(final long slot)
    {
        Verify.that(slot >= decidedThrough, "decidedThrough never falls", slot, decidedThrough);
        long bytes = 0;
        while (decidedThrough < slot)
        {
            final long next = decidedThrough + 1;
            if (!journal.read(next, scratch))
            {
                Verify.that(
                    journal.isFaulty(next) || next < journal.firstSlotKept(),
                    "a decided slot is held here",
                    next,
                    decidedThrough);
                break;
            }
            bytes += learn(next);
        }
        return bytes;
    }

    /**
     * Like {@link #advanceTo}, but also stops before a membership entry. Use it if votes were counted by the current
     * membership, whose quorums do not apply after such an entry.
     */
    public void advanceBeforeMembership(final long slot)
    {
        while (decidedThrough < slot && journal.read(decidedThrough + 1, scratch) &&
            scratch.kind() != EntryKind.MEMBERSHIP)
        {
            learn(decidedThrough + 1);
        }
    }

    /**
     * Returns the last slot that this member may treat as decided, given a leader's {@code decidedThrough}. Only the
     * acceptor's <em>chain</em>, its consecutive slots at the leader's ballot, is known to have the leader's values. If
     * slots before the chain are missing (a <em>hole</em>), no progress is possible, even if the journal has older
     * entries for them. Returns {@link #decidedThrough()} if nothing new is decided.
     */
    public long provedBy(final Acceptor acceptor, final long ballot, final long leaderDecided)
    {
        if (ballot != acceptor.chainBallot() || decidedThrough + 1 < acceptor.chainFrom())
        {
            return decidedThrough;
        }
        return Math.max(decidedThrough, Math.min(leaderDecided, acceptor.acceptedThrough()));
    }

    public long decidedThrough()
    {
        return decidedThrough;
    }

    /** The sequence of the first command after {@link #decidedThrough()}; at least 1. */
    public long nextSequence()
    {
        return nextSequence;
    }

    /** Replicated time at {@link #decidedThrough()}, in nanoseconds since 1970. */
    public long lastTimeNs()
    {
        return lastTimeNs;
    }

    /**
     * The greatest ballot at which the entries up to {@link #decidedThrough()} were accepted here; {@link Ballot#NONE}
     * if there are none.
     */
    public long greatestBallot()
    {
        return greatestBallot;
    }

    private long learn(final long slot)
    {
        Verify.that(
            scratch.firstSequence() == nextSequence, "sequences are dense", scratch.firstSequence(), nextSequence);
        Verify.that(scratch.timeNs() >= lastTimeNs, "replicated time never falls", scratch.timeNs(), lastTimeNs);
        if (scratch.kind() == EntryKind.SUBSCRIPTION)
        {
            positions.onEntry(scratch);
        }
        else if (scratch.kind() == EntryKind.MEMBERSHIP)
        {
            membership.onEntry(scratch);
        }
        else if (scratch.kind() != EntryKind.NO_OP)
        {
            sessions.onEntry(scratch);
        }
        nextSequence = scratch.nextSequence();
        lastTimeNs = scratch.timeNs();
        greatestBallot = Math.max(greatestBallot, scratch.ballot());
        decidedThrough = slot;
        return scratch.length();
    }
}
