// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.synod.LogInfo;
import io.synod.LogSurvivors;
import io.synod.diagnosis.StatusFormat;
import io.synod.messaging.AtomicAppender;
import io.synod.tools.cli.CommandText;
import io.synod.topics.format.TopicLogs;

/** The messages that {@code synod log recover} prints before it acts. */
final class RecoveryMessages
{
    private RecoveryMessages()
    {
    }

    static List<String> describe(final LogSurvivors found, final Optional<LogSurvivors.Replica> survivor)
    {
        final List<String> lines = new ArrayList<>();
        lines.add(found.log().name() + " (id " + found.log().id() + ") has lost its majority");
        for (final LogSurvivors.Replica replica : found.replicas())
        {
            lines.add("  member " + replica.member() + ": " + CommandText.wordOf(replica.state()) +
                (replica.isUsable() ? ", has commands up to " + StatusFormat.number(replica.lastSequence()) : "") +
                (replica.problem().isEmpty() ? "" : " (" + replica.problem() + ")"));
        }
        survivor.ifPresent(replica -> lines.add("  " + lossOf(found, replica)));
        return lines;
    }

    private static String lossOf(final LogSurvivors found, final LogSurvivors.Replica survivor)
    {
        final long last = survivor.lastSequence();
        final long decided =
            found.replicas().stream().mapToLong(LogSurvivors.Replica::certainSequence).reduce(0, Math::max);
        return "It continues from member " + survivor.member() + ". Any commands after " + StatusFormat.number(last) +
            " are lost, even if they were acknowledged" + (decided > last ?
            "; those up to " + StatusFormat.number(decided) + " are known to exist." :
            "; there is no way to tell whether there were any.") + (last > decided ?
            " Commands after " + StatusFormat.number(decided) + " are kept, but may not have been acknowledged." : "");
    }

    /** Explains why a log cannot be recovered. {@code member} is the value of {@code --from}, or null. */
    static String noSurvivor(final LogSurvivors found, final Integer member)
    {
        final String name = found.log().name();
        return name + " cannot be recovered: " + (member != null && found.best().isPresent() ?
            "member " + member + " has no readable replica of it. Leave out --from" :
            "no running member has a readable replica. Start a member that has one, or run 'synod log drop " + name +
            "' and restore it from a backup");
    }

    /** Describes how recovering these logs, which may lose commands, affects clients and other logs. */
    static List<String> consequences(final Collection<LogInfo> logs)
    {
        if (logs.isEmpty())
        {
            return List.of();
        }
        return Stream.concat(
            Stream.of("If a lost member can still return with its disk, wait for it instead: after a recovery, its " +
            "replicas are discarded. Clients get CLUSTER_REPLACED, and must open the logs again."),
            logs.stream().flatMap(RecoveryMessages::warningsOf).distinct().map(warning -> "warning: " + warning))
            .toList();
    }

    private static Stream<String> warningsOf(final LogInfo log)
    {
        final Optional<String> ofTopic = TopicLogs.owning(log).map(names -> log.name().equals(names.groups()) ?
            "the groups of the topic '" + names.topic() + "' may receive records again, because offsets may be lost" :
            "a group of the topic '" + names.topic() + "' that has read lost records stops, and its error names the " +
            "'synod group reset' command to run. Kafka groups move back by themselves. If the topic takes dead " +
            "letters, reset the groups that have sent the lost ones");
        return Stream.concat(ofTopic.stream(), !AtomicAppender.isTarget(log.options()) ? Stream.empty() :
            Stream.of("the atomic appender of " + log.name() + " is not rolled back, and does not deliver the lost " +
            "commands again: their batches remain applied only in part"));
    }
}
