// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;
import io.synod.Subscription;
import io.synod.client.ClientTimes;
import io.synod.client.aeron.NamedSubscription;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.RemoteQuerier;
import io.synod.client.aeron.RemoteSubscription;
import io.synod.client.aeron.SharedChannels;
import io.synod.client.futures.LogFutures;
import io.synod.handle.Closing;
import io.synod.http.MemberPages;
import io.synod.member.Metric;
import io.synod.options.Option;
import io.synod.options.OptionValues.Change;
import io.synod.process.NodeProcess;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.transport.FieldRules;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.TransportConfig;

/**
 * Runs a member of a cluster in this process. Appenders send commands to the leader, on whatever member that is.
 * Subscriptions read this member's own journal.
 * <p>
 * As a server does, a node keeps its JVM until it is closed, also when {@code main} has ended or thrown. {@link AtExit}
 * closes it when the process is told to end.
 */
public final class SynodNode extends FutureLog
{
    private final NodeConfig config;
    private final ListenAddress listen;
    /** With which options it runs now. */
    private NodeSetup setup;
    private final NodeProcess process;
    /** Null if there is none. */
    private final MemberPages pages;
    private final ClusterWatch watch;
    /** Of all appenders of this node. */
    private final SharedChannels channels;
    private final LogHandles handles;
    private final PollingThreads threads;
    private final LogFutures futures;
    /** Null until somebody wants it. */
    private ClusterAdmin admin;

    private SynodNode(final NodeSetup setup, final NodeProcess process, final MemberPages pages)
    {
        this.pages = pages;
        watch = new ClusterWatch(this::clientConfig);
        this.setup = setup;
        config = setup.config();
        listen = setup.listenAddress();
        this.process = process;
        handles = new LogHandles("the node of member " + config.memberId());
        threads = PollingThreads.ofNode(process.driver());
        channels = SharedChannels.ofNode(process.driver(), config.transport(), config.members(), listen,
            config.clientIdentity(), threads);
        futures = new LogFutures(
            this::newClient, () -> config.idleMode().newStrategy(threads), this::refuseIfEnded);
        process.onFault(() -> futures.onFault(process.fault()));
    }

    /**
     * Begins to configure a node; {@link NodeBuilder#start} starts it:
     * <pre>{@code
     * SynodNode node = SynodNode.builder(0, "0=10.0.0.1:20110,1=10.0.0.2:20110,2=10.0.0.3:20110", Path.of("data"))
     *     .stateMachine(new StoreMachine())
     *     .start();
     * }</pre>
     *
     * @param memberId      of this member.
     * @param members       all members as {@code 0=host:port,1=host:port,...}: the same text on every member.
     * @param dataDirectory a directory for this member alone; made if it does not exist.
     */
    public static NodeBuilder builder(final int memberId, final String members, final Path dataDirectory)
    {
        return new NodeBuilder(memberId, members, dataDirectory);
    }

    /**
     * Starts a node. At the first start of a cluster, a member takes part only when all members have met; later it does
     * so at once.
     *
     * @param config configuration of the node.
     * @return a running node; close it at the end.
     * @throws ConfigException                  if the configuration is wrong, the directory belongs to another member,
     *                                          or the JVM was started without a flag that is needed.
     * @throws io.synod.journal.StorageFault if the journal is damaged so badly that the member must not take part.
     */
    public static SynodNode launch(final NodeConfig config)
    {
        return launch(config, null);
    }

    /**
     * Starts a node with a state machine. At each start the machine restores its newest snapshot and gets the commands
     * behind it. A machine without snapshots gets all commands again, from the first one on.
     *
     * @param config  configuration of the node.
     * @param machine a new one, used only by this node.
     * @return a running node; close it at the end.
     * @throws ConfigException               if the configuration is wrong, the directory belongs to another member, or
     *                                       the JVM was started without a flag that is needed.
     * @throws io.synod.journal.StorageFault if the journal is damaged so badly that the member must not take part.
     */
    public static SynodNode launch(final NodeConfig config, final ReplicatedStateMachine machine)
    {
        return launch(NodeSetup.of(config), machine);
    }

    /**
     * Starts a node with all options.
     *
     * @param setup   all options of the node.
     * @param machine a new one, used only by this node; null for none.
     * @return a running node; close it at the end.
     * @throws ConfigException               as {@link #launch(NodeConfig)}.
     * @throws io.synod.journal.StorageFault as {@link #launch(NodeConfig)}.
     */
    public static SynodNode launch(final NodeSetup setup, final ReplicatedStateMachine machine)
    {
        JvmFlags.check();
        final NodeConfig config = setup.config();
        final MemberPages pages =
            setup.http().isEmpty() ? null : MemberPages.open(config.memberId(), setup.http(), setup.live().logLevel());
        final SynodNode node;
        try
        {
            node = new SynodNode(setup, NodeProcess.start(config.processConfig(setup), machine), pages);
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(pages);
            throw ex;
        }
        if (pages != null)
        {
            pages.show(node.process, node.watch);
        }
        if (machine != null && machine.limit() != null)
        {
            node.process.onLook(
                new StateUpkeep(machine.limit(), node.futures, node.process.member().metrics().alarms()));
        }
        return node;
    }

    @Override
    public Appender newAppender()
    {
        return newClient().asAppender();
    }

    @Override
    public Appender newSubmitter()
    {
        return newClient().asSubmitter();
    }

    @Override
    public Querier newQuerier()
    {
        return new RemoteQuerier(newClient());
    }

    /** As {@link LoopLog#on}. */
    LoopLog onLoop(final ScheduledExecutorService loop)
    {
        refuseIfEnded();
        final LoopLog log = new LoopLog(this, this::newClient, loop, threads, handles::remove);
        handles.keep(log.kept());
        return log;
    }

    private RemoteClient newClient()
    {
        refuseIfEnded();
        return handles.keep(RemoteClient.over(channels.newConnection(), ClientTimes.defaults(), config.memberId(),
            config.limits().maxCommandLength(), handles::remove, process::fault));
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        SubscriptionNames.check(fromSequence);
        handles.refuseIfClosed();
        return process.member().subscribe(fromSequence, handler);
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        SubscriptionNames.check(name, fromSequence);
        refuseIfEnded();
        return handles.keep(new NamedSubscription(channels.newConnection(), ClientTimes.defaults(), name, fromSequence,
            from -> subscribe(from, handler),
            from -> new RemoteSubscription(
                channels.newConnection(), ClientTimes.defaults(), from, handler, closed -> {}),
            handles::remove, process::fault));
    }

    private void refuseIfEnded()
    {
        handles.refuseIfClosed();
        final Throwable fault = fault();
        if (fault != null)
        {
            throw new IllegalStateException(
                "the node of member " + config.memberId() + " has ended by a fault: " + fault.getMessage(), fault);
        }
    }

    /**
     * Looks after the cluster over the connection that {@link #append}, {@link #submit} and {@link #query} use.
     *
     * @return always the same. It works until this node is closed; to close it does nothing.
     */
    public synchronized ClusterAdmin admin()
    {
        refuseIfEnded();
        if (admin == null)
        {
            admin = new ClusterAdmin(clientConfig(), futures);
        }
        return admin;
    }

    @Override
    LogFutures futures()
    {
        return futures;
    }

    /**
     * Waits until this member takes part in the cluster.
     *
     * @return false if it does not after that time.
     * @throws InterruptedException if this thread is interrupted.
     */
    public boolean awaitTakingPart(final Duration timeout) throws InterruptedException
    {
        return process.awaitTakingPart(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    }

    /**
     * Waits until this member takes part in the cluster.
     *
     * @deprecated use {@link #awaitTakingPart(Duration)}.
     */
    @Deprecated
    public boolean awaitTakingPart(final long timeout, final TimeUnit unit) throws InterruptedException
    {
        return process.awaitTakingPart(timeout, unit);
    }

    /**
     * Members that this one has not met yet. At the first start of a cluster it waits for all of them.
     *
     * @return a set with one bit for each member id; 0 if this member takes part.
     */
    public long membersNotMet()
    {
        return process.membersNotMet();
    }

    /** Waits until this member knows a leader, which may be itself. */
    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return LeaderWait.await(this::leaderBallot, this::refuseIfEnded, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /**
     * Adds a listener for changes of the leader. If a leader is known now, the listener is called soon. When the node
     * stops, it is called without a leader.
     * <p>
     * Each listener has a daemon thread of its own, so it may block, throw, append, and close the node. If it blocks
     * while more than 64 changes wait, it misses the oldest ones. Its exceptions are written to the node's error log.
     *
     * @param listener called until the node has stopped.
     */
    public void onLeaderChange(final LeaderListener listener)
    {
        Objects.requireNonNull(listener, "listener");
        process.onLeaderChange(ballot -> listener.onLeaderChange(memberIdOf(ballot), ballot));
    }

    /**
     * Id of the leader, as far as this member knows.
     *
     * @return -1 if none is known.
     */
    public int leaderMemberId()
    {
        return memberIdOf(leaderBallot());
    }

    private static int memberIdOf(final long ballot)
    {
        return ballot == Ballot.NONE ? -1 : Ballot.memberId(ballot);
    }

    /**
     * The ballot of the leader, which is greater for each new leadership.
     *
     * @return 0 if no leader is known.
     */
    public long leaderBallot()
    {
        return process.member().metrics().get(Metric.LEADER_BALLOT);
    }

    /**
     * Number of times that the journal of this member was opened, this time included.
     *
     * @return at least 1.
     */
    public int life()
    {
        return process.member().life();
    }

    /**
     * The last slot in the journal when this member began to take part.
     *
     * @return 0 if the journal was empty or is not read yet.
     */
    public long slotsAtStart()
    {
        return process.slotsAtStart();
    }

    /**
     * The last sequence that this member knows to be decided.
     *
     * @return 0 if there is none.
     */
    public long decidedSequence()
    {
        return process.member().metrics().get(Metric.DECIDED_SEQUENCE);
    }

    /**
     * Sequence of the last command that the state machine has applied. All that the machine wrote up to that command is
     * visible to the caller. So a thread can wait until this reaches the sequence of its own command, and then read the
     * state.
     *
     * @return 0 without a state machine, and after each start until the first command is applied again.
     */
    public long appliedSequence()
    {
        return process.member().metrics().get(Metric.APPLIED_SEQUENCE);
    }

    /**
     * Says that the application of this member needs the commands up to a sequence no longer. The log is truncated
     * behind what the applications of all members have released, and what two snapshots stand for.
     * <p>
     * A release holds until the member ends: call this again after each start. Until all members have been told, the
     * log is kept. A member whose application reads nothing releases {@link Long#MAX_VALUE}.
     *
     * @param sequence of the last command that is not needed, at least 1. A lower one than before changes nothing.
     * @throws IllegalStateException if this node hosts a state machine, or has {@code retention.bytes} or
     *                               {@code retention.age}: then these decide what is kept.
     */
    public void releaseThrough(final long sequence)
    {
        if (sequence < 1)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must be >= 1");
        }
        handles.refuseIfClosed();
        process.member().releaseThrough(Math.min(sequence, FieldRules.MAX_SLOT));
    }

    /**
     * The fault that has stopped this node.
     *
     * @return null while the node runs, and after {@link #close}.
     */
    public Throwable fault()
    {
        return process.fault();
    }

    /**
     * Adds an action that runs when a fault stops this node. It has a thread of its own, so it may close the node.
     *
     * @param action run once; at once if there was a fault already.
     */
    public void onFault(final Runnable action)
    {
        process.onFault(action);
    }

    /**
     * What {@code /metrics} shows of this member, in the text format of Prometheus. An application with an endpoint of
     * its own can add it there. For Micrometer there is the artifact {@code synod-micrometer}.
     *
     * @throws IllegalStateException if the node was closed.
     */
    public String metrics()
    {
        handles.refuseIfClosed();
        return MemberPages.metrics(config.memberId(), process);
    }

    /**
     * Who the members are, as the option {@code members} says it. It follows when members come, go or move.
     */
    public String members()
    {
        final String members = process.member().metrics().members();
        return members.isEmpty() ? config.members().toString() : members;
    }

    /** For tests, which let the system choose a port. */
    int httpPort()
    {
        return pages.port();
    }

    public NodeConfig config()
    {
        return config;
    }

    /**
     * Changes options while the node runs: how much of the log is kept ({@code retention}), how much clients may
     * append ({@code clients}), and which events are logged ({@code logLevel}). What it does is logged, whatever that
     * level is. {@code synod node} calls this at a SIGHUP, with its file of options read anew; keys and certificates
     * need no call, because changed files are read by themselves.
     *
     * @param changed all options, of which those that may not change count from the next start on.
     * @return the names of these, if their values differ from those with which the node was started; empty if none do.
     */
    public synchronized List<String> reload(final NodeSetup changed)
    {
        handles.refuseIfClosed();
        final List<Change> changes = setup.values().changesTo(changed.values(), NodeOptions.ofMember());
        setup = setup.reloadedFrom(changed);
        process.member().use(setup.live());
        changes.forEach(change -> log(change.option().isReloadable() ? Level.INFO : Level.WARNING, change.message()));
        if (changes.isEmpty())
        {
            log(Level.INFO, "reloaded the member's options, and none has changed");
        }
        return changes.stream().map(Change::option).filter(option -> !option.isReloadable()).map(Option::name).toList();
    }

    private void log(final Level level, final String text)
    {
        System.getLogger("io.synod").log(level, "member " + config.memberId() + ": " + text);
    }

    /**
     * Configures other clients in this process for the same cluster, such as a {@link ClusterAdmin}: they have the same
     * keys, and get their answers at an address of this machine.
     *
     * @throws ConfigException if the node listens at all addresses, and none is found on the way to the members now.
     */
    public ClientConfig clientConfig()
    {
        return ClientConfig.defaults(config.members().toString())
            .withClusterName(config.clusterName())
            .withResponseHost(listen.responseHost(config.members()))
            .withTransport(TransportConfig.defaults().withKeys(config.transport().keys()));
    }

    /**
     * Stops the node. If this member leads, it hands over to another one first. The data stays in its directory. Waits
     * until running handlers have returned, and some seconds at most for appenders that another thread is closing. If
     * the handler of an appender calls this, that appender closes when the handler returns.
     *
     * @throws IllegalStateException if a handler of a subscription or the state machine calls this, because it would
     *                               wait for itself.
     */
    @Override
    public void close()
    {
        if (process.isInside())
        {
            throw new IllegalStateException("the node of member " + config.memberId() + " cannot be closed from " +
                "inside a handler of its subscriptions or its state machine: use another thread");
        }
        handles.close(futures, () -> Closing.closeAll(watch, process, pages));
    }
}
