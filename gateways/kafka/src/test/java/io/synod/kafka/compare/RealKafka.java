// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;

import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** One Kafka broker in this JVM, which is also its own controller. */
final class RealKafka implements AutoCloseable
{
    private final KafkaRaftServer server;
    private final int port;

    RealKafka(final Path directory) throws IOException
    {
        final int[] ports = LoopbackPorts.find(2);
        port = ports[0];
        final Properties options = new Properties();
        options.putAll(Map.of(
            "process.roles", "broker,controller",
            "node.id", "0",
            "controller.quorum.voters", "0@127.0.0.1:" + ports[1],
            "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + ports[1],
            "controller.listener.names", "CONTROLLER",
            "log.dirs", directory.resolve("kafka").toString(),
            "offsets.topic.replication.factor", "1",
            "offsets.topic.num.partitions", "1",
            "group.initial.rebalance.delay.ms", "0",
            "controlled.shutdown.enable", "false"));
        // The tests' timestamps are from 1970.
        options.put("log.retention.ms", "-1");
        options.putAll(Map.of(
            "transaction.state.log.replication.factor", "1",
            "transaction.state.log.min.isr", "1",
            "transaction.state.log.num.partitions", "1",
            "transaction.abort.timed.out.transaction.cleanup.interval.ms", "500",
            "log.initial.task.delay.ms", "500",
            "log.retention.check.interval.ms", "500",
            "log.cleaner.backoff.ms", "500",
            "log.cleaner.dedupe.buffer.size", "4194304"));
        server = start(directory, options);
    }

    /** Formats the broker's storage, and starts it. */
    static KafkaRaftServer start(final Path directory, final Properties options) throws IOException
    {
        final Path file = directory.resolve("server.properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            options.store(writer, null);
        }
        final String[] format =
            {"format", "--ignore-formatted", "-t", "c3lub2QtdGVzdHMta2Fma2E", "-c", file.toString()};
        assertEquals(0, StorageTool.execute(
            format, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)));
        final KafkaRaftServer server = new KafkaRaftServer(KafkaConfig.fromProps(options, false), Time.SYSTEM);
        server.startup();
        return server;
    }

    int port()
    {
        return port;
    }

    @Override
    public void close()
    {
        server.shutdown();
    }
}
