// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.kafka.KafkaCluster;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Shows that Kafka's admin client stalls beside a paused Kafka broker as it does beside a paused member, which blocks
 * the rebalances of Kafka Streams. If a new client passes that point, the manual's advice on hung members is obsolete.
 */
@Tag("kafka-apps")
@Tag("slow")
@Tag("once")
final class PausedBrokerTest
{
    private static final int SIZE = 3;
    private static final TopicPartition PARTITION = new TopicPartition("words", 0);

    @TempDir
    private Path directory;
    private final List<JavaProcess> brokers = new ArrayList<>();

    /** A broker that is also a controller. Its arguments are its directory, id, two ports, and the controllers. */
    static final class Broker
    {
        public static void main(final String[] args) throws IOException
        {
            final Properties options = new Properties();
            options.putAll(Map.of(
                "process.roles", "broker,controller",
                "node.id", args[1],
                "listeners", "PLAINTEXT://127.0.0.1:" + args[2] + ",CONTROLLER://127.0.0.1:" + args[3],
                "controller.quorum.voters", args[4],
                "controller.listener.names", "CONTROLLER",
                "log.dirs", Path.of(args[0], "kafka").toString(),
                "log.cleaner.dedupe.buffer.size", "4194304"));
            RealKafka.start(Files.createDirectories(Path.of(args[0])), options).awaitShutdown();
        }
    }

    @AfterEach
    void stop()
    {
        brokers.forEach(JavaProcess::kill);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void anAdminClientKeepsAskingThePausedLeaderAfterTheTakeover() throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "waits for the client's default timeouts: only in long form");
        final List<String> servers = startBrokers();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", String.join(",", servers))))
        {
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, List.of(0, 1, 2))))).all().get();
            awaitEndOffset(servers.get(0));
            assertEquals(0, endOffset(admin));

            brokers.get(0).pause();
            awaitEndOffset(servers.get(1));

            assertInstanceOf(
                TimeoutException.class, assertThrows(ExecutionException.class, () -> endOffset(admin)).getCause());
        }
    }

    /** Returns the addresses for clients. */
    private List<String> startBrokers()
    {
        final int[] ports = LoopbackPorts.find(2 * SIZE);
        final String controllers = IntStream.range(0, SIZE)
            .mapToObj(id -> id + "@127.0.0.1:" + ports[SIZE + id]).collect(Collectors.joining(","));
        for (int id = 0; id < SIZE; id++)
        {
            final JavaProcess broker = new JavaProcess("broker " + id, directory.resolve(id + ".log"));
            brokers.add(broker);
            broker.start(JavaProcess.small(List.of("-Xmx384m"), Broker.class,
                directory.resolve("broker" + id).toString(), "" + id, "" + ports[id], "" + ports[SIZE + id],
                controllers));
        }
        return IntStream.range(0, SIZE).mapToObj(id -> "127.0.0.1:" + ports[id]).toList();
    }

    /** Waits until a new client, which has no cached leader, gets a response from the partition's leader. */
    private static void awaitEndOffset(final String server) throws Exception
    {
        KafkaCluster.await("the end offset", () ->
        {
            try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", server, "request.timeout.ms", "3000", "default.api.timeout.ms", "5000")))
            {
                assertEquals(0, endOffset(admin));
                return true;
            }
            catch (final ExecutionException notYet)
            {
                return false;
            }
        });
    }

    private static long endOffset(final Admin admin) throws ExecutionException, InterruptedException
    {
        return admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).partitionResult(PARTITION).get().offset();
    }
}
