// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.CommandHandler;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.catalog.Catalog;
import io.synod.client.catalog.Site;
import io.synod.client.futures.Callbacks;
import io.synod.client.logs.LogConnector;
import io.synod.client.logs.SubscriptionNames;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.http.MemberPages;
import io.synod.logs.agent.CatalogCopy;
import io.synod.logs.agent.CatalogProbe;
import io.synod.logs.agent.NodeCatalog;
import io.synod.member.metrics.Metric;
import io.synod.options.Option;
import io.synod.options.OptionValues.Change;
import io.synod.process.NodeProcess;
import io.synod.process.StateMaintenance;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.runtime.JvmFlags;
import io.synod.runtime.LibraryVersions;
import io.synod.spi.GatewayTools;
import io.synod.spi.LocalMember;
import io.synod.spi.LocalReplica;
import io.synod.support.SubjectFilter;
import io.synod.transport.FieldRules;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.keys.Party;

/**
 * Runs a cluster member in this process; start one with {@link #builder}. Commands go to the leader, whichever member
 * that is. Subscriptions read this member's local journal.
 * <p>
 * Like a server, a node keeps the JVM alive until it is closed, even after {@code main} has returned or thrown. Use
 * {@link AtExit} to close it when the process is terminated.
 */
public final class SynodNode extends MainLog
{
    private final ListenAddress listen;
    /** The options currently in effect. */
    private volatile NodeSetup setup;
    private final NodeProcess process;
    /** Null without the option {@code http}. */
    private final MemberPages pages;
    private final ClusterWatch watch;
    private final NodeMember local;
    /** Null without the option {@code namedLogs}. */
    private volatile NodeCatalog catalog;

    private SynodNode(final NodeSetup setup, final NodeProcess process, final MemberPages pages)
    {
        super(newConnector(setup, process), setup.members().members());
        this.pages = pages;
        watch = new ClusterWatch(this::clientConfig);
        this.setup = setup;
        listen = setup.listenAddress();
        this.process = process;
        local = new NodeMember(process, connector,
            new CatalogCopy(() -> catalog == null ? null : catalog.catalog(), this::catalogBallot, logs),
            () -> this.setup);
        process.onFault(() -> process.member().onFault(process.fault()));
        process.onFault(() -> futures().onFault(process.fault()));
    }

    private long catalogBallot()
    {
        return local.replica(Catalog.ID).map(LocalReplica::leaderBallot).orElse(0L);
    }

    private static LogConnector newConnector(final NodeSetup setup, final NodeProcess process)
    {
        final LogConnector.Owner owner = new LogConnector.Owner("the node of member " + setup.memberId(), Party.MEMBER,
            setup.transport().hasCredentials(), setup.memberId(), setup.limits().maxCommandLength());
        return new LogConnector(owner, process.client(), Callbacks.onThreads());
    }

    /**
     * Returns a builder for a node:
     * <pre>{@code
     * SynodNode node = SynodNode.builder(0, "0=10.0.0.1:20110,1=10.0.0.2:20110,2=10.0.0.3:20110", Path.of("data"))
     *     .stateMachine(new StoreMachine())
     *     .start();
     * }</pre>
     *
     * @param memberId      this member's id.
     * @param members       all members, as {@code 0=host:port,1=host:port,...}; the same on every member.
     * @param dataDirectory a directory used only by this member; created if it does not exist.
     */
    public static NodeBuilder builder(final int memberId, final String members, final Path dataDirectory)
    {
        JvmFlags.logIfMissing();
        return new NodeBuilder(memberId, members, dataDirectory);
    }

    /**
     * Returns a builder that begins with a complete set of options, such as those of a file:
     * {@code SynodNode.builder(NodeSetup.load(file)).start()}. The builder's methods override them.
     *
     * @param setup the node's options.
     */
    public static NodeBuilder builder(final NodeSetup setup)
    {
        return new NodeBuilder(setup);
    }

    static SynodNode launch(
        final NodeSetup setup,
        final ReplicatedStateMachine machine,
        final ReplicatedStateMachine spare,
        final List<MachineKind> kinds)
    {
        LibraryVersions.check();
        JvmFlags.check();
        final MemberPages pages = setup.get(NodeOptions.HTTP).isEmpty() ? null : openPages(setup);
        final SynodNode node;
        try
        {
            final NodeProcess process = NodeProcess.start(OptionViews.process(setup), machine, spare);
            node = new SynodNode(setup, process, pages);
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(pages);
            throw ex;
        }
        FileSystemCheck.OF_PROCESS.log(setup, setup.live().logLevel());
        if (node.process.replicaManager() != null)
        {
            node.startNamedLogs(kinds);
        }
        if (pages != null)
        {
            pages.show(node.process, node.watch, node.local::visitAll);
        }
        if (machine != null && machine.limit() != null)
        {
            node.process.onTick(
                new StateMaintenance(machine.limit(), node.futures(), node.process.member().metrics().alarms()));
        }
        return node;
    }

    private void startNamedLogs(final List<MachineKind> kinds)
    {
        try
        {
            final Site site = new Site(setup.get(NodeOptions.ZONE), setup.get(NodeOptions.PRIORITY));
            final NodeCatalog started = new NodeCatalog(
                setup.memberId(), site, process.replicaManager(), logs, logs.link(), kinds, CatalogProbe.NONE);
            catalog = started;
            process.onFault(started::close);
            started.start();
            process.startSurvey(started::view);
        }
        catch (final Throwable ex)
        {
            CloseHelper.close(ex::addSuppressed, this);
            throw ex;
        }
    }

    private static MemberPages openPages(final NodeSetup setup)
    {
        final Stream<String> hosts = Stream.concat(setup.get(NodeOptions.HTTP_HOSTS).stream(),
            Stream.of(setup.address().host()));
        return MemberPages.open(setup.memberId(), setup.clusterName(), setup.get(NodeOptions.HTTP), hosts,
            setup.live().logLevel());
    }

    @Override
    Subscription subscribe(final long fromSequence, final SubjectFilter filter, final CommandHandler handler)
    {
        SubscriptionNames.check(fromSequence);
        connector.refuseIfClosed();
        return process.member().subscribe(fromSequence, filter, handler);
    }

    /**
     * Waits until this member participates in the cluster.
     *
     * @return false if the timeout expired first.
     * @throws InterruptedException if this thread is interrupted.
     */
    public boolean awaitTakingPart(final Duration timeout) throws InterruptedException
    {
        return process.awaitTakingPart(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    }

    /**
     * Returns the members that this one is still waiting for at the cluster's first startup.
     *
     * @return a bit set indexed by member id; 0 once this member participates.
     */
    public long membersNotMet()
    {
        return process.membersNotMet();
    }

    /** Waits until this member knows of a leader, which may be itself. */
    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return connector.awaitLeader(this::leaderBallot, timeout);
    }

    /**
     * Adds a listener for leader changes. If a leader is already known, the listener is soon called with that leader.
     * When the node stops, the listener is called with no leader.
     * <p>
     * Each listener has a dedicated daemon thread, so it may block, throw, append, and close the node. If more than 64
     * changes queue up while it blocks, the oldest are dropped. Its exceptions go to the node's error log.
     *
     * @param listener called until the node has stopped.
     */
    public void onLeaderChange(final LeaderListener listener)
    {
        Objects.requireNonNull(listener, "listener");
        process.onLeaderChange(ballot -> listener.onLeaderChange(memberIdOf(ballot), ballot));
    }

    /** Returns the leader's id as far as this member knows, or -1 if it knows of no leader. */
    public int leaderMemberId()
    {
        return memberIdOf(leaderBallot());
    }

    private static int memberIdOf(final long ballot)
    {
        return ballot == Ballot.NONE ? -1 : Ballot.memberId(ballot);
    }

    /** Returns the leader's ballot, which increases with every election, or 0 if no leader is known. */
    public long leaderBallot()
    {
        return process.member().metrics().get(Metric.LEADER_BALLOT);
    }

    /** Returns whether this member runs with {@code namedLogs=true}. */
    public boolean hostsNamedLogs()
    {
        return process.replicaManager() != null;
    }

    /** Returns what this member offers to Synod's own gateways and integrations. */
    @Internal
    public LocalMember localMember()
    {
        return local;
    }

    /** Returns what Synod's own gateways need of this artifact, even if they run without a member. */
    @Internal
    public static GatewayTools gatewayTools()
    {
        return NodeTools.INSTANCE;
    }

    /** Returns how many times this member's journal has been opened, including this time. */
    public int life()
    {
        return process.member().life();
    }

    /** Returns the last sequence that this member knows to be decided, or 0 if there is none. */
    public long decidedSequence()
    {
        return process.member().metrics().get(Metric.DECIDED_SEQUENCE);
    }

    /**
     * Returns the sequence of the last command that the state machine has applied. Everything that the state machine
     * wrote up to that command is visible to the calling thread. So a thread can wait until this reaches its own
     * command's sequence, and then read the state.
     *
     * @return 0 without a state machine, and after a restart until the first command has been applied again.
     */
    public long appliedSequence()
    {
        return process.member().metrics().get(Metric.APPLIED_SEQUENCE);
    }

    /**
     * Declares that this member's application no longer needs the commands up to a sequence. A command is truncated
     * once the applications on all members have released it and two snapshots cover it.
     * <p>
     * A release is not persisted, so call this again after every restart. Nothing is truncated until this method has
     * been called on every member. If a member's application reads nothing, release {@link Long#MAX_VALUE} there.
     *
     * @param sequence the last command that is no longer needed, at least 1. A value below an earlier one has no
     *                 effect.
     * @throws IllegalStateException if this node runs a state machine, or sets {@code retention.bytes} or {@code
     *     retention.age}, because the state machine or these options then determine retention.
     */
    public void releaseThrough(final long sequence)
    {
        if (sequence < 1)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must be >= 1");
        }
        connector.refuseIfClosed();
        process.member().releaseThrough(Math.min(sequence, FieldRules.MAX_SLOT));
    }

    /**
     * Returns the fault that stopped this node.
     *
     * @return null while the node is running, and after a normal {@link #close}.
     */
    public Throwable fault()
    {
        return process.fault();
    }

    /**
     * Adds an action to run when a fault stops this node. It runs on a separate thread, so it may close the node.
     *
     * @param action runs once; immediately if the node has already failed.
     */
    public void onFault(final Runnable action)
    {
        process.onFault(action);
    }

    /**
     * Returns this member's metrics in the Prometheus text format, as served at {@code /metrics}. An application can
     * add them to its own endpoint. For Micrometer, use the artifact {@code synod-micrometer}.
     *
     * @throws IllegalStateException if the node is closed.
     */
    public String metrics()
    {
        connector.refuseIfClosed();
        return MemberPages.metrics(local::visitAll);
    }

    /** Returns the current members and their current addresses, in the syntax of the option {@code members}. */
    public String members()
    {
        final String members = process.member().metrics().members();
        return members.isEmpty() ? setup.members().toString() : members;
    }

    /** Returns a metric of a named log's replica, for tests. */
    long metricOf(final int logId, final Metric metric)
    {
        return process.replicaManager().log(logId).metrics().get(metric);
    }

    /** Returns the HTTP port, for tests that let the operating system choose it. */
    int httpPort()
    {
        return pages.port();
    }

    /** Returns the options that are currently in effect. */
    public NodeSetup setup()
    {
        return setup;
    }

    /**
     * Applies changed options to the running node. {@code retention.*}, {@code clients.*} and {@code logLevel} take
     * effect immediately, and the changes are logged at any log level. {@code synod node} rereads its options file and
     * calls this on SIGHUP. Key files and certificates are reloaded automatically when they change.
     *
     * @param changed all options. Those that cannot be reloaded take effect at the next restart.
     * @return the names of the options that cannot be reloaded and differ from their startup values; may be empty.
     */
    public synchronized List<String> reload(final NodeSetup changed)
    {
        connector.refuseIfClosed();
        final List<Change> changes = setup.values().changesTo(changed.values(), NodeOptions.ofMember());
        setup = setup.reloadedFrom(changed);
        process.use(setup.live());
        changes.forEach(change -> log(change.option().isReloadable() ? Level.INFO : Level.WARNING, change.message()));
        if (changes.isEmpty())
        {
            log(Level.INFO, "reloaded the member's options, and none has changed");
        }
        return changes.stream().map(Change::option).filter(option -> !option.isReloadable()).map(Option::name).toList();
    }

    private void log(final Level level, final String text)
    {
        System.getLogger("io.synod").log(level, "member " + setup.memberId() + ": " + text);
    }

    /**
     * Returns a configuration for other clients of this cluster in this process. They use the node's credentials, and
     * receive responses at an address of this machine.
     *
     * @throws ConfigException if the node listens on all addresses, and there is currently no route to the members.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    @Override
    public ClientConfig clientConfig()
    {
        return SynodClient.builder(setup.members().toString()).clusterName(setup.clusterName())
            .responseHost(listen.responseHost(setup.members())).config()
            .withTransport(TransportConfig.defaults().withCredentialsOf(setup.transport()));
    }

    /**
     * Stops the node, first transferring leadership if this member is the leader. The data stays in its directory.
     * <p>
     * Waits for running handlers to return. Also waits, for at most a few seconds, for appenders that another thread is
     * closing. If an appender's handler calls this, that appender closes when the handler returns.
     *
     * @throws IllegalStateException if called from a subscription's handler or from the state machine, which would
     *         deadlock.
     */
    @Override
    public void close()
    {
        if (process.isInside())
        {
            throw new SynodException(Reason.MISUSE,
                "the node of member " + setup.memberId() + " cannot be closed from " +
                "inside a handler of its subscriptions or its state machine: use another thread");
        }
        connector.close(() -> Closing.closeAll(catalog, watch, process, pages));
    }
}
