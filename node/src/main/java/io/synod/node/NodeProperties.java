// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.Set;

import io.synod.client.ClientTimes;
import io.synod.member.LogLevel;
import io.synod.retention.RetentionConfig;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.server.ClientLimits;
import io.synod.transport.aeron.TransportConfig;

/**
 * Maps options to configuration records. An option has the name of the record's component without its unit, with the
 * name of the record before it if that is a part of another: {@code timing.heartbeatInterval=50ms}.
 */
final class NodeProperties
{
    private static final String MEMBERS_EXAMPLE = "0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130";

    /** Options that {@link NodeConfig} has no room for, beside those of retention. */
    private static final Set<String> NEWER = Set.of(
        "join", "autoReplace", "startByMajority", "readLease", "http", "listen", "clients.commandsPerSecond",
        "clients.bytesPerSecond", "logLevel");

    private NodeProperties()
    {
    }

    static NodeConfig node(final Properties properties)
    {
        final PropertyReader reader = new PropertyReader(properties);
        final String members = reader.required("members", MEMBERS_EXAMPLE);
        reader.required("memberId", "0");
        final int memberId = reader.number("memberId", 0);
        final Path dataDirectory = Options.path(
            "dataDirectory", reader.required("dataDirectory", "data/member-0"));
        final NodeConfig defaults = NodeConfig.defaults(memberId, members, dataDirectory);
        final NodeConfig config = new NodeConfig(
            memberId,
            defaults.members(),
            dataDirectory,
            reader.text("clusterName", defaults.clusterName()),
            timing(reader, defaults.timing()),
            limits(reader, defaults.limits()),
            reader.number("priority", defaults.priority()),
            reader.choice("durability", defaults.durability()),
            reader.number("segmentLength", defaults.segmentLength()),
            transport(reader, defaults.transport()),
            reader.durationNs("sessionTimeout", defaults.sessionTimeoutNs()),
            reader.number("maxConnections", defaults.maxConnections()),
            reader.choice("idleMode", defaults.idleMode()));
        reader.refuseUnknown();
        return config;
    }

    static NodeSetup setup(final Properties properties)
    {
        final Properties older = new Properties();
        final Properties newer = new Properties();
        properties.stringPropertyNames().forEach(
            name -> (isNewer(name) ? newer : older).setProperty(name, properties.getProperty(name)));
        final NodeConfig config = node(older);
        final PropertyReader reader = new PropertyReader(newer);
        final RetentionConfig retention = retention(reader, RetentionConfig.all());
        final boolean isJoining = reader.choice("join", Answer.FALSE) == Answer.TRUE;
        final boolean isAutoReplace = reader.choice("autoReplace", Answer.FALSE) == Answer.TRUE;
        final boolean isByMajority = reader.choice("startByMajority", Answer.FALSE) == Answer.TRUE;
        final long readLeaseNs = reader.durationNs("readLease", 0);
        final String http = reader.text("http", "");
        final String listen = reader.text("listen", "");
        final ClientLimits clients =
            new ClientLimits(reader.rates("clients.commandsPerSecond"), reader.rates("clients.bytesPerSecond"));
        final LogLevel logLevel = reader.choice("logLevel", LogLevel.INFO);
        reader.refuseUnknown();
        return NodeSetup.of(config).withReadLease(Duration.ofNanos(readLeaseNs)).withRetention(retention)
            .withJoining(isJoining).withAutoReplace(isAutoReplace).withStartByMajority(isByMajority).withHttp(http)
            .withListen(listen).withClients(clients).withLogLevel(logLevel);
    }

    private static boolean isNewer(final String name)
    {
        return name.startsWith("retention.") || NEWER.contains(name);
    }

    /** An option that is on or off. */
    private enum Answer
    {
        TRUE, FALSE
    }

    static ClientConfig client(final Properties properties)
    {
        final PropertyReader reader = new PropertyReader(properties);
        final ClientConfig defaults = ClientConfig.defaults(reader.required("members", MEMBERS_EXAMPLE));
        final ClientConfig config = new ClientConfig(
            defaults.members(),
            reader.text("clusterName", defaults.clusterName()),
            reader.text("responseHost", defaults.responseHost()),
            times(reader, defaults.times()),
            reader.number("maxCommandLength", defaults.maxCommandLength()),
            transport(reader, defaults.transport()));
        reader.refuseUnknown();
        return config;
    }

    /** Times that are not set are derived from the heartbeat interval. */
    private static Timing timing(final PropertyReader reader, final Timing defaults)
    {
        final Timing others =
            Timing.ofHeartbeat(reader.durationNs("timing.heartbeatInterval", defaults.heartbeatIntervalNs()));
        return new Timing(
            others.heartbeatIntervalNs(),
            reader.durationNs("timing.leaderTimeout", others.leaderTimeoutNs()),
            reader.durationNs("timing.retransmitInterval", others.retransmitIntervalNs()),
            reader.durationNs("timing.diskStallLimit", others.diskStallLimitNs()),
            reader.durationNs("timing.handOverTimeout", others.handOverTimeoutNs()));
    }

    private static RetentionConfig retention(final PropertyReader reader, final RetentionConfig defaults)
    {
        return new RetentionConfig(
            reader.longNumber("retention.bytes", defaults.bytes()),
            reader.durationNs("retention.age", defaults.ageNs()),
            reader.longNumber("retention.snapshotInterval", defaults.snapshotInterval()),
            reader.longNumber("retention.subscriptionBytes", defaults.subscriptionBytes()));
    }

    private static Limits limits(final PropertyReader reader, final Limits defaults)
    {
        final int maxBatchLength = reader.number("limits.maxBatchLength", defaults.maxBatchLength());
        final int maxCommandLength = reader.number("limits.maxCommandLength", defaults.maxCommandLength());
        // Check this before the limits are compared with each other: that message would advise to raise another limit,
        // which would not help.
        NodeConfig.checkAnyFrame("limits.maxBatchLength", maxBatchLength);
        NodeConfig.checkAnyFrame("limits.maxCommandLength", maxCommandLength);
        return new Limits(
            reader.number("limits.windowSlots", defaults.windowSlots()),
            reader.longNumber("limits.windowBytes", defaults.windowBytes()),
            maxBatchLength,
            maxCommandLength,
            reader.number("limits.maxSessions", defaults.maxSessions()),
            reader.number("limits.rememberedRequests", defaults.rememberedRequests()),
            reader.number("limits.fetchSlots", defaults.fetchSlots()),
            reader.number("limits.decidedMarkSlots", defaults.decidedMarkSlots()));
    }

    private static TransportConfig transport(final PropertyReader reader, final TransportConfig defaults)
    {
        return new TransportConfig(
            reader.choice("transport.driverMode", defaults.driverMode()),
            reader.pathText("transport.driverDirectory", defaults.driverDirectory()),
            reader.number("transport.peerTermLength", defaults.peerTermLength()),
            reader.number("transport.requestTermLength", defaults.requestTermLength()),
            reader.number("transport.answersTermLength", defaults.answersTermLength()),
            reader.number("transport.commandsTermLength", defaults.commandsTermLength()),
            reader.number("transport.mtuLength", defaults.mtuLength()),
            reader.number("transport.loopbackMtuLength", defaults.loopbackMtuLength()),
            reader.number("transport.socketBufferLength", defaults.socketBufferLength()),
            reader.number("transport.receiverWindowLength", defaults.receiverWindowLength()),
            reader.pathText("keys", defaults.keys()));
    }

    private static ClientTimes times(final PropertyReader reader, final ClientTimes defaults)
    {
        return new ClientTimes(
            reader.durationNs("times.connectInterval", defaults.connectIntervalNs()),
            reader.durationNs("times.keepAliveInterval", defaults.keepAliveIntervalNs()),
            reader.durationNs("times.memberTimeout", defaults.memberTimeoutNs()),
            reader.durationNs("times.retryInterval", defaults.retryIntervalNs()));
    }
}
