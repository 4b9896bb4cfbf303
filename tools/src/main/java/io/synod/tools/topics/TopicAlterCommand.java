// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.tools.cli.Exit;
import io.synod.tools.logs.LogSettings;
import io.synod.topics.Topics;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/** Changes the options of a topic. */
@Command(
    name = "alter",
    description = {
        "Changes the retention, replicas or compaction of a topic, or adds partitions, and prints what has changed.",
        "Options that are not given stay as they are. Sizes apply to each partition. The members apply the change in " +
            "the background. If the command is interrupted, run it again."
    })
final class TopicAlterCommand extends TopicCommand.OneTopic
{
    @Option(names = "--partitions", paramLabel = "N", description = "Adds partitions up to this total, at most " +
        "1024. Most keys then go to another partition, so their new records may be consumed before their old ones.")
    private Integer partitions;

    @Mixin
    private final LogSettings settings = new LogSettings();

    @Mixin
    private final BatchesOption batches = new BatchesOption();

    @Mixin
    private final CompactionOptions compaction = new CompactionOptions();

    @Override
    int run(final Topics topics) throws InterruptedException
    {
        if (settings.isEmpty() && batches.isEmpty() && compaction.isEmpty() && partitions == null)
        {
            throw mistake("give an option to change, such as --retention-age, --replicas or --partitions");
        }
        if (partitions != null && (partitions < 1 || partitions > Topics.MAX_PARTITIONS))
        {
            throw mistake("--partitions " + partitions + " must be from 1 to " + Topics.MAX_PARTITIONS);
        }
        // A trial run on the default options rejects invalid values before anything changes.
        settings.applyTo(compaction.applyTo(Compaction.on(LogOptions.defaults())));

        final TopicParts before = parts();
        if (partitions != null && partitions < before.partitions())
        {
            return printError("the topic '" + name + "' has " + before.partitions() + " partitions, and cannot have " +
                "fewer, so nothing was changed");
        }
        // Change the options first: that needs only the catalog of logs to be available, while adding partitions also
        // needs the topic's own logs.
        if (!settings.isEmpty() || !batches.isEmpty() || !compaction.isEmpty())
        {
            await(topics.alter(name, options -> batches.applyTo(settings.applyTo(compaction.applyTo(options)))));
            report(before);
        }
        if (partitions != null)
        {
            reportGrowth(before.partitions(), await(topics.increasePartitions(name, partitions)).partitions());
        }
        return Exit.OK;
    }

    private TopicParts parts() throws InterruptedException
    {
        final TopicLogs names = new TopicLogs(name);
        return new TopicParts(names, await(logs().list(names.prefix())));
    }

    /** Prints the changed options. It compares all logs: an interrupted {@code alter} may have changed only some. */
    private void report(final TopicParts before) throws InterruptedException
    {
        final Map<String, LogOptions> old =
            before.all().stream().collect(Collectors.toMap(LogInfo::name, LogInfo::options));
        final List<String> changes = parts().all().stream().filter(log -> old.containsKey(log.name()))
            .flatMap(log -> LogSettings.changes(old.get(log.name()), log.options()).stream()).distinct().toList();
        out().println("topic " + name + ": " + (changes.isEmpty() ? "no change" : String.join(", ", changes)));
    }

    private void reportGrowth(final int before, final int after)
    {
        if (after == before)
        {
            out().println("topic " + name + ": already has " + after + " partitions");
            return;
        }
        out().println("topic " + name + ": partitions " + before + " -> " + after);
        out().println("Open producers and consumers use them within 5 seconds. " +
            "Most keys now go to another partition, so their new records may be consumed before their old ones.");
    }
}
