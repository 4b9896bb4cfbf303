// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.support.FileTrees;
import io.synod.tools.cli.ClusterOptions;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cli.LocalPorts;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.ServiceCommand;
import io.synod.tools.cli.ToolCommand;

/**
 * The base of {@code synod etcd} and {@code synod zookeeper}, with the flags that they share. Each runs its gateway in
 * a {@link Server}, in one of three modes: next to a member in the same process, as a client of remote members, or, if
 * no cluster is specified, on a single-member <em>trial</em> cluster.
 * <p>
 * The standard output has only the command's own few lines, which scripts read. Log messages go to the standard error.
 */
public abstract class GatewayCommand extends ToolCommand implements ServiceCommand
{
    /** The end of the help text of {@code --listen}. */
    protected static final String LISTEN_HELP =
        " Unlike in 'synod node', this is not the member's UDP address: for that, use --set listen=HOST.";

    /** The end of the help text of the command. */
    public static final String EXIT_CODES = "Exit codes: 0 stopped on request; 2 an option, address or directory " +
        "is unusable; 4 its member was removed from the cluster; 75 see --service; 127 a disk failure or an internal " +
        "error.";

    private static final int LEADER_SECONDS = 10;

    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "Runs this member of --members in the same process. Default: the gateway connects to the " +
            "members as a client.")
    private Integer id;

    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description = "Where the member stores its data. Default, without --members: a temporary directory that is " +
            "deleted at exit, which only a gateway on loopback may use.")
    private Path directory;

    @Option(
        names = "--open",
        description = "Serves anonymous clients on the network. With --id, this sets the member's option open. " +
            "Otherwise it also applies if the cluster has credentials.")
    private boolean isOpen;

    @Option(names = "--service", description = HELP)
    private boolean isService;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private GatewayFlags gatewayFlags = new GatewayFlags();

    private final GatewayKind kind;

    protected GatewayCommand(final GatewayKind kind)
    {
        this.kind = kind;
    }

    /** Overrides options with the flags that only this command has. */
    protected abstract OptionValues applyFlags(OptionValues values);

    /** Returns an example client command that the user can try against this endpoint, which has no TLS. */
    protected abstract String example(String endpoint);

    @Override
    public final Integer call() throws InterruptedException
    {
        return new Server(commandLine(), commandLine().getErr(), new GatewayFront()).run();
    }

    @Override
    public final boolean isService()
    {
        return isService;
    }

    private OptionValues applyAllFlags(final OptionValues given)
    {
        final OptionValues flagged = applyFlags(gatewayFlags.applyTo(given));
        final OptionValues values = isOpen && id == null ? flagged.with(kind.open, "--open", true) : flagged;
        return values.isSet(kind.listen) ? values : values.with(kind.listen, "--listen", kind.usualAddress);
    }

    private String name()
    {
        return commandLine().getCommandSpec().qualifiedName();
    }

    private void print(final String line)
    {
        out().println(name() + ": " + line);
    }

    /** Chooses the mode (member, client or single-member trial cluster), and prints the command's messages. */
    private final class GatewayFront implements Server.Front
    {
        private volatile Path temporary;
        /** The options of the single-member trial cluster, which a reload reuses; null in the other modes. */
        private ServerOptions trial;
        private boolean usesTls;

        @Override
        public ServerOptions readOptions()
        {
            final ServerOptions options = trial == null ? read() : trial;
            cluster.checkGatewayFlags(options.gateways());
            if (!options.kinds().contains(GatewayKind.ETCD))
            {
                warnIgnored("without an etcd gateway", "--cors");
            }
            usesTls = GatewayOptions.usesTls(options.gateways());
            return options;
        }

        private ServerOptions read()
        {
            final Properties given = cluster.given();
            final Properties ofGateways = GatewayOptions.takeFrom(given);
            if (Stream.of("--members", "--config").noneMatch(commandLine().getParseResult()::hasMatchedOption) &&
                (given.isEmpty() || !commandLine().getParseResult().hasMatchedOption("--set")))
            {
                trial = readTrial(ofGateways);
                requireDurableUnlessLocal(trial);
                warnIgnored("without --members, by the cluster of one", "--cluster-name", "--response-host");
                return trial;
            }
            if (id != null)
            {
                warnIgnored("with --id: it is for clients", "--response-host");
                final Properties member = cluster.toMember(id, directory);
                if (isOpen)
                {
                    member.setProperty("open", "true");
                }
                return ServerOptions.ofMember(member, GatewayCommand.this::applyAllFlags);
            }
            if (directory != null)
            {
                throw new ConfigException("--dir=" + directory + " is for a member: add --id to run one");
            }
            for (final GatewayKind other : GatewayKind.values())
            {
                if (other != kind && cluster.isSetOnCommandLine(other.listen.name()))
                {
                    printError("warning: --set " + other.listen.name() + " is ignored without --id");
                }
            }
            return ServerOptions.ofClient(cluster.toConfig(), kind, ofGateways, GatewayCommand.this::applyAllFlags);
        }

        private ServerOptions readTrial(final Properties options)
        {
            if (id != null)
            {
                throw new ConfigException("--id=" + id + " needs --members, as in " +
                    "--members 0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130");
            }
            if (commandLine().getParseResult().hasMatchedOption("--keys"))
            {
                throw new ConfigException("--keys needs --members: to run one member with credentials, add " +
                    "--id 0 --members 0=127.0.0.1:20110 --dir data");
            }
            temporary = directory == null ? makeTemporary() : null;
            options.putAll(Map.of("memberId", "0", "members", LocalPorts.members(1), "logLevel", "warning",
                "dataDirectory", (directory == null ? temporary.resolve("0") : directory).toString()));
            return ServerOptions.ofMember(options, GatewayCommand.this::applyAllFlags);
        }

        private void requireDurableUnlessLocal(final ServerOptions options)
        {
            for (final GatewayKind each : options.kinds())
            {
                if (temporary != null && !each.address(options.gateways()).getAddress().isLoopbackAddress())
                {
                    throw new ConfigException(each.setting(options.gateways()) + " is not a loopback address, and " +
                        "the clients' data would be deleted at exit: name a directory with --dir");
                }
            }
        }

        private Path makeTemporary()
        {
            try
            {
                return Files.createTempDirectory(name().replace(' ', '-'));
            }
            catch (final IOException ex)
            {
                throw new ConfigException(
                    "cannot create a temporary directory, " + Mistakes.reasonOf(ex) + ": name a directory with --dir");
            }
        }

        @Override
        public boolean isTrial()
        {
            return trial != null;
        }

        @Override
        public void onListening(final GatewayKind listening, final String endpoint, final NodeLogFormat log)
        {
            if (listening != kind)
            {
                log.printListening(listening, endpoint);
                return;
            }
            // Scripts wait for this line.
            print("listening on " + endpoint + (temporary == null ? "" : ", data in " + temporary + " until it ends") +
                (usesTls ? "" : ". Try: " + example(endpoint)));
        }

        @Override
        public void onStarted(final MemberGateway gateway) throws InterruptedException
        {
            try
            {
                if (gateway.kind() == kind)
                {
                    gateway.status().get(LEADER_SECONDS, TimeUnit.SECONDS);
                }
            }
            catch (final TimeoutException ex)
            {
                print("no leader yet: a majority of the members must be running. 'synod doctor' shows the details");
            }
            catch (final ExecutionException ex)
            {
                if (ex.getCause() instanceof ConfigException mistake)
                {
                    // For instance, credentials without the right to read.
                    throw mistake;
                }
                throw new ConfigException("the members host no " + kind.state + ", only a log: start them with '" +
                    name() + " --id 0 --members ... --dir ...'. Their response: " + ex.getCause().getMessage());
            }
        }

        @Override
        public void onStopped()
        {
            if (temporary != null && !FileTrees.tryDelete(temporary))
            {
                System.err.println(name() + ": " + temporary + " could not be deleted");
            }
        }
    }
}
