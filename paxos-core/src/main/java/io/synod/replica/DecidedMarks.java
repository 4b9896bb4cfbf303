// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.quorum.CurrentMembership;
import io.synod.role.Acceptor;
import io.synod.role.JournalSpace;
import io.synod.role.Learner;

/**
 * Writes <em>decided marks</em>, which record {@code decidedThrough} in the journal. It also writes a checkpoint of the
 * acceptor to each journal segment, so that older segments can be deleted. Until a restarted member reaches a majority,
 * it knows only the slots up to its last mark to be decided. So a mark is written at least once a second while the log
 * advances, every {@code intervalSlots} slots, and after each membership change.
 * <p>
 * After a crash, the next ballot accepts the unmarked slots again, and until then no file with one of them can be
 * truncated. So marks are more frequent while space is lacking, because those records might not fit. They are also more
 * frequent after a restart, or a series of crashes would fill the disk with the records of the same slots.
 */
final class DecidedMarks
{
    private static final long INTERVAL_NS = 1_000_000_000L;
    private static final int SHORT_INTERVAL_SLOTS = 8;

    private final Step step;
    private final Journal journal;
    private final Acceptor acceptor;
    private final Learner learner;
    private final CurrentMembership membership;
    private final int intervalSlots;
    /** The end of the chain that startup has found in the journal. */
    private final long foundThrough;
    private final AcceptorState state = new AcceptorState();
    private long markedThrough;
    private long markPosition;
    /** The end position of the first mark that covers the current membership's entry. */
    private long membershipPosition;
    /** The last time at which there was nothing to mark. */
    private long idleNs;

    DecidedMarks(
        final Step step,
        final Journal journal,
        final Acceptor acceptor,
        final Learner learner,
        final CurrentMembership membership,
        final int intervalSlots)
    {
        this.step = step;
        this.journal = journal;
        this.acceptor = acceptor;
        this.learner = learner;
        this.membership = membership;
        this.intervalSlots = intervalSlots;
        foundThrough = acceptor.acceptedThrough();
        markedThrough = learner.decidedThrough();
    }

    /** Called when the journal record that ends at {@code position} marks the log decided through {@code slot}. */
    void onDecided(final long slot, final long position)
    {
        if (markedThrough < membership.fromSlot() && slot >= membership.fromSlot())
        {
            membershipPosition = position;
        }
        markedThrough = Math.max(markedThrough, slot);
        markPosition = Math.max(markPosition, position);
    }

    long markedThrough()
    {
        return markedThrough;
    }

    long markPosition()
    {
        return markPosition;
    }

    /** Whether this member would still know after a restart that the current membership is decided. */
    boolean isMembershipDurable(final long durablePosition)
    {
        return !isMembershipUnmarked() && durablePosition >= membershipPosition;
    }

    int work(final JournalSpace space)
    {
        final long unmarked = learner.decidedThrough() - markedThrough;
        if (unmarked == 0)
        {
            idleNs = step.nowNs();
        }
        final boolean isDue = unmarked >= slotsToMark(space) || isMembershipUnmarked() ||
            step.nowNs() - idleNs >= INTERVAL_NS;
        final boolean isWanted = isDue || journal.isStateDue() && acceptor.describe(state);
        return isWanted && !journal.isNearlyFull() || isMembershipUnmarked() ? mark() : 0;
    }

    /** A short interval is at least the number of undecided slots, so that a whole window costs only a few marks. */
    private long slotsToMark(final JournalSpace space)
    {
        if (space.isLacking() || markedThrough < foundThrough)
        {
            final long undecided = acceptor.acceptedThrough() - learner.decidedThrough();
            return Math.min(intervalSlots, Math.max(SHORT_INTERVAL_SLOTS, undecided));
        }
        return intervalSlots;
    }

    private boolean isMembershipUnmarked()
    {
        return markedThrough < membership.fromSlot() && learner.decidedThrough() >= membership.fromSlot();
    }

    /** Writes a mark now. Returns 0 if the journal is full. */
    int mark()
    {
        final long decidedThrough = learner.decidedThrough();
        final long position = acceptor.describe(state) ?
            journal.appendState(state.decided(decidedThrough, learner.lastTimeNs())) :
            journal.appendDecidedMark(decidedThrough);
        if (position == Journal.FULL)
        {
            return 0;
        }
        onDecided(decidedThrough, position);
        idleNs = step.nowNs();
        return 1;
    }
}
