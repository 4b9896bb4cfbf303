// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonGenerator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.CommandGroup;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;
import io.synod.tools.cli.SinceOption;
import io.synod.topics.ConsumerGroup;
import io.synod.topics.GroupStatus;
import io.synod.topics.PartitionStatus;
import io.synod.topics.TopicGap;
import io.synod.topics.TopicInfo;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

/** Manages consumer groups. */
@Command(
    name = "group",
    description = "Lists, shows, resets and deletes the consumer groups of topics.",
    subcommands = {
        ConsumerGroupCommand.ListAll.class, ConsumerGroupCommand.Show.class, ConsumerGroupCommand.Reset.class,
        ConsumerGroupCommand.Delete.class
    },
    footer = {
        "",
        "Example:",
        "  synod group show orders billing --members $M",
        "  synod group reset orders billing --to-time 2h --members $M"
    })
public final class ConsumerGroupCommand extends CommandGroup
{
    /** The base of the commands that show a group's lag, which may be unknown for some partitions. */
    abstract static class LagTool extends TopicsTool
    {
        static String text(final long value)
        {
            return value == PartitionStatus.UNKNOWN ? "unknown" : Long.toString(value);
        }

        static void write(final String field, final long value, final JsonGenerator json) throws IOException
        {
            JsonLines.writeNumber(json, field, value, value == PartitionStatus.UNKNOWN);
        }

        final int explainUnknown(final Topics topics, final List<GroupStatus> groups) throws InterruptedException
        {
            if (groups.stream().noneMatch(group -> group.lag() == PartitionStatus.UNKNOWN))
            {
                return Exit.OK;
            }
            final List<TopicGap> gaps = await(topics.gaps());
            final Map<String, Integer> causes = new LinkedHashMap<>();
            for (final GroupStatus group : groups)
            {
                for (final PartitionStatus each : group.partitions())
                {
                    final String log = new TopicLogs(group.topic()).partition(each.partition());
                    if (each.offset() == PartitionStatus.UNKNOWN)
                    {
                        causes.put("the offset of the group '" + group.group() + "' does not fit " + log + ": stop " +
                            "its consumers and run 'synod group reset " + group.topic() + " " + group.group() +
                            " --to-unread'", Exit.FINDING);
                    }
                    else if (each.lastSequence() == PartitionStatus.UNKNOWN)
                    {
                        gaps.stream().filter(gap -> gap.missingLogs().contains(log)).findFirst().ifPresentOrElse(
                            gap -> causes.put(gap.toString(), Exit.FINDING),
                            () -> causes.put(log + " has no leader: run 'synod doctor'", Exit.UNREACHABLE));
                    }
                }
            }
            causes.forEach(this::printError);
            return Collections.max(causes.values());
        }
    }

    @Command(name = "list", description = "Lists consumer groups, with their consumers, their lag in records, and " +
        "the number of partitions in which they have stopped at a record.")
    static final class ListAll extends LagTool
    {
        @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Default: all topics.")
        private String name;

        @Option(names = "--json", description = "Prints a JSON object for each group.")
        private boolean isJsonWanted;

        private final Map<String, GroupErrors> errors = new ConcurrentHashMap<>();

        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final List<String> names = name != null ? List.of(name) : Stream.concat(
                await(topics.list()).stream().map(TopicInfo::name), await(topics.gaps()).stream().map(TopicGap::topic))
                .distinct().sorted().toList();
            final List<CompletableFuture<List<GroupStatus>>> reads = names.stream()
                .map(topic -> read(topics, topic).orTimeout(timeoutNs(), TimeUnit.NANOSECONDS)).toList();
            final List<GroupStatus> groups = new ArrayList<>();
            int exitCode = Exit.OK;
            for (int index = 0; index < names.size(); index++)
            {
                try
                {
                    groups.addAll(await(reads.get(index)));
                }
                catch (final SynodException ex)
                {
                    if (name != null)
                    {
                        throw ex;
                    }
                    exitCode = Math.max(exitCode, printError("the groups of '" + names.get(index) + "' are unknown: " +
                        ex.getMessage(), ex.reason().isTransient() ? Exit.UNREACHABLE : Exit.FINDING));
                }
            }
            print(groups, exitCode == Exit.OK);
            return Math.max(exitCode, explainUnknown(topics, groups));
        }

        private CompletableFuture<List<GroupStatus>> read(final Topics topics, final String topic)
        {
            return topics.groups(topic, partitionTimeout()).thenCompose(groups -> groups.isEmpty() ?
                CompletableFuture.completedFuture(groups) : GroupErrors.read(logs(), topic, "")
                .thenAccept(found -> errors.put(topic, found)).thenApply(done -> groups));
        }

        private long stopped(final GroupStatus group)
        {
            return errors.get(group.topic()).stoppedPartitions(group);
        }

        private void print(final List<GroupStatus> groups, final boolean isComplete)
        {
            if (isJsonWanted)
            {
                JsonLines.printAll(out(), groups, (json, group) ->
                {
                    json.writeStringField("topic", group.topic());
                    json.writeStringField("group", group.group());
                    json.writeNumberField("consumers", group.consumers().size());
                    write("lag", group.lag(), json);
                    json.writeNumberField("stopped", stopped(group));
                });
            }
            else if (groups.isEmpty())
            {
                out().println(isComplete ? "there are no consumer groups" : "no consumer group could be read");
            }
            else
            {
                printTable(Stream.concat(Stream.of(List.of("topic", "group", "consumers", "lag", "stopped")),
                    groups.stream().map(group -> List.of(group.topic(), group.group(), group.consumers().size() + "",
                    text(group.lag()), stopped(group) + ""))).toList());
            }
        }
    }

    abstract static class OneGroup extends LagTool
    {
        @Parameters(index = "0", paramLabel = "TOPIC", description = TOPIC)
        private String topic;

        @Parameters(index = "1", paramLabel = "GROUP", description = "The group's name.")
        private String group;

        final ConsumerGroup groupOf(final Topics topics) throws InterruptedException
        {
            return await(topics.open(topic)).group(group);
        }

        final GroupStatus statusOf(final Topics topics) throws InterruptedException
        {
            return await(topics.group(topic, group, partitionTimeout())).orElseThrow(this::noSuchGroup);
        }

        final SynodException noSuchGroup()
        {
            return new SynodException(
                Reason.REJECTED, "the topic '" + topic + "' has no group '" + group + "': see 'synod group list'");
        }

        final void print(final GroupStatus status)
        {
            final List<List<String>> rows = new ArrayList<>();
            rows.add(List.of("partition", "consumer", "next", "newest", "lag"));
            status.partitions().forEach(each -> rows.add(List.of(Integer.toString(each.partition()),
                each.owner().isEmpty() ? "-" : CommandText.escaped(each.owner().getBytes(StandardCharsets.UTF_8)),
                each.offset() == 0 ? "oldest" : text(each.offset()), text(each.lastSequence()), text(each.lag()))));
            printTable(rows);
            out().println("consumers: " + status.consumers().size() + "; lag: " + text(status.lag()));
        }
    }

    @Command(name = "show", description = "Shows each partition's consumer, the committed sequence of the next " +
        "record, the sequence of the newest record, and the lag. Then counts the records that were skipped or sent " +
        "as dead letters, and lists those that a consumer is retrying or has stopped at.")
    static final class Show extends OneGroup
    {
        @Option(names = "--json", description = "Prints a JSON object for each partition.")
        private boolean isJsonWanted;

        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final GroupStatus status = statusOf(topics);
            final GroupErrors errors = await(GroupErrors.read(logs(), status.topic(), status.group() + "/"));
            if (!isJsonWanted)
            {
                print(status);
                for (final List<List<String>> table : errors.tables(status))
                {
                    out().println();
                    printTable(table);
                }
                return explainUnknown(topics, List.of(status));
            }
            JsonLines.printAll(out(), status.partitions(), (json, each) ->
            {
                json.writeNumberField("partition", each.partition());
                json.writeStringField("consumer", each.owner().isEmpty() ? null : each.owner());
                write("next", each.offset(), json);
                write("newest", each.lastSequence(), json);
                write("lag", each.lag(), json);
                errors.write(status, each.partition(), json);
            });
            return explainUnknown(topics, List.of(status));
        }
    }

    @Command(name = "reset", description = "Sets the offsets of a group. Stop its consumers first.")
    static final class Reset extends OneGroup
    {
        @Option(names = "--partition", paramLabel = "N", description = "Resets only this partition. Default: all.")
        private Integer partition;

        @Option(names = "--to-beginning", description = "The oldest retained record.")
        private boolean isToBeginning;

        @Option(names = "--to-end", description = "After the newest record.")
        private boolean isToEnd;

        @Option(names = "--to-sequence", paramLabel = "N", description = "The record with this sequence.")
        private Long sequence;

        @Option(names = "--to-time", paramLabel = "TIME", converter = SinceOption.class, description = "The first " +
            "record at or after a time (2026-03-01T14:30:00Z), or a duration ago (10m, 2h, 7d).")
        private Instant time;

        @Option(names = "--to-unread", description = "Moves only the offsets that do not fit their partition, as " +
            "after 'synod topic repair', to the first record that the group has not seen.")
        private boolean isToUnread;

        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final List<Start> starts = Stream.of(isToBeginning ? Start.oldest() : null, isToEnd ? Start.now() : null,
                sequence == null ? null : Start.sequence(sequence), time == null ? null : Start.time(time))
                .filter(Objects::nonNull).toList();
            if (starts.size() + (isToUnread ? 1 : 0) != 1)
            {
                throw new ConfigException(
                    "give exactly one of --to-beginning, --to-end, --to-sequence, --to-time and --to-unread");
            }
            if (isToUnread && partition != null)
            {
                throw new ConfigException("--to-unread finds the partitions itself: leave out --partition");
            }
            final ConsumerGroup group = groupOf(topics);
            // Fail if the group does not exist, so that a mistyped name does not create one.
            statusOf(topics);
            if (isToUnread)
            {
                final List<Integer> moved = await(group::resetToUnread);
                out().println(moved.isEmpty() ? "all offsets fit their partitions" : "moved in partitions " + moved);
            }
            else
            {
                await(() -> reset(group, starts.get(0)));
            }
            final GroupStatus status = statusOf(topics);
            print(status);
            explainUnknown(topics, List.of(status));
            return Exit.OK;
        }

        private ConsumerGroup reset(final ConsumerGroup group, final Start start) throws InterruptedException
        {
            if (partition == null)
            {
                group.reset(start);
            }
            else
            {
                group.reset(partition, start);
            }
            return group;
        }
    }

    @Command(name = "delete", description = "Deletes the offsets of a group. Stop its consumers first.")
    static final class Delete extends OneGroup
    {
        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final ConsumerGroup group = groupOf(topics);
            if (!await(group::delete))
            {
                throw noSuchGroup();
            }
            out().println("deleted " + group);
            return Exit.OK;
        }
    }
}
