// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.http.Addresses;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.tools.GatewayMain;
import io.synod.tools.cluster.GatewayCommand;
import io.synod.tools.cluster.GatewayOptions;
import io.synod.tree.TreeMachine;
import io.synod.zookeeper.GatewayConfig;
import io.synod.zookeeper.ZooKeeperGateway;

/** Runs a gateway for ZooKeeper's clients in the foreground. */
@Command(
    name = "synod zookeeper",
    subcommands = ImportCommand.class,
    description = {
        "Lets ZooKeeper's clients use Synod, until you press Ctrl-C or kill it.",
        "Without options it starts a cluster of one member in a temporary directory, to try things."
    },
    footer = {
        "",
        "Examples:",
        "  synod zookeeper",
        "  zkCli.sh -server 127.0.0.1:2181 create /hello world",
        "With three members, each with its own --id, --dir and --listen:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod zookeeper --id 0 --members $M --dir data/0 --listen 127.0.0.1:2181",
        "Beside them, as a client:",
        "  synod zookeeper --members $M --listen 127.0.0.1:12181",
        "",
        "Exit codes: 0 you asked it to end; 2 its options, its address or its directory cannot work; 4 its member " +
            "was removed from the cluster; 75 see --service; 127 it has ended by a fault."
    })
public final class ZooKeeperCommand extends GatewayCommand
{
    static final String EXAMPLE = "127.0.0.1:2181";

    @Option(
        names = "--listen",
        paramLabel = "HOST:PORT",
        description = "Where ZooKeeper's clients connect. Default: " + EXAMPLE + ".")
    private String listen = EXAMPLE;

    @Option(
        names = "--super-digest",
        paramLabel = "NAME:HASH",
        description = "Lets a client do everything that proves this identity, as ZooKeeper's superDigest. Default: " +
            "nobody may.")
    private String superDigest;

    @Option(
        names = "--admin",
        paramLabel = "HOST:PORT",
        description = "Answers the HTTP commands of ZooKeeper's admin server there, as in " +
            ZooKeeperBeside.ADMIN_EXAMPLE + ", those that only show things. Everybody who reaches the address sees " +
            "them. Default: nowhere.")
    private String admin;

    @Option(
        names = "--max-session-timeout",
        paramLabel = "SECONDS",
        description = "The greatest timeout that a session gets, as ZooKeeper's maxSessionTimeout, but in seconds. " +
            "Give all gateways the same. Default: 40.")
    private Integer maxTimeoutSeconds;

    @Mixin
    private GatewayOptions options = new GatewayOptions();

    private final TreeMachine tree = new TreeMachine();
    private ZooKeeperGateway gateway;

    /**
     * Ends the process with the exit code of the command. The arguments are options, with or without the name of the
     * command before them; or {@code node} and the options of that command, which may have {@code --zookeeper} here.
     */
    public static void main(final String[] args)
    {
        GatewayMain.run("zookeeper", ZooKeeperCommand::new, args);
    }

    @Override
    protected InetSocketAddress address()
    {
        return Addresses.parse("--listen", listen, EXAMPLE);
    }

    @Override
    protected ReplicatedStateMachine newMachine()
    {
        return ZooKeeperGateway.host(tree);
    }

    @Override
    protected OrderedLog connect(final ClientConfig config)
    {
        return SynodClient.connect(config);
    }

    @Override
    protected int serve(final InetSocketAddress address, final OrderedLog log) throws IOException
    {
        GatewayConfig config = ZooKeeperBeside.with(options, GatewayConfig.listen(address))
            .withSuperDigest(superDigest).withAdmin(ZooKeeperBeside.adminAddress("--admin", admin));
        if (maxTimeoutSeconds != null)
        {
            config = config.withMaxSessionTimeout(Duration.ofSeconds(maxTimeoutSeconds));
        }
        gateway = log instanceof SynodNode node ? ZooKeeperGateway.start(config, node, tree) :
            ZooKeeperGateway.start(config, (SynodClient)log);
        return gateway.port();
    }

    @Override
    protected String example(final String endpoint)
    {
        return options.isEncrypted() ? null : "zkCli.sh -server " + endpoint + " create /hello world";
    }

    @Override
    protected CompletableFuture<?> status()
    {
        return gateway.status();
    }

    @Override
    protected String state()
    {
        return "tree";
    }

    @Override
    protected void stopServing()
    {
        if (gateway != null)
        {
            gateway.close();
        }
    }
}
