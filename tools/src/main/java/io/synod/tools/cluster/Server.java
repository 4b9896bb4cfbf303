// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import picocli.CommandLine;

import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.handle.Closing;
import io.synod.member.Release;
import io.synod.node.NodeBuilder;
import io.synod.node.NodeSetup;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.support.BackgroundLog;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.GatewayOptions;
import io.synod.tools.cli.Mistakes;

/**
 * Runs a member with any gateways, or a gateway without a member, until the process is told to stop or the member
 * fails. {@code synod node}, {@code synod etcd} and {@code synod zookeeper} differ only in their {@link Front}.
 */
final class Server
{
    /** How often to poll for a fault. A node that is out of memory may have no thread left to report the fault. */
    private static final long POLL_INTERVAL_MS = 50;

    /** The part of a server that is specific to one command: it reads the command's flags, and prints its messages. */
    interface Front
    {
        /** Reads the options file and the command line, at startup and at each SIGHUP. */
        ServerOptions readOptions();

        /** Reports that a gateway accepts connections. */
        default void onListening(final GatewayKind kind, final String endpoint, final NodeLogFormat log)
        {
            log.printListening(kind, endpoint);
        }

        /** Whether this is a single-member cluster for trying out a gateway. It logs no startup line. */
        default boolean isTrial()
        {
            return false;
        }

        /** Called for each gateway once all are listening. A {@link ConfigException} stops the server. */
        default void onStarted(final MemberGateway gateway) throws InterruptedException
        {
        }

        /** Called when everything is closed. */
        default void onStopped()
        {
        }
    }

    private final CommandLine commandLine;
    private final PrintWriter logWriter;
    private final Front front;
    private final List<MemberGateway> gateways = new ArrayList<>();
    private final CountDownLatch ending = new CountDownLatch(1);
    private final Thread stopHook = new Thread(this::onExit, "synod-stop");
    /** The options as they were at startup. */
    private ServerOptions options;
    private NodeLogFormat lines;
    /** The member or the client; null until it has started. */
    private volatile OrderedLog log;
    private volatile int exitCode = Exit.OK;
    private volatile boolean isStopping;

    Server(final CommandLine commandLine, final PrintWriter logWriter, final Front front)
    {
        this.commandLine = commandLine;
        this.logWriter = logWriter;
        this.front = front;
    }

    int run() throws InterruptedException
    {
        Hangup.defer();
        Runtime.getRuntime().addShutdownHook(stopHook);
        try
        {
            start();
        }
        catch (final RuntimeException | Error ex)
        {
            exitCode = Mistakes.exitCodeOf(ex, commandLine);
            tryClose();
            removeStopHook();
            throw ex;
        }
        boolean isEnding = false;
        while (!isEnding && fault() == null)
        {
            isEnding = ending.await(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        return fault() == null ? close() : onFault();
    }

    /** Makes {@link #run} stop everything and return. Any thread may call it. */
    void requestStop()
    {
        ending.countDown();
    }

    private void start() throws InterruptedException
    {
        options = front.readOptions();
        FreezeGuard.start(System.getenv(FreezeGuard.VARIABLE));
        final List<InetSocketAddress> addresses = new ArrayList<>();
        for (final GatewayKind kind : options.kinds())
        {
            final MemberGateway gateway = kind.load(options.gateways());
            final InetSocketAddress address = kind.address(options.gateways());
            gateway.configure(address, options.gateways());
            addresses.add(address);
            synchronized (this)
            {
                gateways.add(gateway);
            }
        }
        final NodeSetup member = options.member();
        lines = new NodeLogFormat(
            member == null ? "gateway" : "member " + member.memberId(), logWriter, Clock.systemUTC());
        lines.captureLog();
        log = member == null ? options.client().connect() : launch(member);
        for (int i = 0; i < gateways.size(); i++)
        {
            final int port = listen(gateways.get(i));
            front.onListening(gateways.get(i).kind(), addresses.get(i).getHostString() + ":" + port, lines);
        }
        if (log instanceof SynodNode node)
        {
            node.localMember().holdReadiness(null);
        }
        Hangup.listen(this::reload);
        checkGateways();
    }

    private SynodNode launch(final NodeSetup setup)
    {
        if (!front.isTrial())
        {
            lines.info("synod " + Release.NAME + ", member " + setup.memberId() + " of cluster '" +
                setup.clusterName() + "' at " + setup.members().address(setup.memberId()).endpoint() +
                " (UDP)" + (setup.listen().isEmpty() ? "" : ", listens at " + setup.listen()) + ", process " +
                ProcessHandle.current().pid());
        }
        if (options.warning() != null)
        {
            lines.warn(options.warning());
        }
        final ReplicatedStateMachine machine =
            gateways.isEmpty() ? null : gateways.get(gateways.size() - 1).newMachine();
        final NodeBuilder builder = SynodNode.builder(setup);
        final SynodNode node = (machine == null ? builder : builder.stateMachine(machine)).start();
        node.localMember().holdReadiness(gateways.isEmpty() ? null : "the member's gateways are starting");
        Watchdog.watch(node::fault);
        node.onFault(ending::countDown);
        return node;
    }

    private synchronized int listen(final MemberGateway gateway)
    {
        try
        {
            return log instanceof SynodNode node ?
                gateway.start(node) : gateway.start((SynodClient)log, options.client());
        }
        catch (final IOException ex)
        {
            throw new ConfigException(Prospect.LATER,
                gateway.kind().setting(options.gateways()) + " cannot be used: " + Mistakes.reasonOf(ex));
        }
    }

    private void checkGateways() throws InterruptedException
    {
        try
        {
            for (final MemberGateway gateway : gateways)
            {
                front.onStarted(gateway);
            }
        }
        catch (final ConfigException ex)
        {
            // If the check failed because of a shutdown or a member's fault, that cause is reported instead.
            if (!isStopping && fault() == null)
            {
                throw ex;
            }
        }
    }

    /** Applies the reloadable options, and logs the changed ones that need a restart. */
    private void reload()
    {
        if (!(log instanceof SynodNode node))
        {
            lines.info("ignores SIGHUP: without a member, all options need a restart");
            return;
        }
        lines.info("received SIGHUP, reloading the options");
        try
        {
            final ServerOptions changed = front.readOptions();
            node.reload(changed.member());
            options.gateways().changesTo(changed.gateways(), GatewayOptions.all())
                .forEach(change -> lines.warn(change.message()));
        }
        catch (final ConfigException | IllegalStateException ex)
        {
            lines.warn("keeps its current options: " + Mistakes.messageOf(ex));
        }
    }

    /** Null unless a fault has stopped the member. */
    private Throwable fault()
    {
        return log instanceof SynodNode node ? node.fault() : null;
    }

    /** Closes everything, and returns the exit code. If another thread is already closing the server, waits for it. */
    private synchronized int close()
    {
        isStopping = true;
        Closing.closeAll(() -> CloseHelper.closeAll(gateways), log, BackgroundLog::flush, front::onStopped);
        return exitCode;
    }

    /** Runs when the process exits. A clean stop after a signal has exit code 0. */
    private void onExit()
    {
        Runtime.getRuntime().halt(Mistakes.stop(this::close, commandLine));
    }

    private void removeStopHook()
    {
        try
        {
            Runtime.getRuntime().removeShutdownHook(stopHook);
        }
        catch (final IllegalStateException exiting)
        {
            // The hook is running, and ends the process.
            return;
        }
    }

    private int onFault()
    {
        exitCode = Mistakes.exitCodeOf(fault(), commandLine);
        final boolean isReported = tryReport();
        tryClose();
        if (!isReported)
        {
            tryReport();
        }
        return exitCode;
    }

    private void tryClose()
    {
        try
        {
            close();
        }
        catch (final Throwable ex)
        {
            // Ignore this: the earlier error, which stops the server, is the one to report.
            return;
        }
    }

    /** Prints the fault. Returns false if there was no memory for the message; closing the member frees some. */
    private boolean tryReport()
    {
        try
        {
            final NodeSetup config = options.member();
            final String command = commandLine.getCommandSpec().qualifiedName();
            final PrintWriter err = commandLine.getErr();
            err.println(command + ": member " + config.memberId() +
                (exitCode == Exit.REMOVED ? " stopped: " : " stopped after a fault: ") + Mistakes.messageOf(fault()));
            if (exitCode == Exit.FAULT)
            {
                err.println(command + ": for the stack trace, run: synod status --dir " + config.dataDirectory());
            }
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            return false;
        }
    }
}
