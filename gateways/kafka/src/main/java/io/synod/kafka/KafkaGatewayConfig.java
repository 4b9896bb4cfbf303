// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

import io.synod.connections.PemFiles;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.spi.ClientRights;
import io.synod.topics.Topics;

/** The options of a {@link KafkaGateway}. Instances are immutable. */
public final class KafkaGatewayConfig
{
    private static final int MAX_PORT = 65_535;
    private static final int MAX_RETENTION_DAYS = 3660;
    private static final Duration MAX_PRODUCER_EXPIRY = Duration.ofDays(366);

    private final InetSocketAddress address;
    private InetSocketAddress advertised;
    private boolean createsTopics = true;
    private int defaultPartitions = 1;
    private int maxConnections = 4096;
    private Duration producerExpiry = Duration.ofDays(1);
    private Duration offsetRetention;
    private PemFiles tls;
    private ClientRights anonymousGrants;
    private boolean isOpen;

    private KafkaGatewayConfig(final InetSocketAddress address)
    {
        this.address = address;
    }

    /**
     * Returns the defaults.
     *
     * @param address where the gateway listens. With port 0, it takes any free port.
     */
    public static KafkaGatewayConfig at(final InetSocketAddress address)
    {
        return new KafkaGatewayConfig(Objects.requireNonNull(address, "address must not be null"));
    }

    private KafkaGatewayConfig with(final Consumer<KafkaGatewayConfig> change)
    {
        final KafkaGatewayConfig copy = new KafkaGatewayConfig(address);
        copy.advertised = advertised;
        copy.createsTopics = createsTopics;
        copy.defaultPartitions = defaultPartitions;
        copy.maxConnections = maxConnections;
        copy.producerExpiry = producerExpiry;
        copy.offsetRetention = offsetRetention;
        copy.tls = tls;
        copy.anonymousGrants = anonymousGrants;
        copy.isOpen = isOpen;
        change.accept(copy);
        return copy;
    }

    private static void check(final boolean isValid, final String problem)
    {
        if (!isValid)
        {
            throw new ConfigException(problem);
        }
    }

    /**
     * Sets the address that clients are told to connect to, as needed behind NAT. The default is the address at which
     * the gateway listens. If that is a wildcard address, the member's host is advertised instead.
     */
    public KafkaGatewayConfig withAdvertisedAddress(final String host, final int port)
    {
        check(host != null && !host.isBlank() && port > 0 && port <= MAX_PORT,
            "the advertised address " + host + ":" + port + " must have a host, and a port from 1 to " + MAX_PORT);
        return with(copy -> copy.advertised = InetSocketAddress.createUnresolved(host, port));
    }

    /** Sets whether a missing topic is created on first use, if the client may create it. The default is true. */
    public KafkaGatewayConfig withAutoCreateTopics(final boolean isEnabled)
    {
        return with(copy -> copy.createsTopics = isEnabled);
    }

    /** Sets the number of partitions for a new topic if the client specifies none. The default is 1. */
    public KafkaGatewayConfig withDefaultPartitions(final int partitions)
    {
        check(partitions >= 1 && partitions <= Topics.MAX_PARTITIONS,
            "the default number of partitions is " + partitions + ", must be from 1 to " + Topics.MAX_PARTITIONS);
        return with(copy -> copy.defaultPartitions = partitions);
    }

    /** Sets how many connections can be open. Further ones are closed at once. The default is 4,096. */
    public KafkaGatewayConfig withMaxConnections(final int connections)
    {
        check(connections >= 1, "the limit of connections is " + connections + ", must be at least 1");
        return with(copy -> copy.maxConnections = connections);
    }

    /**
     * Sets how long a partition remembers an idle idempotent producer. The default is one day. A partition remembers up
     * to 10,000 producers, so shorten the expiry if more producers start within that time.
     */
    public KafkaGatewayConfig withProducerExpiry(final Duration expiry)
    {
        check(expiry != null && expiry.toSeconds() >= 1 && expiry.compareTo(MAX_PRODUCER_EXPIRY) <= 0,
            "the expiry of producers is " + expiry + ", must be from 1 second to 366 days");
        return with(copy -> copy.producerExpiry = expiry);
    }

    /**
     * Deletes a group and its offsets when it has had neither members nor commits for this long, like Kafka's {@code
     * offsets.retention.minutes}. By default, offsets never expire.
     */
    public KafkaGatewayConfig withOffsetRetention(final Duration retention)
    {
        check(retention != null && retention.toSeconds() >= 1 && retention.toDays() <= MAX_RETENTION_DAYS,
            "the retention of offsets is " + retention + ", must be from 1 second to " + MAX_RETENTION_DAYS + " days");
        return with(copy -> copy.offsetRetention = retention);
    }

    /** Null unless {@link #withOffsetRetention} was called. */
    Duration offsetRetention()
    {
        return offsetRetention;
    }

    /** Enables TLS. If the files change, new connections use the new contents. */
    public KafkaGatewayConfig withTls(final PemFiles files)
    {
        Objects.requireNonNull(files, "files must not be null");
        return with(copy -> copy.tls = files);
    }

    /**
     * Sets what clients may do without authenticating. By default they may do nothing if the member has credentials,
     * and otherwise everything.
     *
     * @param grants separated by spaces, as in {@code "produce=clicks consume=news:readers"}.
     */
    public KafkaGatewayConfig withAnonymousGrants(final String grants)
    {
        final ClientRights parsed =
            SynodNode.gatewayTools().parseGrants(Objects.requireNonNull(grants, "grants must not be null"));
        return with(copy -> copy.anonymousGrants = parsed);
    }

    /**
     * Sets whether clients may do everything without authenticating, although the member has credentials or the address
     * is not loopback. The default is false. {@link #withAnonymousGrants} takes precedence.
     */
    public KafkaGatewayConfig withOpen(final boolean isEnabled)
    {
        return with(copy -> copy.isOpen = isEnabled);
    }

    boolean isOpen()
    {
        return isOpen;
    }

    /** See {@link #withTls}. */
    public Optional<PemFiles> tls()
    {
        return Optional.ofNullable(tls);
    }

    /** Null unless {@link #withAnonymousGrants} was called. */
    ClientRights anonymousGrants()
    {
        return anonymousGrants;
    }

    /** Returns where the gateway listens. */
    public InetSocketAddress address()
    {
        return address;
    }

    /** Returns the address that was set with {@link #withAdvertisedAddress}, which is not resolved. */
    public Optional<InetSocketAddress> advertisedAddress()
    {
        return Optional.ofNullable(advertised);
    }

    /** See {@link #withAutoCreateTopics}. */
    public boolean autoCreatesTopics()
    {
        return createsTopics;
    }

    /** See {@link #withDefaultPartitions}. */
    public int defaultPartitions()
    {
        return defaultPartitions;
    }

    /** See {@link #withMaxConnections}. */
    public int maxConnections()
    {
        return maxConnections;
    }

    /** See {@link #withProducerExpiry}. */
    public Duration producerExpiry()
    {
        return producerExpiry;
    }
}
