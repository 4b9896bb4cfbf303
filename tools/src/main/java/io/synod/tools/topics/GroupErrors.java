// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

import com.fasterxml.jackson.core.JsonGenerator;

import io.synod.Consistency;
import io.synod.ListenerStatus.Failure;
import io.synod.NamedLogs;
import io.synod.store.Store;
import io.synod.topics.GroupStatus;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.PartitionErrors;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;

/** Formats what the consumers of a topic's groups have reported: failures, skipped records and dead letters. */
record GroupErrors(Map<GroupKeys, SortedMap<Integer, PartitionErrors>> byGroup)
{
    /** Reads the errors of a topic's groups. {@code prefix} is empty for all groups, or a group's name plus "/". */
    static CompletableFuture<GroupErrors> read(final NamedLogs logs, final String topic, final String prefix)
    {
        return logs.logAsync(new TopicLogs(topic).groups()).thenCompose(log ->
        {
            final Store store = Store.on(log);
            return StoredGroups.read(store, prefix, Consistency.LINEARIZABLE)
                .whenComplete((stored, ex) -> store.close());
        }).thenApply(stored -> new GroupErrors(stored.errors()));
    }

    private SortedMap<Integer, PartitionErrors> of(final GroupStatus group)
    {
        return byGroup.getOrDefault(new GroupKeys(group.group()), Collections.emptySortedMap());
    }

    long stoppedPartitions(final GroupStatus group)
    {
        return of(group).values().stream().filter(PartitionErrors::isStopped).count();
    }

    /** Returns a table of the counts and a table of the failures, each with a header row. Empty tables are left out. */
    List<List<List<String>>> tables(final GroupStatus group)
    {
        final List<List<String>> failures = new ArrayList<>();
        final List<List<String>> counts = new ArrayList<>();
        counts.add(List.of("partition", "skipped", "dead letters", "overtaken"));
        failures.add(List.of("partition", "state", "record", "attempts", "cause"));
        of(group).forEach((partition, errors) ->
        {
            if (errors.skipped() + errors.deadLetters() + errors.overtaken() > 0)
            {
                counts.add(
                    List.of(partition + "", errors.skipped() + "", errors.deadLetters() + "", errors.overtaken() + ""));
            }
            errors.failure().ifPresent(failure -> failures.add(List.of(
                partition + "", stateOf(failure), failure.sequence() + "", failure.attempts() + "", failure.cause())));
        });
        return List.of(counts, failures).stream().filter(rows -> rows.size() > 1).toList();
    }

    private static String stateOf(final Failure failure)
    {
        return failure.isStopped() ? "stopped" : "retrying";
    }

    void write(final GroupStatus group, final int partition, final JsonGenerator json) throws IOException
    {
        final PartitionErrors errors = of(group).getOrDefault(partition, PartitionErrors.NONE);
        json.writeNumberField("skipped", errors.skipped());
        json.writeNumberField("deadLetters", errors.deadLetters());
        json.writeNumberField("overtaken", errors.overtaken());
        if (errors.failure().isEmpty())
        {
            json.writeNullField("failure");
            return;
        }
        final Failure failure = errors.failure().get();
        json.writeObjectFieldStart("failure");
        json.writeStringField("state", stateOf(failure));
        json.writeNumberField("sequence", failure.sequence());
        json.writeNumberField("attempts", failure.attempts());
        json.writeStringField("cause", failure.cause());
        json.writeEndObject();
    }
}
