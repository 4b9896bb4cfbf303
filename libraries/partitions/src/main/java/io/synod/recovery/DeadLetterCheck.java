// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.store.StoreKind;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;

/**
 * Reports the groups whose offsets may have survived their dead letters. A group stores how many it has sent, but not
 * where, because its target may be any code. So no offset is moved.
 */
public final class DeadLetterCheck
{
    /** The dead letters of one group: how many it has counted, and how many have not been found yet. */
    private static final class Tally
    {
        final Map<String, Long> missingByPartition = new TreeMap<>();
        long sent;
    }

    private record Sender(String topic, String group)
    {
        @Override
        public String toString()
        {
            return "group " + group + " of topic " + topic;
        }

        String remedy()
        {
            return "To send lost ones again, move the group back with 'synod group reset " + topic + " " + group + "'.";
        }
    }

    private final Map<Sender, Tally> tallies = new TreeMap<>(Comparator.comparing(Sender::toString));

    /** Notes the groups of a topic that have sent dead letters. */
    void add(final TopicLogs topic, final StoredGroups groups)
    {
        groups.errors().forEach((keys, byPartition) -> byPartition.forEach((partition, errors) ->
        {
            if (errors.deadLetters() > 0)
            {
                final Tally tally = tallies.computeIfAbsent(new Sender(topic.topic(), keys.group()), no -> new Tally());
                tally.missingByPartition.put(partition.toString(), errors.deadLetters());
                tally.sent += errors.deadLetters();
            }
        }));
    }

    /** Returns a warning for each group with dead letters in a topic's restored groups, without counting them. */
    public static List<String> warningsFor(final TopicLogs topic, final LogCopy groups)
    {
        final List<String> warnings = new ArrayList<>();
        final DeadLetterCheck check = new DeadLetterCheck();
        GroupRepair.read(groups, Map.of(TopicLogs.GROUPS_KIND, new StoreKind()), unread -> warnings.add(unread.text()))
            .ifPresent(stored -> check.add(topic, stored));
        check.tallies.forEach((sender, tally) -> warnings.add(sender + " has passed " + tally.sent +
            " dead letters, which the restored logs may lack. " + sender.remedy()));
        return warnings;
    }

    /** Counts the dead letters in the surviving partitions, and reports each group that has sent any. */
    void report(final Collection<? extends LogCopy> copies, final Consumer<Finding> report)
    {
        if (!tallies.isEmpty())
        {
            copies.stream().filter(copy -> TopicLogs.initialPartitionsOf(copy.options()) > 0).forEach(copy ->
                copy.read((sequence, timeNs, sessionId, buffer, offset, length) -> count(buffer, offset, length)));
            tallies.forEach((sender, tally) -> report.accept(findingOf(sender, tally)));
        }
    }

    private void count(final DirectBuffer buffer, final int offset, final int length)
    {
        final RecordFormat record;
        try
        {
            record = RecordFormat.decode(buffer, offset, length);
        }
        catch (final IllegalArgumentException ex)
        {
            // A dead letter is always a single record.
            return;
        }
        final String group = headerOf(record, "group");
        final Tally tally = group.isEmpty() ? null : tallies.get(new Sender(headerOf(record, "source"), group));
        if (tally != null)
        {
            tally.missingByPartition.computeIfPresent(
                headerOf(record, "partition"), (partition, missing) -> missing == 1 ? null : missing - 1);
        }
    }

    private static String headerOf(final RecordFormat record, final String name)
    {
        return record.headers().stream()
            .filter(header -> header.name().equals("dead-letter." + name) && header.value() != null)
            .map(header -> new String(header.value(), StandardCharsets.UTF_8)).findFirst().orElse("");
    }

    private static Finding findingOf(final Sender sender, final Tally tally)
    {
        final long missing = tally.missingByPartition.values().stream().mapToLong(Long::longValue).sum();
        final String outcome = missing == 0 ?
            "The surviving topics have as many, but repeated letters count too. " :
            "The surviving topics lack " + missing + " from partitions " + tally.missingByPartition.keySet() +
                ", which are lost unless they had expired or went elsewhere. ";
        return new Finding(missing == 0 ? Finding.Kind.LETTERS : Finding.Kind.GAP, new TopicLogs(sender.topic).groups(),
            sender + " has passed " + tally.sent + " dead letters. " + outcome + sender.remedy());
    }
}
