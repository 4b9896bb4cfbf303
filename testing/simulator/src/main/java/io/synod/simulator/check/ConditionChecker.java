// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.synod.Appender;
import io.synod.support.AppendPart;

/**
 * Checks conditional appends against the decided log, by searching it.
 * <ul>
 * <li>U1: a command is in the log only with its subject, with its whole group, and if its condition holds.
 * <li>U2: a rejection is true, and the rejected command is never in the log.
 * </ul>
 */
public final class ConditionChecker
{
    /**
     * A command that a client has offered. {@code index} is its position in a group of {@code size}, whose commands
     * have consecutive numbers.
     */
    public record Offer(long command, String subject, long unlessAfter, boolean isAnySubject, int index, int size)
    {
    }

    private final Map<Long, Offer> offers = new HashMap<>();
    private final Set<Long> rejected = new HashSet<>();
    private final List<String> subjects = new ArrayList<>();
    /** The number of the command that must come next; 0 unless the log ends within a group. */
    private long due;

    public void onOffered(final Offer offer)
    {
        offers.put(offer.command, offer);
    }

    void onDecided(final long command, final String subject, final boolean endsEntry)
    {
        // A user's program does not report its offers.
        final Offer offer = offers.getOrDefault(
            command, new Offer(command, offers.isEmpty() ? subject : "", AppendPart.UNCONDITIONAL, false, 0, 1));
        Violation.check(offer.subject.equals(subject), "U1", "command {} has another subject in the log", command);
        Violation.check(due == (offer.index == 0 ? 0 : command), "U1", "command {} splits a group", command);
        final long winner = winnerOf(offer, subjects.size() - offer.index);
        Violation.check(winner == 0, "U1", "command {} is in the log, but sequence {} violates its condition",
            command, winner);
        Violation.check(!rejected.contains(command), "U2", "command {} was rejected, but is in the log", command);
        due = offer.index + 1 < offer.size ? command + 1 : 0;
        Violation.check(due == 0 || !endsEntry, "U1", "the entry ends within the group of command {}", command);
        subjects.add(subject);
    }

    /** The last command up to a sequence that violates a condition; 0 if there is none. */
    private long winnerOf(final Offer offer, final long through)
    {
        final long after = offer.unlessAfter == AppendPart.UNCONDITIONAL ? through : offer.unlessAfter;
        Violation.check(after <= through, "U1", "the condition of command {} is beyond the log", offer.command);
        for (long sequence = through; sequence > after; sequence--)
        {
            if (offer.isAnySubject || subjectAt(sequence).equals(offer.subject))
            {
                return sequence;
            }
        }
        return 0;
    }

    /** Checks the rejection of a group, which was offered when {@code endAtOffer} commands were decided. */
    public void onRejected(final List<Offer> group, final long code, final long winner, final long endAtOffer)
    {
        final Predicate<Offer> isReason = offer -> offer.unlessAfter != AppendPart.UNCONDITIONAL && switch ((int)code)
        {
            case (int)Appender.CONFLICT -> winner <= subjects.size() && winner > offer.unlessAfter &&
                winnerOf(offer, winner) == winner;
            case (int)Appender.CONDITION_TOO_OLD -> !offer.isAnySubject && offer.unlessAfter < subjects.size();
            case (int)Appender.CONDITION_BEYOND_END -> offer.unlessAfter > endAtOffer;
            default -> false;
        };
        Violation.check(group.stream().anyMatch(isReason), "U2",
            "command {} was wrongly rejected, with the code {} and the winner {}", group.get(0).command, code, winner);
        group.forEach(offer -> rejected.add(offer.command));
    }

    /** Empty if the command has no subject. */
    public String subjectAt(final long sequence)
    {
        return subjects.get((int)sequence - 1);
    }

    /** Forgets the log, which is then replayed. */
    void clear()
    {
        subjects.clear();
        due = 0;
    }
}
