// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import io.synod.annotation.Internal;

/** Compares where the members' logs start. */
@Internal
public final class RetainedCommands
{
    /** Members truncate at different times, so a difference below this part of the longest log is not mentioned. */
    private static final int IGNORED_PART = 10;

    /** The commands from {@code first} to {@code last}, which only one of the members that answer retains. */
    public record SoleCopy(int memberId, long first, long last)
    {
        public String describe()
        {
            return "of the members that answer, only member " + memberId + " retains commands " +
                StatusFormat.number(first) + " to " + StatusFormat.number(last);
        }
    }

    private RetainedCommands()
    {
    }

    /**
     * Names the member that alone retains the oldest commands. This is no finding, because the statuses do not show
     * whether the retention still needs those commands.
     */
    public static Optional<String> note(final List<? extends MemberAnswer> answers)
    {
        return soleCopy(answers).map(copy -> copy.describe() + ". That is normal while members truncate at " +
            "different times. If your retention should keep these commands, replace the other members first: a new " +
            "member copies them");
    }

    /** Returns the oldest commands, if one member alone retains many of them. */
    public static Optional<SoleCopy> soleCopy(final List<? extends MemberAnswer> answers)
    {
        final List<? extends MemberAnswer> logs = answers.stream()
            .filter(answer -> answer.status() != null && answer.status().log != null)
            .sorted(Comparator.comparingLong(answer -> answer.status().log.firstSequence())).toList();
        if (logs.size() < 2)
        {
            return Optional.empty();
        }
        final MemberAnswer longest = logs.get(0);
        final long first = longest.status().log.firstSequence();
        final long last = Math.min(longest.status().decidedSequence, logs.get(1).status().log.firstSequence() - 1);
        final long retained = longest.status().decidedSequence - first + 1;
        return last - first + 1 <= Math.max(0, retained) / IGNORED_PART ? Optional.empty() :
            Optional.of(new SoleCopy(longest.address().memberId(), first, last));
    }
}
