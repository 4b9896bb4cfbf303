// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.etcd.ClusterView;
import io.synod.etcd.EtcdGateway;
import io.synod.etcd.GatewayConfig;
import io.synod.http.Addresses;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.tools.GatewayMain;
import io.synod.tools.cluster.GatewayCommand;
import io.synod.tools.cluster.GatewayOptions;

/** Runs a gateway for etcd's clients in the foreground. */
@Command(
    name = "synod etcd",
    subcommands = {ImportCommand.class, ExportCommand.class},
    description = {
        "Lets etcd's clients use Synod, until you press Ctrl-C or kill it.",
        "Without options it starts a cluster of one member in a temporary directory, to try things."
    },
    footer = {
        "",
        "Examples:",
        "  synod etcd",
        "  ETCDCTL_API=3 etcdctl put hello world",
        "With three members, each with its own --id, --dir and --listen:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod etcd --id 0 --members $M --dir data/0 --listen 127.0.0.1:2379",
        "Beside them, as a client:",
        "  synod etcd --members $M --listen 127.0.0.1:12379",
        "",
        "Exit codes: 0 you asked it to end; 2 its options, its address or its directory cannot work; 4 its member " +
            "was removed from the cluster; 75 see --service; 127 it has ended by a fault."
    })
public final class EtcdCommand extends GatewayCommand
{
    /** It would report each call that a client has given up. */
    private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

    @Option(
        names = "--listen",
        paramLabel = "HOST:PORT",
        description = "Where etcd's clients connect, with gRPC or JSON. Default: 127.0.0.1:2379.")
    private String listen = "127.0.0.1:2379";

    @Option(
        names = "--client-urls",
        paramLabel = "ID=URL",
        split = ",",
        description = "How clients reach the gateways of the members, as in 0=http://10.0.0.1:2379,1=... : clients " +
            "that ask for the members go on there. Default: only this one, if it runs a member.")
    private Map<Integer, String> clientUrls = new LinkedHashMap<>();

    @Mixin
    private GatewayOptions options = new GatewayOptions();

    private EtcdGateway gateway;

    /**
     * Ends the process with the exit code of the command. The arguments are options, with or without the name of the
     * command before them; or {@code node} and the options of that command, which may have {@code --etcd} here.
     */
    public static void main(final String[] args)
    {
        GatewayMain.run("etcd", EtcdCommand::new, args);
    }

    /** Runs the command in this process, with arguments as for {@link #main}. */
    public static int execute(final String... args)
    {
        return GatewayMain.execute("etcd", new EtcdCommand(), args);
    }

    @Override
    protected InetSocketAddress address()
    {
        GRPC_LOGGER.setLevel(Level.SEVERE);
        return Addresses.parse("--listen", listen, "127.0.0.1:2379");
    }

    @Override
    protected ReplicatedStateMachine newMachine()
    {
        return EtcdBeside.newMachine();
    }

    @Override
    protected OrderedLog connect(final ClientConfig config)
    {
        return SynodClient.connect(config);
    }

    @Override
    protected int serve(final InetSocketAddress address, final OrderedLog log) throws IOException
    {
        final ClusterView view = log instanceof SynodNode node ? ClusterView.of(node) : ClusterView.of(clusterConfig());
        gateway = EtcdGateway.start(EtcdBeside.with(options, GatewayConfig.listen(address))
            .withCluster(view.withClientUrls(clientUrls)), log);
        return gateway.port();
    }

    @Override
    protected String example(final String endpoint)
    {
        return options.isEncrypted() ? null : "ETCDCTL_API=3 etcdctl --endpoints " + endpoint + " put hello world";
    }

    @Override
    protected CompletableFuture<?> status()
    {
        return gateway.status();
    }

    @Override
    protected String state()
    {
        return "store";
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
