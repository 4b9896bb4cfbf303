// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogInfo;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.cluster.Broker;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;
import io.synod.topics.Topic;
import io.synod.topics.Topics;
import io.synod.topics.format.RecordFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
@Tag("once")
class PartitionFetchTest
{
    private static PartitionFetch begin(final Fetch.Context context, final Partition partition, final long offset)
        throws Exception
    {
        final PartitionFetch part = new PartitionFetch("t",
            new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1000), (short)12, false,
            new Scans(() -> 0).connect("test"), CompletableFuture.completedFuture(partition));
        part.begin(context);
        KafkaCluster.await("the end", part::knowsEnd);
        return part;
    }

    @Test
    void anOffsetThatTheCursorHasReachedIsInRangeWhileTheLocalReplicaIsBehind() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start();
            Cursors cursors = new Cursors(log -> Optional.empty(), LogInfo::options))
        {
            final SynodNode node = cluster.node(0);
            final Topic topic = Topics.on(node.logs()).create("t", 2).get();
            // The replica of the empty partition 1 stands in for one that is behind.
            final Partition partition = new Partition(
                "t", node.logs().find("t/1").get().orElseThrow(), topic.partitionLog(0), new AtomicLong());
            final Leaders leaders =
                new Leaders(node, new Brokers(node.logs(), new Broker(0, "localhost", 1)));
            final Fetch.Context context = new Fetch.Context(leaders,
                new TopicCache(node.logs(), node.localMember().catalog()), cursors, new MemoryBudget(), () -> {},
                text -> {});
            KafkaCluster.await("a leader", () -> leaders.isServedHere(partition.info()));

            final PartitionFetch first = begin(context, partition, 0);
            partition.log().append(new RecordFormat(null, List.of(), OptionalLong.empty(), null).encode()).get();
            KafkaCluster.await("the record", () -> first.read(context, 1000, true) > 0);
            assertEquals(1, first.finish(context, 0).highWatermark());

            final PartitionFetch second = begin(context, partition, 1);
            second.read(context, 1000, true);
            final PartitionData data = second.finish(context, 0);
            assertEquals(Errors.NONE, Errors.forCode(data.errorCode()));
            assertEquals(1, data.highWatermark());
        }
    }
}
