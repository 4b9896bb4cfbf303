// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.journal.Durability;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.ReleasedData;
import io.synod.testkit.Steady;
import io.synod.tools.SynodCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Members with gateways on the data of a release, and Kafka clients for them. Closing it closes the clients too. */
final class ReleasedMembers implements AutoCloseable
{
    static final String CLUSTER = "released";

    private final Path directory;
    private final Map<String, String> options = new HashMap<>(ReleasedData.NAMED_LOGS_OPTIONS);
    private final List<SynodNode> nodes = new ArrayList<>();
    private final List<KafkaGateway> gateways = new ArrayList<>();
    private final Deque<AutoCloseable> clients = new ArrayDeque<>();

    /** The archive has a directory for each member id, the backup set {@code backup}, and perhaps a key file. */
    ReleasedMembers(final String zip, final Path directory) throws IOException
    {
        this.directory = directory;
        ReleasedData.unpack(zip, directory);
        options.put("clusterName", CLUSTER);
        if (Files.exists(directory.resolve("cluster.keys")))
        {
            options.put("keys", directory.resolve("cluster.keys").toString());
        }
    }

    /** Starts the members on their directories. */
    void start(final int count) throws Exception
    {
        final String members = FreePorts.members(count);
        for (int id = 0; id < count; id++)
        {
            startMember(id, members, directory.resolve(Integer.toString(id)));
        }
        startGateways();
    }

    /** Starts a new cluster of one member from the backup set. */
    void restore() throws Exception
    {
        final String members = FreePorts.members(1);
        final Path restored = directory.resolve("restored");
        final List<String> command = new ArrayList<>(List.of("restore", directory.resolve("backup").toString(),
            "--id", "0", "--members", members, "--dir", restored.toString()));
        options.forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        final Path log = directory.resolve("restore.log");
        final JavaProcess process = new JavaProcess("restore", log);
        process.start(JavaProcess.small(List.of(), SynodCommand.class, command.toArray(String[]::new)));
        assertEquals(0, process.process().waitFor(), Files.readString(log));
        startMember(0, members, restored);
        startGateways();
    }

    private void startMember(final int id, final String members, final Path data)
    {
        final NodeBuilder builder = SynodNode.builder(id, members, data).durability(Durability.WRITTEN);
        options.forEach(builder::option);
        nodes.add(Steady.of(builder::option).start());
    }

    private void startGateways() throws Exception
    {
        final InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        for (final SynodNode node : nodes)
        {
            gateways.add(KafkaGateway.start(node, KafkaGatewayConfig.at(anyPort)));
        }
        for (final KafkaGateway gateway : gateways)
        {
            gateway.ready().get();
        }
    }

    SynodNode node(final int id)
    {
        return nodes.get(id);
    }

    Admin admin(final Map<String, String> settings)
    {
        return own(Admin.create(withServers(settings)));
    }

    KafkaProducer<String, String> producer(final Map<String, String> settings)
    {
        return own(new KafkaProducer<>(withServers(settings), new StringSerializer(), new StringSerializer()));
    }

    /** Returns all records of a partition. */
    List<ConsumerRecord<String, String>> read(final TopicPartition partition, final Map<String, String> settings)
    {
        try (KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(withServers(settings), new StringDeserializer(), new StringDeserializer()))
        {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            final long end = consumer.endOffsets(List.of(partition)).get(partition);
            final List<ConsumerRecord<String, String>> records = new ArrayList<>();
            while (consumer.position(partition) < end)
            {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
            return records;
        }
    }

    private Map<String, Object> withServers(final Map<String, String> settings)
    {
        final Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", gateways.get(0).bootstrapServers());
        return all;
    }

    <T extends AutoCloseable> T own(final T client)
    {
        clients.push(client);
        return client;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(clients), () -> CloseHelper.closeAll(gateways),
            () -> CloseHelper.closeAll(nodes));
    }
}
