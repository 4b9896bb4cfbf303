// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.protocol.CommandList;
import io.synod.protocol.Entry;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.protocol.TaggedCommand;
import io.synod.role.RecentSubjects;

/**
 * Decides the conditions of {@link TaggedCommand}s against the leader's whole chain, decided or not.
 * <p>
 * A leadership has no table of subjects until a condition needs one. The table then starts at the end of the log, and
 * is extended backward in short steps, as far as conditions ask for and its limits allow.
 */
final class Conditions
{
    /** The bytes of {@code limits.windowBytes} for each subject in a generation of the table. */
    private static final int BYTES_PER_SUBJECT = 128;
    /** A process may lead thousands of named logs. */
    private static final int MAX_SUBJECTS_IF_SMALL = 1 << 14;
    /** A leadership reads at most this many windows of its journal. */
    private static final int SCANNED_WINDOWS = 4;
    private static final int STEP_BYTES = 64 << 10;
    private static final int ENTRY_COST = 128;

    private final Leader leader;
    private final CommandTimes times;
    private final Entry entry = new Entry();
    /** Null until it is needed. */
    private RecentSubjects subjects;
    private long ballot;
    private long nextSlot;
    private long bytesLeft;
    /** The table is extended until it knows the commands after this one. */
    private long wantedAfter;

    Conditions(final Leader leader)
    {
        this.leader = leader;
        times = new CommandTimes(leader);
    }

    /**
     * Returns 0 if all conditions in a {@link CommandList} hold, or else a {@link Rejection}. Returns
     * {@link Proposal#WINDOW_FULL} while the table is being extended for them. {@code last} is the sequence before the
     * list.
     */
    long judge(final DirectBuffer list, final int offset, final int length, final long last)
    {
        long winner = 0;
        long oldest = Long.MAX_VALUE;
        int end = offset;
        while (end < offset + length)
        {
            end += CommandList.HEAD_LENGTH + CommandList.lengthAt(list, end);
            final int condition = TaggedCommand.condition(list, end);
            final long after = condition == TaggedCommand.ALWAYS ? last : TaggedCommand.sequence(list, end);
            if (after > last)
            {
                return Rejection.of(Rejection.BEYOND_END, last);
            }
            if (TaggedCommand.hasTime(list, end) && times.differs(after, TaggedCommand.timeNs(list, end)))
            {
                return Rejection.of(Rejection.BEYOND_END, last);
            }
            if (after < last)
            {
                final long latest = condition == TaggedCommand.UNLESS_ANY_AFTER ? last : lastOfSubject(list, end);
                winner = latest > after ? Math.max(winner, latest) : winner;
                oldest = latest > after ? oldest : Math.min(oldest, after);
            }
        }
        // A command that the table does not know yet is older than any that it knows.
        if (oldest != Long.MAX_VALUE && winner <= subjects.knownAfter() && oldest < subjects.knownAfter())
        {
            wantedAfter = Math.min(wantedAfter, oldest);
            return bytesLeft > 0 ? Proposal.WINDOW_FULL : Rejection.of(Rejection.TOO_OLD, subjects.knownAfter());
        }
        return winner == 0 ? 0 : Rejection.of(Rejection.CONFLICT, winner);
    }

    /** Whether {@link #judge} can decide a command without creating the table, which closes the open batch. */
    boolean isReadyFor(final DirectBuffer list, final int end)
    {
        return hasTable() || TaggedCommand.condition(list, end) != TaggedCommand.UNLESS_SUBJECT_AFTER;
    }

    private long lastOfSubject(final DirectBuffer list, final int end)
    {
        if (!hasTable())
        {
            leader.closeBatch();
            final long windowBytes = leader.config.limits().windowBytes();
            final long limit = leader.journal.isSmall() ? MAX_SUBJECTS_IF_SMALL : Integer.MAX_VALUE / BYTES_PER_SUBJECT;
            ballot = leader.ballot();
            subjects = new RecentSubjects((int)Math.min(limit, Math.max(1, windowBytes / BYTES_PER_SUBJECT)),
                leader.step.timeNs() + ballot, leader.proposer.lastSequence());
            nextSlot = leader.pipeline.proposedThrough();
            bytesLeft = SCANNED_WINDOWS * Math.min(windowBytes, Integer.MAX_VALUE);
            wantedAfter = Long.MAX_VALUE;
        }
        return subjects.lastOf(list, end - TaggedCommand.tagLength(list, end), TaggedCommand.subjectLength(list, end));
    }

    /** A table of an earlier ballot lacks what other leaders have appended since. */
    private boolean hasTable()
    {
        return subjects != null && ballot == leader.ballot();
    }

    /** Records the commands of a list, which were just added to the chain. */
    void onAppended(final DirectBuffer list, final int offset, final int length, final long firstSequence)
    {
        int end = offset;
        for (long sequence = firstSequence; hasTable() && end < offset + length; sequence++)
        {
            end += CommandList.HEAD_LENGTH + CommandList.lengthAt(list, end);
            final int subjectLength = TaggedCommand.subjectLength(list, end);
            if (subjectLength > 0)
            {
                subjects.add(list, end - TaggedCommand.tagLength(list, end), subjectLength, sequence);
            }
        }
    }

    /** Extends the table by one step, or frees it if this member no longer leads. No batch may be open. */
    int work(final boolean isLeader)
    {
        if (!isLeader || !hasTable())
        {
            subjects = null;
            return 0;
        }
        int bytes = 0;
        while (bytes < STEP_BYTES && bytesLeft > 0 && wantedAfter < subjects.knownAfter())
        {
            final boolean isAdded = nextSlot >= leader.journal.firstSlotKept() &&
                leader.journal.read(nextSlot, entry) && subjects.addEarlier(entry);
            nextSlot--;
            bytes += ENTRY_COST + entry.length();
            bytesLeft = isAdded ? bytesLeft - ENTRY_COST - entry.length() : 0;
        }
        return bytes > 0 ? 1 : 0;
    }
}
