// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.LogOptions;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.node.SynodNode;
import io.synod.store.StoreKind;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Members with gateways in this JVM, and clients for them. Closing it closes the clients too. */
public final class KafkaCluster implements AutoCloseable
{
    private static final long AWAIT_SECONDS = 90;
    private static final IdleStrategy POLLING = new SleepingMillisIdleStrategy(10);

    private final LocalCluster members;
    private final KafkaGateway[] gateways;
    private final int[] ports;
    private final UnaryOperator<KafkaGatewayConfig> options;
    private final List<AutoCloseable> clients = new ArrayList<>();

    /** Takes ownership of the members, which must host named logs. */
    public KafkaCluster(final LocalCluster members, final UnaryOperator<KafkaGatewayConfig> options) throws Exception
    {
        this.members = members;
        this.options = options;
        gateways = new KafkaGateway[members.size()];
        ports = new int[members.size()];
        for (int id = 0; id < ports.length; id++)
        {
            startGateway(id);
        }
    }

    public static KafkaCluster start(final int size) throws Exception
    {
        return new KafkaCluster(Steady.of(LocalCluster.builder(size)::option)
            .namedLogs().start(), UnaryOperator.identity());
    }

    /** Makes member 0 the wanted leader of the gateways' store, and so the coordinator, for clients that do not ask. */
    public static LocalCluster withFixedCoordinator(final LocalCluster members) throws Exception
    {
        members.node(0).logs().create(GatewayStore.LOG_NAME,
            LogOptions.defaults().withMachine(StoreKind.NAME).withRetentionBytes(0).withLeader(0)).get();
        return members;
    }

    public static KafkaCluster startWithFixedCoordinator(final int size) throws Exception
    {
        return new KafkaCluster(withFixedCoordinator(Steady.of(LocalCluster.builder(size)::option).namedLogs().start()),
            UnaryOperator.identity());
    }

    /** Starts a member's gateway on a new port. */
    public void startGateway(final int id) throws Exception
    {
        final InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0);
        gateways[id] = KafkaGateway.start(members.node(id), options.apply(KafkaGatewayConfig.at(anyPort)));
        ports[id] = gateways[id].port();
        gateways[id].ready().get(AWAIT_SECONDS, TimeUnit.SECONDS);
    }

    public void stopGateway(final int id)
    {
        CloseHelper.close(gateways[id]);
        gateways[id] = null;
    }

    /** Stops a member and its gateway. */
    public void stop(final int id)
    {
        stopGateway(id);
        members.stop(id);
    }

    public void restart(final int id) throws Exception
    {
        members.restart(id);
        startGateway(id);
    }

    public LocalCluster members()
    {
        return members;
    }

    public SynodNode node(final int id)
    {
        return members.node(id);
    }

    public int port(final int id)
    {
        return ports[id];
    }

    public Apis apis()
    {
        return gateways[0].apis();
    }

    MemoryBudget recordMemory(final int id)
    {
        return gateways[id].recordMemory();
    }

    public String bootstrapServers()
    {
        return Arrays.stream(gateways).filter(Objects::nonNull).map(KafkaGateway::bootstrapServers)
            .collect(Collectors.joining(","));
    }

    /** Creates a topic through the native API of member 0. */
    public Topic createTopic(final String name, final int partitions) throws Exception
    {
        return Topics.on(node(0).logs()).create(name, partitions).get(AWAIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Waits until every member's copy of the catalog is current. As in Kafka, brokers learn of changes later. */
    public void awaitCatalog() throws Exception
    {
        final long revision = node(0).localMember().catalog().latestRevision().get(AWAIT_SECONDS, TimeUnit.SECONDS);
        await("the copies of the catalog",
            () -> IntStream.range(0, ports.length)
            .allMatch(id -> node(id).localMember().catalog().revision() >= revision));
    }

    /** The settings alternate between names and values. */
    public KafkaProducer<String, String> producer(final String... settings)
    {
        return own(new KafkaProducer<>(propertiesOf(settings), new StringSerializer(), new StringSerializer()));
    }

    public KafkaConsumer<String, String> consumer(final String... settings)
    {
        return own(new KafkaConsumer<>(propertiesOf(settings), new StringDeserializer(), new StringDeserializer()));
    }

    public Admin admin(final String... settings)
    {
        return own(Admin.create(propertiesOf(settings)));
    }

    public RawKafka raw(final int id) throws IOException
    {
        return own(new RawKafka(ports[id]));
    }

    private Properties propertiesOf(final String... settings)
    {
        final Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", bootstrapServers());
        for (int index = 0; index < settings.length; index += 2)
        {
            properties.setProperty(settings[index], settings[index + 1]);
        }
        return properties;
    }

    private synchronized <T extends AutoCloseable> T own(final T client)
    {
        clients.add(client);
        return client;
    }

    /** Polls until the consumer has returned at least this many records. */
    public static List<ConsumerRecord<String, String>> poll(
        final KafkaConsumer<String, String> consumer, final int count) throws Exception
    {
        final List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await(count + " records", () ->
        {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    public static void await(final String what, final Callable<Boolean> condition) throws Exception
    {
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(AWAIT_SECONDS), "waited for " + what);
            POLLING.idle();
        }
    }

    /** Closes the clients that have been opened so far. */
    public synchronized void closeClients()
    {
        CloseHelper.quietCloseAll(clients);
        clients.clear();
    }

    @Override
    public void close()
    {
        closeClients();
        CloseHelper.closeAll(gateways);
        members.close();
    }
}
