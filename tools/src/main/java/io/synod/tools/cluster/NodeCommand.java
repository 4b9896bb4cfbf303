// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.ReplicatedStateMachine;
import io.synod.handle.Closing;
import io.synod.http.PageServer;
import io.synod.member.Release;
import io.synod.node.NodeConfig;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.transport.aeron.Daemon;

/** Runs a member in the foreground. */
@Command(
    name = "node",
    description = {
        "Runs one member of a cluster, until you press Ctrl-C or kill it.",
        "At its very first start it waits until it has met all other members."
    },
    footer = {
        "",
        "Example, on one machine: one terminal for each member, with its own --id and --dir:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod node --id 0 --dir data/0 --members $M",
        "",
        "Exit codes: 0 you asked it to end; 2 its options, its address or its directory cannot work; 4 it was " +
            "removed from the cluster; 75 see --service; 127 it has ended by a fault: its disk failed, or Synod " +
            "found a mistake of its own. 'synod status --dir DIR' shows the error."
    })
public final class NodeCommand extends ToolCommand implements Callable<Integer>, ServiceCommand
{
    /** A node without memory may have a fault, and no thread that could tell this one of it. */
    private static final long LOOK_INTERVAL_MS = 50;

    @Option(
        names = "--durability",
        paramLabel = "HOW",
        description = "What a member does with a command before it is accepted. flushed (default): it is forced " +
            "to the disk. written: the operating system has it; that survives killed processes, but not a power cut.")
    private String durability;

    @Option(
        names = "--idle",
        paramLabel = "HOW",
        description = "What threads do while there is no work. backoff (default): they sleep up to a millisecond. " +
            "yield: they never sleep. spin: each keeps a processor to itself.")
    private String idleMode;

    @Option(
        names = "--priority",
        paramLabel = "0-8",
        description = "Members with a lower number are preferred as leader. Default: 0.")
    private String priority;

    @Option(
        names = "--join",
        description = "Asks a cluster that exists to admit this member, if --dir is empty: for a new one, and for " +
            "one that has lost its disk. Somebody has to say 'synod member add' or 'synod member replace'.")
    private boolean isJoining;

    @Option(
        names = "--auto-replace",
        description = "If --dir is empty because its disk was lost, this member takes its old place by itself. Leave " +
            "it out where a disk can come up late.")
    private boolean isAutoReplace;

    @Option(
        names = "--start-by-majority",
        description = "The very first start of the cluster needs only a majority, with the first member of the list " +
            "in it. The others are admitted when they come. Default: it needs all members.")
    private boolean isStartedByMajority;

    @Option(
        names = "--listen",
        paramLabel = "HOST[:PORT]",
        description = "Where this member listens, if it does not have the address that --members gives to others: in " +
            "a container and behind NAT. 0.0.0.0 stands for all addresses of this machine. Default: as in --members.")
    private String listen;

    @Option(
        names = "--http",
        paramLabel = "HOST:PORT",
        description = "Serves a page that shows the cluster there, as in 127.0.0.1:9190, and /metrics for " +
            "Prometheus, /livez and /readyz. Everybody who reaches the address sees them. Default: nowhere.")
    private String http;

    @Option(
        names = "--etcd",
        paramLabel = "HOST:PORT",
        description = "Serves etcd's clients there, as 'synod etcd' does. This member keeps their keys then: give " +
            "the option to all members.")
    private String etcd;

    @Option(
        names = "--zookeeper",
        paramLabel = "HOST:PORT",
        description = "Serves ZooKeeper's clients there, as 'synod zookeeper' does. This member keeps their tree " +
            "then: give the option to all members before the first client comes.")
    private String zookeeper;

    @Option(
        names = "--zookeeper-admin",
        paramLabel = "HOST:PORT",
        description = "With --zookeeper: answers the HTTP commands of ZooKeeper's admin server there, as in " +
            "127.0.0.1:8080, those that only show things. Default: nowhere.")
    private String zookeeperAdmin;

    @Option(
        names = "--zookeeper-max-session-timeout",
        paramLabel = "SECONDS",
        description = "With --zookeeper: the greatest timeout that a session gets, as ZooKeeper's maxSessionTimeout, " +
            "but in seconds. Give all members the same. Default: 40.")
    private Integer zookeeperMaxTimeoutSeconds;

    @Option(
        names = "--client-urls",
        paramLabel = "ID=URL",
        split = ",",
        description = "With --etcd: how etcd's clients reach all members, as in 0=http://10.0.0.1:2379,1=... : " +
            "clients that ask for the members go on there. Default: they are told only this one.")
    private Map<Integer, String> clientUrls = new HashMap<>();

    @Mixin
    private GatewayOptions gatewayOptions = new GatewayOptions();

    @Option(
        names = "--service",
        description = "For service managers: ends with exit code 75 instead of 2 if it may work when it is started " +
            "again, because its address or its directory is in use, or a name is not known yet.")
    private boolean isService;

    @Option(names = "--until-stdin-closes", hidden = true)
    private boolean isTiedToStdin;

    @Mixin
    private MemberSettings settings = new MemberSettings();

    private final List<MemberGateway> gateways = new ArrayList<>();
    /** Null until it has started. */
    private volatile SynodNode running;
    private final CountDownLatch ending = new CountDownLatch(1);
    private volatile int exitCode = Exit.OK;

    @Override
    public Integer call() throws InterruptedException
    {
        final NodeSetup setup = readSetup();
        final ReplicatedStateMachine machine = prepareGateways();
        final NodeConfig config = setup.config();
        final NodeLines lines = new NodeLines(config.memberId(), out(), Clock.systemUTC());
        lines.takeLog();
        lines.say("synod " + Release.NAME + ", member " + config.memberId() + " of cluster '" +
            config.clusterName() + "' at " + config.members().address(config.memberId()).endpoint() +
            " (UDP)" + (setup.listen().isEmpty() ? "" : ", listens at " + setup.listen()) + ", process " +
            ProcessHandle.current().pid());
        Hangup.ignore(() -> onHangup(lines));
        PageServer.limitSlowClients();
        final SynodNode node = SynodNode.launch(setup, machine);
        running = node;
        Watchdog.watch(node::fault);
        startGateways(node, lines);
        node.onFault(ending::countDown);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> onExit(node), "synod-stop"));
        if (isTiedToStdin)
        {
            Daemon.start("synod-stdin", this::awaitEndOfStdin);
        }
        boolean isEnding = false;
        while (!isEnding && node.fault() == null)
        {
            isEnding = ending.await(LOOK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        return node.fault() == null ? stop(node) : onFault(node);
    }

    private NodeSetup readSetup()
    {
        final Properties properties = settings.read(options());
        return NodeSetup.load(etcd == null && zookeeper == null ? properties : GatewayOptions.longRequests(properties));
    }

    /** Uses what has changed in the file of options, as far as that is possible while the member runs. */
    private void onHangup(final NodeLines lines)
    {
        lines.say("goes on after SIGHUP, and reads its options anew");
        try
        {
            if (running != null)
            {
                running.reload(readSetup());
            }
        }
        catch (final ConfigException | IllegalStateException ex)
        {
            lines.say("keeps the options that it has: " + Mistakes.messageOf(ex));
        }
    }

    @Override
    public boolean isService()
    {
        return isService;
    }

    /** Returns null if there are to be none. */
    private ReplicatedStateMachine prepareGateways()
    {
        if (etcd == null && (!clientUrls.isEmpty() || gatewayOptions.isEncrypted() && zookeeper == null))
        {
            throw new ConfigException((clientUrls.isEmpty() ? "--cert-file" : "--client-urls") +
                " is for etcd's clients: add --etcd, which serves them, as in --etcd 127.0.0.1:2379");
        }
        if (zookeeper == null && (zookeeperAdmin != null || zookeeperMaxTimeoutSeconds != null))
        {
            throw new ConfigException(
                (zookeeperAdmin != null ? "--zookeeper-admin" : "--zookeeper-max-session-timeout") +
                " needs --zookeeper, which serves ZooKeeper's clients, as in --zookeeper 127.0.0.1:2181");
        }
        final ReplicatedStateMachine store = prepareGateway("--etcd", etcd);
        // It has the same store beside the tree.
        final ReplicatedStateMachine tree = prepareGateway("--zookeeper", zookeeper);
        return tree == null ? store : tree;
    }

    /** Returns what the member has to host for it; null if it is not wanted. */
    private ReplicatedStateMachine prepareGateway(final String option, final String address)
    {
        if (address == null)
        {
            return null;
        }
        final String jar = "synod-" + option.substring(2) + ".jar";
        final MemberGateway gateway = ServiceLoader.load(MemberGateway.class).stream().map(ServiceLoader.Provider::get)
            .filter(found -> found.option().equals(option)).findFirst().orElseThrow(() -> new ConfigException(
                option + "=" + address + " needs the gateway, which has a jar of its own: run java -jar " + jar +
                    " node with the same options, or ./synod node in the source tree"));
        gateway.useClientUrls(clientUrls);
        final ReplicatedStateMachine machine = gateway.prepare(address);
        gateway.useOptions(gatewayOptions);
        if (zookeeperAdmin != null && option.equals("--zookeeper"))
        {
            gateway.useAdmin(zookeeperAdmin);
        }
        if (zookeeperMaxTimeoutSeconds != null && option.equals("--zookeeper"))
        {
            gateway.useMaxSessionTimeout(Duration.ofSeconds(zookeeperMaxTimeoutSeconds));
        }
        gateways.add(gateway);
        return machine;
    }

    private void startGateways(final SynodNode node, final NodeLines lines)
    {
        for (final MemberGateway gateway : gateways)
        {
            try
            {
                lines.say(gateway.clients() + " connect to " + gateway.start(node));
            }
            catch (final IOException ex)
            {
                closeGateways();
                node.close();
                throw new ConfigException(Prospect.LATER, gateway.option() + "=" +
                    (gateway.option().equals("--etcd") ? etcd : zookeeper) + " cannot be used: " +
                    Mistakes.reasonOf(ex));
            }
        }
    }

    private void closeGateways()
    {
        CloseHelper.closeAll(gateways);
    }

    private Map<String, String> options()
    {
        final Map<String, String> options = new HashMap<>();
        options.put("durability", durability);
        options.put("idleMode", idleMode);
        options.put("priority", priority);
        options.put("http", http);
        options.put("listen", listen);
        options.put("join", isJoining ? "true" : null);
        options.put("autoReplace", isAutoReplace ? "true" : null);
        options.put("startByMajority", isStartedByMajority ? "true" : null);
        return options;
    }

    private int stop(final SynodNode node)
    {
        closeGateways();
        // If another thread is closing the node already, this waits for it.
        node.close();
        return exitCode;
    }

    /** Runs when the process ends, by a signal or by itself. An orderly end after a signal has exit code 0. */
    private void onExit(final SynodNode node)
    {
        Runtime.getRuntime().halt(Mistakes.stop(() -> stop(node), commandLine()));
    }

    private int onFault(final SynodNode node)
    {
        exitCode = Mistakes.exitCodeOf(node.fault(), commandLine());
        final boolean isTold = tryTell(node);
        tryClose(node);
        if (!isTold)
        {
            tryTell(node);
        }
        return exitCode;
    }

    private void tryClose(final SynodNode node)
    {
        try
        {
            Closing.closeAll(this::closeGateways, node);
        }
        catch (final Throwable ex)
        {
            // The member has ended by its fault, and the process ends too.
            return;
        }
    }

    /** Returns false if there was no memory for it: there is some when the member is closed. */
    private boolean tryTell(final SynodNode node)
    {
        try
        {
            tell(node, node.fault());
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            return false;
        }
    }

    private void tell(final SynodNode node, final Throwable fault)
    {
        final PrintWriter err = commandLine().getErr();
        err.println("synod node: member " + node.config().memberId() + " has ended by a fault: " +
            Mistakes.messageOf(fault));
        if (exitCode == Exit.FAULT)
        {
            err.println("synod node: where it happened: synod status --dir " + node.config().dataDirectory());
        }
        err.flush();
    }

    /** Stops the node when the standard input closes, because the process that has started it is gone. */
    private void awaitEndOfStdin()
    {
        try
        {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        catch (final IOException ex)
        {
            // An error counts as the end of the input.
            ending.countDown();
        }
        ending.countDown();
    }
}
