// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.ApiKeys;

import io.synod.LogDescription;
import io.synod.ReplicaInfo;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.cluster.TopicNames;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.Request;
import io.synod.node.SynodNode;

/** Serves DescribeLogDirs, from which Kafka's tools and web interfaces take the sizes of topics. */
public final class LogDirsApi
{
    private final SynodNode node;
    private final TopicCache cache;

    public LogDirsApi(final SynodNode node, final TopicCache cache)
    {
        this.node = node;
        this.cache = cache;
    }

    public void addTo(final Apis apis)
    {
        apis.add(ApiKeys.DESCRIBE_LOG_DIRS, 1, 5, DescribeLogDirsRequestData.class, this::describe);
    }

    private CompletableFuture<DescribeLogDirsResponseData> describe(final Request<DescribeLogDirsRequestData> request)
    {
        final BiPredicate<String, Integer> isWanted = filterOf(request.data());
        // Build the response on another thread, because querying the disk's size may block.
        return cache.listAll().thenCombineAsync(node.logs().describeAll(""), (topics, logs) ->
        {
            final Map<Integer, LogDescription> byId =
                logs.stream().collect(Collectors.toMap(log -> log.info().id(), log -> log));
            final File directory = node.setup().dataDirectory().toAbsolutePath().resolve("logs").toFile();
            return new DescribeLogDirsResponseData().setResults(List.of(new DescribeLogDirsResult()
                .setLogDir(directory.getPath()).setTotalBytes(directory.getTotalSpace())
                .setUsableBytes(directory.getUsableSpace())
                .setTopics(topics.stream().filter(topic -> request.session().access().mayDescribe(topic.name()))
                .map(topic -> describe(topic, byId, isWanted)).filter(topic -> !topic.partitions().isEmpty())
                .toList())));
        }).orTimeout(Outcome.DEFAULT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static BiPredicate<String, Integer> filterOf(final DescribeLogDirsRequestData request)
    {
        if (request.topics() == null)
        {
            return (topic, partition) -> true;
        }
        final Map<String, Set<Integer>> wanted = new HashMap<>();
        for (final DescribableLogDirTopic topic : request.topics())
        {
            wanted.put(topic.topic(), Set.copyOf(topic.partitions()));
        }
        return (topic, partition) -> wanted.getOrDefault(topic, Set.of()).contains(partition);
    }

    private DescribeLogDirsTopic describe(
        final KafkaTopic topic, final Map<Integer, LogDescription> logs, final BiPredicate<String, Integer> isWanted)
    {
        final String name = TopicNames.toKafka(topic.name()).orElseThrow();
        final List<DescribeLogDirsPartition> partitions = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++)
        {
            final LogDescription log = logs.get(topic.partitions().get(index).id());
            for (final ReplicaInfo replica : log == null ? List.<ReplicaInfo>of() : log.replicas())
            {
                if (replica.member() == node.setup().memberId() && replica.hasResponded() &&
                    isWanted.test(name, index))
                {
                    final long end = log.leader().orElse(replica).lastSequence();
                    partitions.add(new DescribeLogDirsPartition().setPartitionIndex(index)
                        .setPartitionSize(replica.bytes()).setOffsetLag(Math.max(0, end - replica.lastSequence())));
                }
            }
        }
        return new DescribeLogDirsTopic().setName(name).setPartitions(partitions);
    }
}
