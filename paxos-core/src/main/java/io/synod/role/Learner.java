// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.port.Journal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.quorum.Group;
import io.synod.session.LogState;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;

/**
 * What this member knows to be decided and holds: every slot up to {@code decidedThrough}, without a gap. When a slot
 * becomes decided, its sequence and time are checked against the slots before it, and its commands go into the table of
 * sessions.
 */
@Internal
public final class Learner
{
    private final Journal journal;
    private final SessionTable sessions;
    private final SavedPositions positions;
    private final Group group;
    private final Entry scratch = new Entry();

    /** Inclusive; falls only by a restart, which begins at the last slot that the journal's records say is decided. */
    private long decidedThrough = Slot.NONE;
    private long nextSequence = 1;
    /** Starts at 0, so that a clock set before 1970 gives time 0: times in messages are not negative. */
    private long lastTimeNs;
    /** The greatest ballot of the entries up to {@code decidedThrough}. */
    private long greatestBallot = Ballot.NONE;

    /** Starts at the empty log. */
    public Learner(
        final Journal journal, final SessionTable sessions, final SavedPositions positions, final Group group)
    {
        this.journal = journal;
        this.sessions = sessions;
        this.positions = positions;
        this.group = group;
    }

    /** Goes on behind a snapshot whose slot is not below {@link #decidedThrough()}. */
    public void load(final LogState state)
    {
        Verify.that(
            state.slot() >= decidedThrough, "a snapshot takes no decision back", state.slot(), decidedThrough);
        sessions.load(state.sessions());
        positions.load(state.positions());
        group.load(state.membership(), state.slot());
        decidedThrough = state.slot();
        nextSequence = state.nextSequence();
        lastTimeNs = state.timeNs();
        greatestBallot = state.ballot();
    }

    /**
     * Learns that the values held up to a slot are the decided ones. Stops before a damaged slot, which must be filled
     * in first, and before a truncated one, which takes a snapshot. The slot must not be below
     * {@link #decidedThrough()}. Returns the bytes of the bodies of the newly decided slots.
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
     * How far this member may call slots decided when a leader says how far it has decided. Only the chain of the same
     * ballot holds that leader's values. If slots below the chain are missing, nothing behind them counts, even if the
     * journal holds older entries there. Returns {@link #decidedThrough()} if nothing new is decided.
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
            group.onEntry(scratch);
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
