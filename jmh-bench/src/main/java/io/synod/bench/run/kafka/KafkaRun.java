// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.synod.bench.pause.StolenTime;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.kafka.KafkaToolResults.Figure;
import io.synod.bench.run.kafka.KafkaToolResults.Sample;

import static io.synod.bench.run.harness.Text.secondsSince;

/** Runs Kafka's tools on one cluster. It keeps only the topic that it has written last, which bounds the disk use. */
final class KafkaRun
{
    /** The share of a load's records in each step of the warm-up. */
    private static final double WARM_UP_SHARE = 0.125;
    private static final double MEBIBYTE = 1 << 20;
    /** The time for the brokers to remove a topic's files, which would otherwise falsify the next one's disk use. */
    private static final Duration DELETION = Duration.ofSeconds(2);
    private static final Duration SAMPLE = Duration.ofMillis(500);
    /** Idle brokers together use less CPU time than this in a sample, apart from the JIT. */
    private static final long IDLE_CPU_NS = SAMPLE.toNanos() * 3 / 5;
    private static final int MAX_BUSY_SAMPLES = 240;

    final Cluster cluster;
    private final KafkaTools tools;
    private final double scale;
    private final Path orders;
    private int topics;

    /** The file of orders is from {@link KafkaToolLoad#writeOrders}. */
    KafkaRun(final Cluster cluster, final KafkaTools tools, final double scale, final Path orders)
    {
        this.cluster = cluster;
        this.tools = tools;
        this.scale = scale;
        this.orders = orders;
    }

    /** Writes and reads a growing topic, or fills and reads the compacted topic that the turns then read. */
    void warmUp(final KafkaToolLoad load, final double seconds)
    {
        final boolean isCompacted = load == KafkaToolLoad.COMPACTED;
        long records = 0;
        if (isCompacted)
        {
            records = load.records(scale);
            tools.compact(cluster.setup, nextTopic(), records);
            awaitIdle();
        }
        else
        {
            tools.createTopics(cluster.setup, List.of(nextTopic()));
        }
        final long startNs = System.nanoTime();
        while (secondsSince(startNs) < seconds)
        {
            if (records < load.records(scale))
            {
                final long more = load.records(scale * WARM_UP_SHARE);
                tools.produce(cluster.setup, topic(), more, load.producerOptions(orders));
                records += more;
            }
            tools.consume(cluster.setup, topic(), records);
        }
    }

    Sample write(final KafkaToolLoad load, final int round) throws IOException, InterruptedException
    {
        tools.createTopics(cluster.setup, List.of(nextTopic()));
        final double diskBefore = cluster.diskMebibytes();
        final StolenTime machine = new StolenTime();
        final double rate = tools.produce(cluster.setup, topic(), load.records(scale), load.producerOptions(orders));
        return new Sample(cluster.name(), load, round, machine.share(),
            Map.of(Figure.PRODUCED, rate, Figure.DISK, cluster.diskMebibytes() - diskBefore));
    }

    Sample read(final KafkaToolLoad load, final int round)
    {
        final StolenTime machine = new StolenTime();
        final long compilersBeforeNs = cluster.compilersNs();
        final long beforeNs = cluster.membersCpuNs();
        final KafkaTools.Read read = tools.consume(cluster.setup, topic(), load.records(scale));
        final double cpu = (cluster.membersCpuNs() - beforeNs) / 1e9;
        final double compiling = Math.max(0, cluster.compilersNs() - compilersBeforeNs) / 1e9;
        return new Sample(cluster.name(), load, round, machine.share(), Map.of(
            Figure.CONSUMED, read.perSecond(), Figure.READ_CPU, cpu, Figure.READ_CPU_WITHOUT_JIT, cpu - compiling,
            Figure.FETCHED, read.receivedBytes() / MEBIBYTE));
    }

    /** Waits for the followers' cleaners and for snapshots, but not for ever, as members may be set to spin. */
    private void awaitIdle()
    {
        long usedNs = Long.MAX_VALUE;
        for (int i = 0; i < MAX_BUSY_SAMPLES && usedNs > IDLE_CPU_NS; i++)
        {
            final long beforeNs = cluster.membersCpuNs() - cluster.compilersNs();
            cluster.members.get(0).letRun(SAMPLE);
            usedNs = cluster.membersCpuNs() - cluster.compilersNs() - beforeNs;
        }
    }

    private String nextTopic()
    {
        if (topics > 0)
        {
            tools.deleteTopic(cluster.setup, topic());
            cluster.members.get(0).letRun(DELETION);
        }
        topics++;
        return topic();
    }

    private String topic()
    {
        return "bench-" + topics;
    }
}
