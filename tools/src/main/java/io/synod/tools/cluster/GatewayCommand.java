// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

import org.agrona.IoUtil;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.http.PageServer;
import io.synod.node.ClientConfig;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;

/**
 * Runs a gateway for clients of another protocol in the foreground: with a member inside, or as a client of the
 * members. Without options it starts a cluster of one member in a temporary directory.
 */
public abstract class GatewayCommand extends ToolCommand implements Callable<Integer>, ServiceCommand
{
    private static final int LEADER_SECONDS = 10;
    /** Kept in a field, because the JDK drops a logger with its level if nothing refers to it. */
    private static final Logger NODE_LOGGER = Logger.getLogger("io.synod");

    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "Runs this one of --members inside, with the state that the gateway serves. Default: connects " +
            "to them as a client, if the gateway can.")
    private Integer id;

    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description = "Where the member inside keeps its data. Default, if it is alone: a temporary directory, " +
            "removed at the end.")
    private Path directory;

    @Option(
        names = "--service",
        description = "For service managers: ends with exit code 75 instead of 2 if it may work when it is started " +
            "again, because an address or its directory is in use, or a name is not known yet.")
    private boolean isService;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    private volatile OrderedLog log;
    /** Reads the options of the member inside; null if there is none, or it is only for a trial. */
    private volatile Supplier<NodeSetup> memberOptions;
    private Path temporary;
    /** Null as long as nothing but a signal can end this command. */
    private volatile Integer exitCode;
    private volatile boolean isStopping;

    /** Where clients are to connect, before anything is opened. */
    protected abstract InetSocketAddress address();

    /** The state that the gateway serves, for a member inside. */
    protected abstract ReplicatedStateMachine newMachine();

    /** Connects to members that run elsewhere. */
    protected abstract OrderedLog connect(ClientConfig config);

    /** Begins to serve, and returns the port. */
    protected abstract int serve(InetSocketAddress address, OrderedLog openedLog) throws IOException;

    /** A command to try with an endpoint; null if there is none. */
    protected abstract String example(String endpoint);

    /** Done when a leader answers; failed if the members have not the state that the gateway serves. */
    protected abstract CompletableFuture<?> status();

    /** What the members need, as in "a store". */
    protected abstract String state();

    /** Ends what {@link #serve} has begun, if it has. */
    protected abstract void stopServing();

    /** How to reach the members. */
    protected final ClientConfig clusterConfig()
    {
        return cluster.toConfig();
    }

    private String name()
    {
        return commandLine().getCommandSpec().qualifiedName();
    }

    @Override
    public final Integer call() throws InterruptedException
    {
        NODE_LOGGER.setLevel(Level.WARNING);
        final InetSocketAddress address = address();
        final CountDownLatch ending = new CountDownLatch(1);
        Hangup.ignore(this::onHangup);
        PageServer.limitSlowClients();
        Runtime.getRuntime().addShutdownHook(new Thread(() ->
        {
            isStopping = true;
            Runtime.getRuntime().halt(Mistakes.stop(() ->
            {
                stop();
                return exitCode == null ? Exit.OK : exitCode;
            }, commandLine()));
        }, "synod-stop"));
        try
        {
            start(address);
            if (log instanceof SynodNode node)
            {
                Watchdog.watch(node::fault);
                node.onFault(ending::countDown);
            }
            ending.await();
            final Throwable fault = ((SynodNode)log).fault();
            exitCode = Mistakes.exitCodeOf(fault, commandLine());
            commandLine().getErr().println(name() + ": the member has ended by a fault: " + fault.getMessage());
            return exitCode;
        }
        catch (final RuntimeException | Error ex)
        {
            exitCode = Mistakes.exitCodeOf(ex, commandLine());
            throw ex;
        }
    }

    @Override
    public final boolean isService()
    {
        return isService;
    }

    /** Uses what has changed in the file of options, as far as that is possible while the member runs. */
    private void onHangup()
    {
        final Supplier<NodeSetup> options = memberOptions;
        if (options == null || !(log instanceof SynodNode node))
        {
            say("goes on after SIGHUP, with the same options: start it again for others");
            return;
        }
        try
        {
            final List<String> waiting = node.reload(options.get());
            say("goes on after SIGHUP, and has read the options of its member anew" +
                (waiting.isEmpty() ? "" : ". These need a restart: " + String.join(", ", waiting)));
        }
        catch (final ConfigException | IllegalStateException ex)
        {
            say("goes on after SIGHUP with the options that it has: " + Mistakes.messageOf(ex));
        }
    }

    private void say(final String line)
    {
        out().println(name() + ": " + line);
        out().flush();
    }

    private void start(final InetSocketAddress address) throws InterruptedException
    {
        final OrderedLog opened = open();
        final int port;
        synchronized (this)
        {
            log = opened;
            try
            {
                port = serve(address, log);
            }
            catch (final IOException ex)
            {
                throw new ConfigException(Prospect.LATER, "--listen=" + address.getHostString() + ":" +
                    address.getPort() + " cannot be used: " + Mistakes.reasonOf(ex));
            }
        }
        final String endpoint = address.getHostString() + ":" + port;
        final String example = example(endpoint);
        say("listening on " + endpoint + (temporary == null ? "" : ", data in " + temporary + " until it ends") +
            (example == null ? "" : ". Try: " + example));
        if (!awaitState())
        {
            say("no leader yet: a majority of the members must run. 'synod doctor' says more");
        }
    }

    /** Returns false if nobody answers yet. */
    private boolean awaitState() throws InterruptedException
    {
        try
        {
            status().get(LEADER_SECONDS, TimeUnit.SECONDS);
            return true;
        }
        catch (final TimeoutException ex)
        {
            return false;
        }
        catch (final ExecutionException ex)
        {
            if (isStopping)
            {
                // The log was closed before it could answer.
                return true;
            }
            if (ex.getCause() instanceof ConfigException own)
            {
                // As keys without the right to ask.
                throw own;
            }
            throw new ConfigException("the members have no " + state() + ", but only a log: start them with '" +
                name() + " --id 0 --members ... --dir ...'. They say: " + ex.getCause().getMessage());
        }
    }

    private OrderedLog open()
    {
        final boolean hasCluster = Stream.of("--members", "--config", "--set")
            .anyMatch(commandLine().getParseResult()::hasMatchedOption);
        if (!hasCluster)
        {
            if (id != null)
            {
                throw new ConfigException("--id=" + id + " needs --members, which says who that is: " +
                    "--members 0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130");
            }
            temporary = directory == null ? makeTemporary() : null;
            final Properties options = new Properties();
            options.putAll(Map.of("memberId", "0", "members", FreePorts.members(1), "dataDirectory",
                (directory == null ? temporary.resolve("0") : directory).toString()));
            return SynodNode.launch(NodeSetup.load(GatewayOptions.longRequests(options)), newMachine());
        }
        if (id == null)
        {
            if (directory != null)
            {
                throw new ConfigException("--dir=" + directory + " is for a member: add --id to run one");
            }
            return connect(cluster.toConfig());
        }
        if (directory == null)
        {
            throw new ConfigException("--dir is missing: the member needs a directory, as in --dir data/" + id);
        }
        memberOptions = () -> cluster.toMember(id, directory);
        return SynodNode.launch(memberOptions.get(), newMachine());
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
                "no temporary directory can be made, " + Mistakes.reasonOf(ex) + ": name another one with --dir");
        }
    }

    private synchronized void stop()
    {
        stopServing();
        if (log != null)
        {
            log.close();
        }
        if (temporary != null)
        {
            IoUtil.delete(temporary.toFile(), ex ->
                System.err.println(name() + ": " + temporary + " could not be removed: " + ex.getMessage()));
        }
    }
}
