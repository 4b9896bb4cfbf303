// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.support.Daemon;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cli.ServiceCommand;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.ToolCommand;

import static io.synod.tools.cluster.GatewayFlags.with;

/** The command {@code synod node}, which runs a {@link Server} with a member. */
@Command(
    name = "node",
    description = {
        "Runs one member of a cluster, with any gateways, until it is stopped.",
        "A new cluster starts once all its members have met. SIGHUP reloads the options file."
    },
    footer = {
        "",
        "Example on one machine, with a terminal, an --id and a --dir for each member:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod node --id 0 --dir data/0 --members $M",
        "",
        "A single member that serves Kafka clients:",
        "  synod node --id 0 --dir data --members 0=127.0.0.1:20110 --kafka 127.0.0.1:9092",
        "",
        "All options are listed in docs/reference/options.md.",
        "",
        "Exit codes: 0 stopped on request; 2 an option, address or directory is unusable; 4 the member was removed " +
            "from the cluster; 75 see --service; 127 a disk failure or an internal error, which 'synod status --dir " +
            "DIR' shows."
    })
public final class NodeCommand extends ToolCommand implements ServiceCommand
{
    @Option(
        names = "--durability",
        paramLabel = "MODE",
        description = "When a member acknowledges a command. flushed (default): after fsync. written: without " +
            "fsync, which survives killed processes but not a power failure.")
    private String durability;

    @Option(
        names = "--idle",
        paramLabel = "MODE",
        description = "What idle threads do. backoff (default): they sleep. yield: they never sleep. spin: each " +
            "occupies a core.")
    private String idleMode;

    @Option(
        names = "--priority",
        paramLabel = "0-8",
        description = "Members with a lower number are preferred as leader. Default: 0.")
    private String priority;

    @Option(
        names = "--join",
        description = "If --dir is empty, asks an existing cluster to admit this member. Then run 'synod member " +
            "add' for a new member, or 'synod member replace' for one that has lost its disk.")
    private boolean isJoining;

    @Option(
        names = "--auto-replace",
        description = "If --dir is empty because its disk was lost, this member rejoins automatically. List a " +
            "disk that can be mounted late in /etc/fstab.")
    private boolean isAutoReplace;

    @Option(
        names = "--start-by-majority",
        description = "Forms a new cluster with a majority that includes the member with the lowest id, and admits " +
            "the others when they start. Default: waits for all members.")
    private boolean isStartedByMajority;

    @Option(
        names = "--open",
        description = "Lets a member without credentials, and its gateways, serve the network. Anyone who can reach " +
            "them has all rights.")
    private boolean isOpen;

    @Option(
        names = "--listen",
        paramLabel = "HOST[:PORT]",
        description = "The member's UDP address to bind, if it differs from the one in --members, as in a container " +
            "or behind NAT. 0.0.0.0 binds all interfaces. Unlike in 'synod etcd' and 'synod zookeeper', this is not " +
            "a gateway's TCP address: see --etcd, --zookeeper and --kafka.")
    private String listen;

    @Option(
        names = "--http",
        paramLabel = "HOST:PORT",
        description = "Serves the status page, /metrics, /livez and /readyz, as at 127.0.0.1:9190. With " +
            "credentials, the status page needs a token. Default: no HTTP.")
    private String http;

    @Option(
        names = "--etcd",
        paramLabel = "HOST:PORT",
        description = "Serves etcd clients at this TCP address. Enable it on all members, because they store the keys.")
    private String etcd;

    @Option(
        names = "--client-urls",
        paramLabel = "ID=URL",
        split = ",",
        description = "With --etcd: the members' gateway URLs, which etcd clients get in the member list, as in " +
            "0=http://10.0.0.1:2379,1=... Default: this gateway only.")
    private Map<Integer, String> clientUrls;

    @Option(
        names = "--zookeeper",
        paramLabel = "HOST:PORT",
        description = "Serves ZooKeeper clients at this TCP address. Enable it on all members before the first " +
            "client connects, because they store the tree.")
    private String zookeeper;

    @Option(
        names = "--zookeeper-admin",
        paramLabel = "HOST:PORT",
        description = "With --zookeeper: serves the read-only HTTP commands of ZooKeeper's admin server, as at " +
            "127.0.0.1:8080. Default: none.")
    private String zookeeperAdmin;

    @Option(
        names = "--zookeeper-max-session-timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "With --zookeeper: the upper limit of session timeouts. Set the same value on all members. " +
            "Default: 40s.")
    private Long zookeeperMaxTimeoutNs;

    @Option(
        names = "--kafka",
        paramLabel = "HOST:PORT",
        description = "Serves Kafka clients at this TCP address, and enables named logs. Members without it need " +
            "namedLogs=true.")
    private String kafka;

    @Option(
        names = "--kafka-advertise",
        paramLabel = "HOST:PORT",
        description = "With --kafka: the address that clients are told to connect to, as needed behind NAT. " +
            "Default: that address, with the member's host in place of 0.0.0.0.")
    private String kafkaAdvertised;

    @Mixin
    private GatewayFlags gatewayFlags = new GatewayFlags();

    @Option(names = "--service", description = HELP)
    private boolean isService;

    @Option(names = "--until-stdin-closes", hidden = true)
    private boolean isTiedToStdin;

    @Mixin
    private MemberSettings settings = new MemberSettings();

    @Override
    public Integer call() throws InterruptedException
    {
        final Server server = new Server(commandLine(), out(), this::readOptions);
        if (isTiedToStdin)
        {
            Daemon.start("synod-stdin", () ->
            {
                awaitEndOfStdin();
                server.requestStop();
            });
        }
        return server.run();
    }

    @Override
    public boolean isService()
    {
        return isService;
    }

    ServerOptions readOptions()
    {
        final ServerOptions options = ServerOptions.ofMember(settings.read(memberFlags()), this::applyGatewayFlags);
        settings.checkGatewayFlags(options.gateways());
        final List<GatewayKind> kinds = options.kinds();
        requireGateway(kinds.contains(GatewayKind.ETCD), "--etcd 127.0.0.1:2379", "--client-urls");
        requireGateway(kinds.contains(GatewayKind.ZOOKEEPER), "--zookeeper 127.0.0.1:2181",
            "--zookeeper-admin", "--zookeeper-max-session-timeout");
        requireGateway(kinds.contains(GatewayKind.KAFKA), "--kafka 127.0.0.1:9092", "--kafka-advertise");
        requireGateway(!kinds.isEmpty(), "--etcd 127.0.0.1:2379, --zookeeper 127.0.0.1:2181 or --kafka 127.0.0.1:9092",
            "--cert-file", "--key-file", "--trusted-ca-file", "--client-cert-auth");
        if (!kinds.contains(GatewayKind.ETCD))
        {
            warnIgnored("without --etcd", "--cors");
        }
        return options;
    }

    /** Rejects flags for a gateway that is not enabled. An options file, in contrast, may configure such a gateway. */
    private void requireGateway(final boolean isEnabled, final String example, final String... flags)
    {
        for (final String flag : flags)
        {
            if (!isEnabled && commandLine().getParseResult().hasMatchedOption(flag))
            {
                throw new ConfigException(flag + " is for a gateway that is not enabled: add " + example);
            }
        }
    }

    private Map<String, String> memberFlags()
    {
        final Map<String, String> options = new HashMap<>();
        options.put("durability", durability);
        options.put("idleMode", idleMode);
        options.put("priority", priority);
        options.put("http", http);
        options.put("listen", listen);
        options.put("open", isOpen ? "true" : null);
        options.put("join", isJoining ? "true" : null);
        options.put("autoReplace", isAutoReplace ? "true" : null);
        options.put("startByMajority", isStartedByMajority ? "true" : null);
        return options;
    }

    private OptionValues applyGatewayFlags(final OptionValues given)
    {
        OptionValues values = with(gatewayFlags.applyTo(given), GatewayOptions.ETCD_LISTEN, "--etcd", etcd);
        values = with(values, GatewayOptions.ETCD_CLIENT_URLS, "--client-urls", clientUrls);
        values = with(values, GatewayOptions.KAFKA_LISTEN, "--kafka", kafka);
        values = with(values, GatewayOptions.KAFKA_ADVERTISE, "--kafka-advertise",
            kafkaAdvertised == null ? null : GatewayOptions.parseUnresolved("--kafka-advertise", kafkaAdvertised));
        values = with(values, GatewayOptions.ZOOKEEPER_LISTEN, "--zookeeper", zookeeper);
        values = with(values, GatewayOptions.ZOOKEEPER_ADMIN, "--zookeeper-admin", zookeeperAdmin);
        return with(values, GatewayOptions.ZOOKEEPER_MAX_SESSION_TIMEOUT, "--zookeeper-max-session-timeout",
            zookeeperMaxTimeoutNs);
    }

    /** Blocks until the standard input closes, which happens when the parent process has exited. */
    private static void awaitEndOfStdin()
    {
        try
        {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        catch (final IOException ex)
        {
            // Treat an error as the end of the input.
            return;
        }
    }
}
