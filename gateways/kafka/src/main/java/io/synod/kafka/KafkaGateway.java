// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.connections.CurrentTls;
import io.synod.connections.Exposure;
import io.synod.connections.PemFiles;
import io.synod.kafka.admin.ConfigsApi;
import io.synod.kafka.admin.DeleteRecordsApi;
import io.synod.kafka.admin.LogDirsApi;
import io.synod.kafka.admin.TopicPolicy;
import io.synod.kafka.admin.TopicsApi;
import io.synod.kafka.cluster.Broker;
import io.synod.kafka.cluster.Brokers;
import io.synod.kafka.cluster.KafkaTopic;
import io.synod.kafka.cluster.Leaders;
import io.synod.kafka.cluster.MetadataApi;
import io.synod.kafka.cluster.TopicCache;
import io.synod.kafka.groups.GroupApis;
import io.synod.kafka.net.KafkaServer;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.kafka.protocol.Throttle;
import io.synod.kafka.records.EpochEndsApi;
import io.synod.kafka.records.FetchApi;
import io.synod.kafka.records.ListOffsetsApi;
import io.synod.kafka.records.ProduceApi;
import io.synod.kafka.records.Scans;
import io.synod.kafka.records.TimeIndexes;
import io.synod.kafka.security.Authenticator;
import io.synod.kafka.transactions.OpenTransactions;
import io.synod.kafka.transactions.ProducersApi;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.spi.LocalMember;
import io.synod.support.BackgroundLog;
import io.synod.topics.Topics;

/**
 * Serves Kafka clients from a member that runs with {@code namedLogs=true}. Clients see it as the broker with the
 * member's id, and the gateways of the other members are the other brokers.
 * <pre>{@code
 * KafkaGateway gateway = KafkaGateway.start(node, KafkaGatewayConfig.at(new InetSocketAddress("127.0.0.1", 9092)));
 * }</pre>
 * Close the gateway before its member.
 */
public final class KafkaGateway implements AutoCloseable
{
    /** The gateway's components, in the order in which they must be closed. */
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Apis apis = new Apis();
    private final MemoryBudget recordMemory = new MemoryBudget();
    private final KafkaServer server;
    private final Brokers brokers;

    private KafkaGateway(final SynodNode node, final KafkaGatewayConfig config) throws IOException
    {
        final NamedLogs logs = node.logs();
        final LocalMember member = node.localMember();
        final MemoryBudget responseMemory = new MemoryBudget();
        final CurrentTls tls = config.tls().map(files -> new CurrentTls(files, UnaryOperator.identity())).orElse(null);
        final Authenticator authenticator =
            new Authenticator(member::keys, config.anonymousGrants(), config.isOpen(), tls != null);
        final Throttle throttle = new Throttle(member::clientLimits);
        server = new KafkaServer(config.address(), config.maxConnections(), apis, responseMemory, tls, session ->
        {
            session.throttle(throttle);
            session.memoryLoad(this::memoryLoad);
            authenticator.onConnect(session);
        });
        try
        {
            own(authenticator).addTo(apis);
            parts.push(member.addMetrics(server.traffic()::visit)::run);
            final TopicCache topics = new TopicCache(logs, member.catalog());
            brokers = own(new Brokers(logs, brokerOf(node, config, server.port())));
            final Leaders leaders = new Leaders(node, brokers);
            new MetadataApi(brokers, leaders, topics, config.autoCreatesTopics() ?
                name -> Topics.on(logs).create(
                    name, config.defaultPartitions(), KafkaTopic.withNewId(LogOptions.defaults())) : null).addTo(apis);
            final int maxRecordBytes = node.setup().maxCommandLength();
            final TimeIndexes times = new TimeIndexes(leaders);
            final OpenTransactions transactions = new OpenTransactions(brokers, topics);
            own(new ProduceApi(topics, leaders, transactions, node.setup().limits(), config.producerExpiry(),
                recordMemory, this::memoryLoad, server.traffic(), times)).addTo(apis);
            final Scans scans = new Scans(SystemNanoClock.INSTANCE);
            parts.push(member.addMetrics(scans::visit)::run);
            own(new FetchApi(topics, leaders, responseMemory, scans)).addTo(apis);
            own(new ListOffsetsApi(logs, topics, leaders, times, transactions, scans)).addTo(apis);
            new EpochEndsApi(topics).addTo(apis);
            new ProducersApi(topics, transactions).addTo(apis);
            final TopicPolicy policy = new TopicPolicy(
                config.defaultPartitions(), config.autoCreatesTopics(), maxRecordBytes);
            new TopicsApi(node, brokers, topics, policy).addTo(apis);
            new ConfigsApi(node, brokers, topics, policy, listenerOf(node, config)).addTo(apis);
            new DeleteRecordsApi(logs, topics).addTo(apis);
            new LogDirsApi(node, topics).addTo(apis);
            final GroupApis groups = own(new GroupApis(
                logs, brokers, leaders, topics, config.offsetRetention(), node.setup().maxCommandLength()));
            groups.addTo(apis);
            parts.push(member.addMetrics(groups.transactionMetrics()::visit)::run);
            brokers.start();
            server.start();
            warnIfUnencrypted(node, config);
        }
        catch (final RuntimeException | Error ex)
        {
            close();
            throw ex;
        }
    }

    /**
     * Starts a gateway. It does not wait for the cluster: clients that connect early wait instead.
     *
     * @throws IOException     if the address cannot be bound.
     * @throws ConfigException if the member runs without named logs, the TLS files cannot be used, or anonymous
     *     clients could reach the gateway over the network although neither it nor its member is declared open.
     */
    public static KafkaGateway start(final SynodNode node, final KafkaGatewayConfig config) throws IOException
    {
        Objects.requireNonNull(config, "config must not be null");
        if (!node.hostsNamedLogs())
        {
            throw new ConfigException("the Kafka gateway needs named logs: start all members with namedLogs=true");
        }
        checkExposure(node.localMember(), config);
        return new KafkaGateway(node, config);
    }

    private static void checkExposure(final LocalMember member, final KafkaGatewayConfig config)
    {
        final boolean restrictsClients = member.keys().isPresent() || config.anonymousGrants() != null ||
            config.tls().map(PemFiles::authorities).isPresent();
        final Optional<String> reason = new Exposure(member.keys().isPresent(), member.isOpen(), config.isOpen())
            .reasonToAuthenticate(config.address());
        if (reason.isPresent() && !restrictsClients)
        {
            throw new ConfigException("the Kafka gateway must authenticate its clients, because " + reason.get() +
                ". Give the cluster credentials, or require client certificates with gateway.trustedCaFile, or let " +
                "everyone read and delete all topics with kafka.open=true");
        }
    }

    private <T extends AutoCloseable> T own(final T part)
    {
        parts.push(part);
        return part;
    }

    private String listenerOf(final SynodNode node, final KafkaGatewayConfig config)
    {
        return (node.localMember().keys().isPresent() ? "SASL_" : "") +
            (config.tls().isPresent() ? "SSL" : "PLAINTEXT") + "://" + bootstrapServers();
    }

    private static void warnIfUnencrypted(final SynodNode node, final KafkaGatewayConfig config)
    {
        if (!config.address().getAddress().isLoopbackAddress() && config.tls().isEmpty() &&
            node.localMember().keys().isPresent())
        {
            BackgroundLog.warn("member " + node.setup().memberId() + ": the Kafka gateway does not use TLS, so its " +
                "records are not encrypted: set gateway.certFile and gateway.keyFile");
        }
    }

    private static Broker brokerOf(final SynodNode node, final KafkaGatewayConfig config, final int port)
    {
        final int id = node.setup().memberId();
        final InetSocketAddress bound = config.address();
        return config.advertisedAddress().map(address -> new Broker(id, address.getHostString(), address.getPort()))
            .orElseGet(() -> new Broker(id, bound.getAddress().isAnyLocalAddress() ?
            node.setup().address().host() : bound.getHostString(), port));
    }

    /** Returns the port at which the gateway listens. */
    public int port()
    {
        return server.port();
    }

    /** Returns the advertised address as {@code host:port}, for a client's {@code bootstrap.servers}. */
    public String bootstrapServers()
    {
        final Broker self = brokers.self();
        return (self.host().contains(":") ? "[" + self.host() + "]" : self.host()) + ":" + self.port();
    }

    /** Returns a future that completes when the cluster has a leader and this gateway has registered as a broker. */
    public CompletableFuture<Void> ready()
    {
        return brokers.registered();
    }

    /** Returns the table of request types that this gateway serves. */
    Apis apis()
    {
        return apis;
    }

    /** Returns the budget for records that are not acknowledged yet. */
    MemoryBudget recordMemory()
    {
        return recordMemory;
    }

    private double memoryLoad()
    {
        return Math.max(recordMemory.load(), server.requestLoad());
    }

    /** Closes all connections. The member keeps running, and other gateways take over serving the partitions. */
    @Override
    public synchronized void close()
    {
        server.close();
        CloseHelper.quietCloseAll(parts);
        parts.clear();
    }
}
