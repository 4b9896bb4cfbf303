// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/** Changes the options of a topic. */
@Command(
    name = "alter",
    description = {
        "Changes the retention or the replicas of a topic, and prints what has changed.",
        "Options that are not given stay as they are. Sizes apply to each partition. The members apply the change in " +
            "the background. If the command is interrupted, run it again."
    })
final class TopicAlterCommand extends TopicsTool
{
    @Parameters(paramLabel = "TOPIC", description = TOPIC)
    private String name;

    @Mixin
    private final LogSettings settings = new LogSettings();

    @Override
    int run(final Topics topics) throws InterruptedException
    {
        if (settings.isEmpty())
        {
            throw mistake("give an option to change, such as --retention-age or --replicas");
        }
        // Rejects invalid values before anything changes.
        settings.applyTo(LogOptions.defaults());

        final TopicParts before = parts();
        await(topics.alter(name, settings::applyTo));
        report(before);
        return Exit.OK;
    }

    private TopicParts parts() throws InterruptedException
    {
        final TopicLogs names = new TopicLogs(name);
        return new TopicParts(names, await(logs().list(names.prefix())));
    }

    /** Compares every log, so that the rest of an interrupted change is shown too. */
    private void report(final TopicParts before) throws InterruptedException
    {
        final Map<String, LogOptions> old =
            before.all().stream().collect(Collectors.toMap(LogInfo::name, LogInfo::options));
        final List<String> changes = parts().all().stream().filter(log -> old.containsKey(log.name()))
            .flatMap(log -> LogSettings.changes(old.get(log.name()), log.options()).stream()).distinct().toList();
        out().println("topic " + name + ": " + (changes.isEmpty() ? "no change" : String.join(", ", changes)));
    }
}
