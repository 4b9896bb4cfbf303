// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

import io.synod.LogInfo;
import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;

/**
 * Finds out whether members are down, so that one more failure would cost a log its majority. A rolling restart must
 * then wait. All sets are {@link MemberSet}s.
 */
@Internal
public final class Redundancy
{
    private static final String CLUSTER = "the cluster";
    private static final String NAMED_LOGS = "named logs";
    private static final int LISTED = 3;

    private Redundancy()
    {
    }

    /**
     * Whether the running voters are exactly a majority, because others are down. That excludes the logs for which
     * waiting changes nothing: those with one or two voters, and those that have stopped already.
     */
    private static boolean isUsedUp(final long voters, final long running)
    {
        return (voters & ~running) != MemberSet.EMPTY &&
            MemberSet.size(voters & running) == MemberSet.size(voters) / 2 + 1;
    }

    /** The finding for the main log or, if that can lose another member, for the named logs with these voters. */
    public static Optional<Symptom> of(final long voters, final Collection<Long> votersOfLogs, final long running)
    {
        if (isUsedUp(voters, running))
        {
            return Optional.of(symptom(CLUSTER, "", voters & ~running));
        }
        return votersOfLogs.stream().filter(each -> isUsedUp(each, running)).reduce((a, b) -> a | b)
            .map(affected -> symptom(NAMED_LOGS, "", affected & ~running));
    }

    /** The finding for named logs. Empty if the main log has the same finding, which {@link Diagnosis} reports. */
    public static Optional<Symptom> ofLogs(final List<? extends MemberAnswer> answers, final List<LogInfo> logs)
    {
        final ReportedMembers members = new ReportedMembers(List.copyOf(answers));
        final List<LogInfo> affected = logs.stream().filter(log -> isUsedUp(votersOf(log), members.running())).toList();
        if (affected.isEmpty() || isUsedUp(members.voters(), members.running()))
        {
            return Optional.empty();
        }
        final String names = String.join(", ", affected.stream().limit(LISTED).map(LogInfo::name).toList()) +
            (affected.size() > LISTED ? " and " + (affected.size() - LISTED) + " more" : "");
        final long voters = affected.stream().mapToLong(Redundancy::votersOf).reduce(0, (a, b) -> a | b);
        return Optional.of(symptom(NAMED_LOGS, " (" + names + ")", voters & ~members.running()));
    }

    /** A remark on a cluster that has too few voters to survive any failure. */
    public static Optional<String> note(final List<? extends MemberAnswer> answers)
    {
        return new ReportedMembers(List.copyOf(answers)).size() > 2 ? Optional.empty() :
            Optional.of("with fewer than three voters, any failure or restart stops the cluster");
    }

    private static long votersOf(final LogInfo log)
    {
        return log.replicas().stream().mapToLong(MemberSet::of).reduce(0, (a, b) -> a | b);
    }

    private static Symptom symptom(final String what, final String names, final long down)
    {
        final String start = "one more failure would stop " + what;
        final String cause = ", because " + ReportedMembers.named(down, " is", " are") + " down";
        return new Symptom(start + names + cause,
            "the running voters are only just a majority, so do not stop or restart any of them",
            "start or replace " + MemberSet.describe(down) + ". Remove a member that is gone for good with " +
                "'synod member remove " + MemberSet.first(down) + " --members ...'",
            start + cause);
    }
}
