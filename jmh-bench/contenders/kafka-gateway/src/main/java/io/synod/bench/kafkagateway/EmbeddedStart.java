// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafkagateway;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.agrona.IoUtil;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.bench.kafka.KafkaContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.kafka.EmbeddedKafka;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

/**
 * Compares the startup time of Synod's embedded Kafka broker with Kafka's, as a test would experience it. The time runs
 * from the call that starts the broker until a consumer in a group has its first record. Each measurement runs in a new
 * JVM, and the two brokers alternate.
 */
public final class EmbeddedStart
{
    private static final int ROUNDS = 5;
    private static final String TOPIC = "first";
    private static final int MTU_LENGTH = 1408;

    private EmbeddedStart()
    {
    }

    /** Without arguments, runs all rounds. With {@code synod} or {@code kafka}, runs one measurement. */
    public static void main(final String[] args) throws Exception
    {
        if (args.length > 0)
        {
            measure(args[0]);
            return;
        }
        for (int round = 0; round < ROUNDS; round++)
        {
            for (final String system : List.of("synod", "kafka"))
            {
                final String output = JavaProcess.outputOf(JavaProcess.command(
                    List.of(), System.getProperty("java.class.path"), EmbeddedStart.class.getName(), system));
                System.out.println(output.lines().filter(line -> line.startsWith(system + ":")).findFirst()
                    .orElseThrow(() -> new IllegalStateException(system + " failed:\n" + output)));
            }
        }
    }

    private static void measure(final String system) throws Exception
    {
        final Path directory = Files.createTempDirectory("synod-start-");
        final ClusterSetup setup = new ClusterSetup(
            1, LoopbackPorts.find(2)[0], directory, false, MTU_LENGTH, ClusterSetup.FailOver.DEFAULT, Map.of());
        final long startNs = System.nanoTime();
        try (AutoCloseable broker =
            "synod".equals(system) ? EmbeddedKafka.start() : new KafkaContender().startMember(setup, 0))
        {
            final long readyNs = System.nanoTime();
            sendAndReceive(broker instanceof EmbeddedKafka synod ?
                synod.bootstrapServers() : "127.0.0.1:" + setup.port(0), () -> System.out.println(system +
                ": started in " + TimeUnit.NANOSECONDS.toMillis(readyNs - startNs) + " ms, first record after " +
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms"));
        }
        finally
        {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static void sendAndReceive(final String servers, final Runnable onRecord) throws Exception
    {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
            Map.<String, Object>of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
            KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
            Map.<String, Object>of("bootstrap.servers", servers, "group.id", TOPIC, "auto.offset.reset", "earliest"),
            new StringDeserializer(), new StringDeserializer()))
        {
            producer.send(new ProducerRecord<>(TOPIC, "record")).get();
            consumer.subscribe(List.of(TOPIC));
            if (consumer.poll(Duration.ofMinutes(1)).isEmpty())
            {
                throw new IllegalStateException("no record within a minute");
            }
            onRecord.run();
        }
    }
}
