// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafka;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Time;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.Subscribers;

/** Benchmarks Kafka in KRaft mode. Each member process is a broker and a controller. */
public final class KafkaContender implements Contender
{
    static final String SERVERS = "bootstrap.servers";

    private static final String CLUSTER_ID = "c3lub2QtYmVuY2gta2Fma2";
    private static final int CONTROLLER_PORT = 1;
    private static final int MAX_ATTEMPTS = 600;
    private static final long RETRY_MS = 100;

    @Override
    public String name()
    {
        return "kafka";
    }

    /** The flags of Kafka's start scripts. */
    @Override
    public List<String> jvmOptions()
    {
        return List.of("-Xms1g", "-Xmx1g", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent");
    }

    @Override
    public boolean survivesItsLeader()
    {
        return false;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "acks=all, min.insync.replicas=" + majority(setup) + ", " +
            (setup.isForced() ? "fsync before each acknowledgement (flush.messages=1)" : "no fsync (its default)") +
            "; " + (setup.options().containsKey(BROADCAST) ? broadcastClients(setup) :
            "idempotent producer with the default linger.ms, or 0 with one record in flight; one consumer in a group");
    }

    private static String broadcastClients(final ClusterSetup setup)
    {
        final Map<String, Object> overrides = KafkaWriter.overrides(setup);
        return "one partition; a producer with " + (overrides.isEmpty() ? "default options" : overrides) +
            ", and for each subscriber a thread and a consumer with default options and no group";
    }

    private static int majority(final ClusterSetup setup)
    {
        return setup.members() / 2 + 1;
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        final Properties options = brokerOptions(setup, memberId);
        final Path file = Files.createDirectories(setup.directoryOf(memberId)).resolve("server.properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            options.store(writer, null);
        }
        final String[] format = {"format", "--ignore-formatted", "-t", CLUSTER_ID, "-c", file.toString()};
        if (StorageTool.execute(format, System.err) != 0)
        {
            throw new IOException("Kafka cannot format " + setup.directoryOf(memberId));
        }
        final KafkaRaftServer server = new KafkaRaftServer(KafkaConfig.fromProps(options, false), Time.SYSTEM);
        server.startup();
        // No single broker is the leader, as each leads some partitions. Report member 0 arbitrarily.
        return Member.of(() -> memberId == 0, server::shutdown);
    }

    private static Properties brokerOptions(final ClusterSetup setup, final int memberId)
    {
        final Properties options = new Properties();
        options.putAll(Map.of(
            "process.roles", "broker,controller",
            "node.id", Integer.toString(memberId),
            "controller.quorum.voters", IntStream.range(0, setup.members())
                .mapToObj(id -> id + "@" + setup.address(id, CONTROLLER_PORT)).collect(Collectors.joining(",")),
            "listeners", "PLAINTEXT://" + setup.address(memberId, 0) +
                ",CONTROLLER://" + setup.address(memberId, CONTROLLER_PORT),
            "controller.listener.names", "CONTROLLER",
            "log.dirs", setup.directoryOf(memberId).resolve("kafka").toString(),
            "min.insync.replicas", Integer.toString(majority(setup)),
            "offsets.topic.replication.factor", Integer.toString(setup.members()),
            // These two options only shorten the startup and shutdown.
            "group.initial.rebalance.delay.ms", "0",
            "controlled.shutdown.enable", "false"));
        options.put("offsets.topic.num.partitions", "1");
        // These only shorten the waits for the first cleaning, and for the space of a deleted topic.
        options.putAll(Map.of("log.cleaner.backoff.ms", "1000", "log.segment.delete.delay.ms", "1000"));
        if (setup.isForced())
        {
            options.put("log.flush.interval.messages", "1");
        }
        return options;
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return setup.options().containsKey(BROADCAST) ? new KafkaWriter(setup) : new KafkaLoad(setup).ready();
    }

    @Override
    public boolean isBroker()
    {
        return true;
    }

    @Override
    public boolean hasSubscribers()
    {
        return true;
    }

    @Override
    public Subscribers subscribe(
        final ClusterSetup setup, final int processId, final long firstNumber,
        final List<? extends Subscribers.Handler> handlers)
    {
        return new KafkaSubscribers(setup, firstNumber, handlers);
    }

    static String servers(final ClusterSetup setup)
    {
        return IntStream.range(0, setup.members()).mapToObj(id -> setup.address(id, 0))
            .collect(Collectors.joining(","));
    }

    static void createTopics(final String servers, final List<String> names, final int partitions, final int replicas)
        throws Exception
    {
        createTopics(servers, names, partitions, replicas, Map.of());
    }

    static void createTopics(
        final String servers, final List<String> names, final int partitions, final int replicas,
        final Map<String, String> configs) throws Exception
    {
        try (Admin admin = Admin.create(Map.<String, Object>of(SERVERS, servers)))
        {
            admin.createTopics(
                names.stream().map(name -> new NewTopic(name, partitions, (short)replicas).configs(configs)).toList())
                .all().get(1, TimeUnit.MINUTES);
            awaitLeaders(admin, names.stream()
                .flatMap(name -> IntStream.range(0, partitions).mapToObj(index -> new TopicPartition(name, index)))
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest())));
        }
    }

    static void deleteTopic(final String servers, final String name) throws Exception
    {
        try (Admin admin = Admin.create(Map.<String, Object>of(SERVERS, servers)))
        {
            admin.deleteTopics(List.of(name)).all().get(1, TimeUnit.MINUTES);
        }
    }

    /**
     * Waits until the leader of each new partition responds. If a broker rejected a producer's first batch but accepted
     * its second, the first would be retried until it expires.
     */
    private static void awaitLeaders(final Admin admin, final Map<TopicPartition, OffsetSpec> ends) throws Exception
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                admin.listOffsets(ends).all().get(1, TimeUnit.MINUTES);
                return;
            }
            catch (final ExecutionException ex)
            {
                if (attempt == MAX_ATTEMPTS || !(ex.getCause() instanceof RetriableException))
                {
                    throw ex;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }
}
