// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.NamedLogs;
import io.synod.ReplicaInfo;
import io.synod.kafka.cluster.Broker;
import io.synod.kafka.cluster.Brokers;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Partitions move between the gateways of four members, of which three have a replica. */
@Tag("slow")
@Tag("once")
class TakeOverTest
{
    private static final int SIZE = 4;
    private static final String TOPIC = "orders";

    /** Waits until these gateways name the same broker, which is one of them, and it serves the partition. */
    private static int awaitBroker(final KafkaCluster cluster, final List<Integer> running) throws Exception
    {
        final Set<Integer> named = new HashSet<>();
        KafkaCluster.await("one broker among " + running, () ->
        {
            named.clear();
            for (final int id : running)
            {
                try (RawKafka raw = new RawKafka(cluster.port(id)))
                {
                    named.add(Wire.leaderOf(raw, TOPIC));
                }
            }
            return named.size() == 1 && running.containsAll(named);
        });
        return named.iterator().next();
    }

    @Test
    void anotherGatewayServesAPartitionWhenItsGatewayOrMemberStops() throws Exception
    {
        try (KafkaCluster cluster =
            new KafkaCluster(Steady.of(LocalCluster.builder(SIZE)::option)
                .namedLogs().start(), UnaryOperator.identity()))
        {
            cluster.createTopic(TOPIC, 1);
            final List<Integer> replicas = cluster.node(0).logs().find(TOPIC + "/0").get().orElseThrow().replicas();
            final List<Integer> running = new ArrayList<>(List.of(0, 1, 2, 3));
            KafkaCluster.await("the leader's gateway to be named", () -> awaitBroker(cluster, running) ==
                cluster.node(0).logs().describe(TOPIC + "/0").get().leader().map(ReplicaInfo::member).orElse(-1));
            final int outsider = running.stream().filter(id -> !replicas.contains(id)).findFirst().orElseThrow();
            assertEquals(Errors.NOT_LEADER_OR_FOLLOWER.code(),
                Wire.produce(cluster.raw(outsider), TOPIC, Wire.batch("misdirected")).errorCode());

            final KafkaProducer<String, String> producer = cluster.producer("batch.size", "100", "linger.ms", "0");
            final List<Future<RecordMetadata>> sent = new ArrayList<>();
            while (running.size() > 1)
            {
                final int broker = awaitBroker(cluster, running);
                send(producer, sent, 100);
                sent.get(sent.size() - 90).get();
                // Only one member may stop, because the logs need their majority.
                if (running.size() == SIZE)
                {
                    cluster.stop(broker);
                }
                else
                {
                    cluster.stopGateway(broker);
                }
                running.remove(Integer.valueOf(broker));
            }
            send(producer, sent, 100);

            final KafkaConsumer<String, String> consumer = cluster.consumer("auto.offset.reset", "earliest");
            consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
            final List<ConsumerRecord<String, String>> read = KafkaCluster.poll(consumer, sent.size());
            for (int index = 0; index < sent.size(); index++)
            {
                assertEquals(List.of((long)index, (long)index, "v" + index),
                    List.of(sent.get(index).get().offset(), read.get(index).offset(), read.get(index).value()));
            }
            assertEquals(List.of((long)sent.size()), List.copyOf(consumer.endOffsets(consumer.assignment()).values()));
        }
    }

    @Test
    void aGatewayKeepsItsPartitionAfterAnElectionUnlessItsPortIsClosed() throws Exception
    {
        try (KafkaCluster cluster = KafkaCluster.start(3))
        {
            final NamedLogs logs = cluster.node(0).logs();
            cluster.createTopic(TOPIC, 1);
            logs.alter(TOPIC + "/0", options -> options.withLeader(2)).get();
            cluster.stop(2);
            final int elected = awaitBroker(cluster, List.of(0, 1));

            // Stands in for the gateway of a member that is too busy to lead.
            final ServerSocket port = new ServerSocket(0, 4096, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
            try (Brokers busy = new Brokers(logs, new Broker(2, "127.0.0.1", port.getLocalPort())))
            {
                try (port)
                {
                    busy.start();
                    final RawKafka raw = cluster.raw(elected);
                    KafkaCluster.await("the wanted leader's gateway", () -> Wire.leaderOf(raw, TOPIC) == 2);
                }
                awaitBroker(cluster, List.of(0, 1));
            }
        }
    }

    private static void send(
        final KafkaProducer<String, String> producer, final List<Future<RecordMetadata>> sent, final int count)
    {
        for (int index = 0; index < count; index++)
        {
            sent.add(producer.send(new ProducerRecord<>(TOPIC, "v" + sent.size())));
        }
    }
}
