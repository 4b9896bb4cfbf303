// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.topics.ConsumerGroup;
import io.synod.topics.GroupStatus;
import io.synod.topics.TopicInfo;
import io.synod.topics.Topics;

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
    @Command(name = "list", description = "Lists consumer groups, with their consumers and their lag in records.")
    static final class ListAll extends TopicsTool
    {
        @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Default: all topics.")
        private String name;

        @Option(names = "--json", description = "Prints a JSON object for each group.")
        private boolean isJsonWanted;

        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final List<GroupStatus> groups = new ArrayList<>();
            for (final String topic :
                name == null ? await(topics.list()).stream().map(TopicInfo::name).toList() : List.of(name))
            {
                groups.addAll(await(topics.open(topic)).groups());
            }
            if (isJsonWanted)
            {
                final JsonLines lines = new JsonLines(out());
                groups.forEach(group -> lines.print(json ->
                {
                    json.writeStringField("topic", group.topic());
                    json.writeStringField("group", group.group());
                    json.writeNumberField("consumers", group.consumers().size());
                    json.writeNumberField("lag", group.lag());
                }));
            }
            else if (groups.isEmpty())
            {
                out().println("there are no consumer groups");
            }
            else
            {
                printTable(Stream.concat(Stream.of(List.of("topic", "group", "consumers", "lag")), groups.stream().map(
                    group -> List.of(group.topic(), group.group(), group.consumers().size() + "", group.lag() + "")))
                    .toList());
            }
            return Exit.OK;
        }
    }

    /** A command for one group. */
    abstract static class OneGroup extends TopicsTool
    {
        @Parameters(index = "0", paramLabel = "TOPIC", description = TOPIC)
        private String topic;

        @Parameters(index = "1", paramLabel = "GROUP", description = "The group's name.")
        private String group;

        final ConsumerGroup groupOf(final Topics topics) throws InterruptedException
        {
            return await(topics.open(topic)).group(group);
        }

        final GroupStatus statusOf(final ConsumerGroup found) throws InterruptedException
        {
            return found.status().orElseThrow(this::noSuchGroup);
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
                each.offset() == 0 ? "oldest" : Long.toString(each.offset()), Long.toString(each.lastSequence()),
                Long.toString(each.lag()))));
            printTable(rows);
            out().println("consumers: " + status.consumers().size() + "; lag: " + status.lag());
        }
    }

    @Command(name = "show", description = "Shows each partition's consumer, the committed sequence of the next " +
        "record, the sequence of the newest record, and the lag.")
    static final class Show extends OneGroup
    {
        @Option(names = "--json", description = "Prints a JSON object for each partition.")
        private boolean isJsonWanted;

        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final GroupStatus status = statusOf(groupOf(topics));
            if (!isJsonWanted)
            {
                print(status);
                return Exit.OK;
            }
            final JsonLines lines = new JsonLines(out());
            status.partitions().forEach(each -> lines.print(json ->
            {
                json.writeNumberField("partition", each.partition());
                json.writeStringField("consumer", each.owner().isEmpty() ? null : each.owner());
                json.writeNumberField("next", each.offset());
                json.writeNumberField("newest", each.lastSequence());
                json.writeNumberField("lag", each.lag());
            }));
            return Exit.OK;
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

        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final List<Start> starts = Stream.of(isToBeginning ? Start.beginning() : null, isToEnd ? Start.now() : null,
                sequence == null ? null : Start.sequence(sequence), time == null ? null : Start.time(time))
                .filter(Objects::nonNull).toList();
            if (starts.size() != 1)
            {
                throw new ConfigException("give exactly one of --to-beginning, --to-end, --to-sequence and --to-time");
            }
            final ConsumerGroup group = groupOf(topics);
            // A mistyped name must not create a group.
            statusOf(group);
            if (partition == null)
            {
                group.reset(starts.get(0));
            }
            else
            {
                group.reset(partition, starts.get(0));
            }
            print(statusOf(group));
            return Exit.OK;
        }
    }

    @Command(name = "delete", description = "Deletes the offsets of a group. Stop its consumers first.")
    static final class Delete extends OneGroup
    {
        @Override
        int run(final Topics topics) throws InterruptedException
        {
            final ConsumerGroup group = groupOf(topics);
            if (!group.delete())
            {
                throw noSuchGroup();
            }
            out().println("deleted " + group);
            return Exit.OK;
        }
    }
}
