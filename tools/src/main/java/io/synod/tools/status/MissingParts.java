// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.topics.TopicGap;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;
import io.synod.transactions.StoreGaps;

/** Finds the topics and partitioned stores that lack one of their logs. */
public final class MissingParts
{
    /** How long a partition may take to respond. Unavailable partitions are not reported by this class. */
    static final Duration PARTITION_TIMEOUT = Duration.ofSeconds(5);

    private MissingParts()
    {
    }

    /** Returns a message, with the remedy, for each topic or store under the prefix that lacks a log. */
    public static CompletableFuture<List<String>> find(final NamedLogs logs, final String prefix)
    {
        final CompletableFuture<List<String>> stores = logs.list("").thenCompose(all -> StoreGaps.find(logs,
            all.stream().filter(log -> StoreGaps.storeOf(log).filter(store -> overlaps(store, prefix)).isPresent())
            .toList(), PARTITION_TIMEOUT));
        return Topics.on(logs).gaps().thenCombine(stores, (ofTopics, ofStores) -> Stream.concat(
            ofTopics.stream().filter(gap -> overlaps(gap.topic(), prefix)).map(TopicGap::toString), ofStores.stream())
            .toList());
    }

    private static boolean overlaps(final String name, final String prefix)
    {
        return (name + "/").startsWith(prefix) || prefix.startsWith(name + "/");
    }

    /** Describes the consequence of dropping a log; empty if the log is not part of a topic or store. */
    public static Optional<String> afterDropOf(final LogInfo log)
    {
        return TopicLogs.owning(log).map(names -> new TopicGap(names.topic(), List.of(log.name())))
            .map(gap -> gap.problem() + " now, and cannot be opened: " + gap.remedy())
            .or(() -> StoreGaps.storeOf(log).map(store -> log.name() + " was a partition of the store '" + store +
            "', whose keys in that range are lost: run 'synod partition list " + store + "' for the next step"));
    }
}
