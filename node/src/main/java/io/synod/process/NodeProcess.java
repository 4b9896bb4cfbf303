// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.errors.DistinctErrorLog;

import io.synod.ReplicatedStateMachine;
import io.synod.StateTable;
import io.synod.SynodException;
import io.synod.applier.ApplierMailbox;
import io.synod.client.ClientTimes;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LoopEnvironment;
import io.synod.clock.ClusterClock;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.journal.Durability;
import io.synod.journal.MappedJournal;
import io.synod.logs.LogSurvey;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.machine.TrialRestore;
import io.synod.member.MachineReport;
import io.synod.member.Member;
import io.synod.member.MemberDuty;
import io.synod.member.MemberHost;
import io.synod.member.MemberPorts;
import io.synod.member.clients.NodeStreams;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.config.StartRules;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.support.Daemon;
import io.synod.support.FaultStop;
import io.synod.support.TemporaryFiles;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.NapIdleStrategy;
import io.synod.transport.aeron.Probe;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.aeron.TransportDriver;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MachineMethod;

/**
 * The parts of a node that exist once per process: the media driver, the threads, the fault register and the metrics
 * file. They are shared by the main log's {@link Member} and by the named logs, which a {@link ReplicaManager} runs.
 */
public final class NodeProcess implements AutoCloseable
{
    /**
     * The longest time that the idle replica thread sleeps. The thread also runs the media driver, so the driver's
     * clients and retransmissions may be delayed by this much.
     */
    private static final long REPLICA_NAP_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int NAPS_PER_HEARTBEAT = 10;

    /** The replica thread's longest sleep while the node exchanges only heartbeats. They may be this much late. */
    private static final long REPLICA_REST_NS = TimeUnit.MILLISECONDS.toNanos(15);
    private static final int RESTS_PER_HEARTBEAT = 4;

    private final ProcessConfig config;
    private final MappedJournal journal;
    private final TransportDriver driver;
    private final AeronTransport transport;
    private final NodeCore core;
    private final ClientLoop client;
    private final Member member;
    /** Null without the option {@code namedLogs}. */
    private final ReplicaManager manager;
    private final MemberDuty duty;
    /** Wakes the replica thread. */
    private final Sleeper replica;
    private final MetricsFile metricsFile;
    /** Null without a state machine. */
    private final ApplierMailbox mailbox;
    /** Null without a state machine. */
    private final MachineReport machineReport;
    private final DistinctErrorLog errorLog;
    private final FaultRegister faults;
    private final NodeObserver observer;
    private final StallWatch stalls;
    private final DiskScan scan;
    private final CallQueue recorder;
    private final SkipCoordinator skips;
    private NodeLog log;
    /** The threads' runners, in closing order. The syncer is last, so that it syncs everything the others wrote. */
    private final List<AgentRunner> runners = new ArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    /** Why the files could not be closed cleanly; null if they could. */
    private volatile Throwable closingFault;
    private volatile String readinessHold;

    private NodeProcess(
        final ProcessConfig config,
        final boolean servesNetwork,
        final NodeStorage storage,
        final AeronTransport transport,
        final MetricsFile metricsFile,
        final DistinctErrorLog errorLog,
        final ReplicatedStateMachine machine,
        final ReplicatedStateMachine spare)
    {
        this.config = config;
        this.transport = transport;
        journal = storage.journal();
        driver = transport.driver();
        this.metricsFile = metricsFile;
        this.errorLog = errorLog;
        replica = driver.sleeper() == null ? new Sleeper() : driver.sleeper();
        final int memberId = config.member().memberId();
        final MemberMetrics metrics = new MemberMetrics(
            metricsFile.countersMetadata(), metricsFile.countersValues(), config.member().environment());
        faults = new FaultRegister(errorLog::record, metrics.counter(Metric.ERRORS), "synod-fault-" + memberId);
        recorder = new CallQueue("synod-records-" + memberId, errorLog::record);
        core = new NodeCore(config.member(), config.hasNamedLogs(), storage, new NodeCore.Services(transport, metrics,
            PendingMounts.OF_SYSTEM.volumeOf(config.member().directory(), config.member().start()), replica,
            new Sleeper(), HeapCheck.freeHeap(config.member().replica().limits()), errorLog::record, faults::onError,
            recorder::add, config.divergences(), ofLog -> MemberPorts.PRODUCTION), machine, spare);
        client = core.addClient(LoopEnvironment.system(faults::fault),
            transport.toOtherMembers(config.member().transport()), ClientTimes.defaults(), replica::wake);
        member = core.main().member();
        duty = core.main().duty();
        mailbox = core.main().mailbox();
        machineReport = core.main().machineReport();
        manager = core.manager();
        final DutyCycle cycle = core.cycle();
        final ClusterClock clock = storage.clock();
        final NodeStreams streams = member.wiring().streams();
        stalls = new StallWatch(cycle, member.metrics(), driver.probes(), System.nanoTime());
        scan = new DiskScan(config.scan(), memberId, member, manager, errorLog::record);
        observer = newObserver(servesNetwork);
        observer.onTick(core::tick);
        observer.onTick(() -> member.metrics().set(Metric.DUTY_CYCLES, cycle.steps()));
        observer.onTick(() ->
            streams.clients.allowMembers(manager == null ? 0 : MemberSet.size(member.metrics().get(Metric.MEMBERS))));
        observer.onTick(() -> member.metrics().alarms()
            .set(AlarmKind.OLD_CLIENT, streams.clients.outdated.recentRefusal(System.nanoTime())));
        observer.onTick(
            new ClockReport(clock, SystemNanoClock.INSTANCE, member.metrics(), text -> log.write(Level.WARNING, text)));
        if (driver.keyFile() != null)
        {
            final KeyFileReport keyFile = new KeyFileReport(driver::keyFile,
                config.member().transport().keys().isEmpty() ? "the secret" : "the key file", servesNetwork, metrics,
                event -> log.write(Level.INFO, event));
            keyFile.run();
            observer.onTick(keyFile);
            observer.onTick(() ->
            {
                member.metrics().set(Metric.REFUSED_DATAGRAMS, transport.clients().refusedDatagrams());
                member.metrics().set(Metric.LATE_DATAGRAMS, transport.clients().lateDatagrams());
            });
        }
        driver.probes().reply(() -> new Probe.Reply(
            memberId, config.clusterName(), duty.membersNotMet(), member.metrics().alarms().worst()));
        skips = new SkipCoordinator(
            member, mailbox, this::stuckMethod, manager, new CallQueue("synod-skips-" + memberId, errorLog::record));
        observer.onTick(skips);
        addRunners(cycle);
    }

    private void addRunners(final DutyCycle cycle)
    {
        final MemberHost main = core.main();
        if (mailbox != null)
        {
            final IdleStrategy idle = config.idleStrategies().get();
            addRunner(main.newApplier(main.newReader(), config.divergences()),
                idle instanceof BusySpinIdleStrategy ? idle : WokenIdleStrategy.of(idle, mailbox.applier()));
        }
        addRunner(cycle, replicaIdleStrategy(cycle));
        if (manager != null)
        {
            manager.threads().agents().forEach(shared -> addRunner(shared.agent(), idleUntilWoken(shared.sleeper())));
        }
        addRunner(main.newFeeder(), idleUntilWoken(member.wiring().feeder()));
        // With durability WRITTEN, no thread waits for the fsync, so nobody needs to wake the syncer.
        addRunner(main.newSyncer(), config.member().journal().durability() == Durability.FLUSHED ?
            idleUntilWoken(member.syncer()) : new NapIdleStrategy(new Sleeper(), WokenIdleStrategy.MAX_SLEEP_NS));
    }

    private IdleStrategy idleUntilWoken(final Sleeper sleeper)
    {
        return WokenIdleStrategy.of(config.idleStrategies().get(), sleeper);
    }

    private IdleStrategy replicaIdleStrategy(final DutyCycle cycle)
    {
        final IdleStrategy idle = config.idleStrategies().get();
        final long heartbeatNs = config.member().replica().timing().heartbeatIntervalNs();
        return idle instanceof BackoffIdleStrategy && driver.sleeper() != null ?
            new NapIdleStrategy(replica, Math.min(REPLICA_NAP_NS, heartbeatNs / NAPS_PER_HEARTBEAT))
                .resting(Math.min(REPLICA_REST_NS, heartbeatNs / RESTS_PER_HEARTBEAT), count -> cycle.isActive()) :
            idle;
    }

    private NodeObserver newObserver(final boolean servesNetwork)
    {
        final int memberId = config.member().memberId();
        final ErrorHandler errors = new ClientErrorLimit(errorLog::record);
        log = new NodeLog(memberId, duty, reasonToWait(),
            "they are not running, UDP is blocked, or they and this member reject each other; compare clusterName, " +
                "the key file, the release and members, which is " + config.member().members() + " here",
            member.metrics(), new NewErrors(errorLog.buffer()), driver::takeFailedAuthentications,
            new CallQueue("synod-log-" + memberId, errors));
        log.onStart("directory " + config.member().directory() + ": start " + member.life() + " of its journal; " +
            "commands are " + config.member().journal().durability().name().toLowerCase(Locale.ROOT) +
            " before they are acknowledged", System.nanoTime());
        final ListenAddress own = config.member().listen();
        if (driver.keys() == null && servesNetwork)
        {
            log.onOpen(own.advertised().isLoopback() ? own.endpoint() : own.advertised().endpoint());
        }
        return new NodeObserver(memberId, member.metrics(), this::endingFault, errors, log, stalls,
            new LinkWatch(memberId, config.member().members(), driver, member.metrics(),
                new CallQueue("synod-probe-" + memberId, errors)));
    }

    private String reasonToWait()
    {
        if (!duty.isFirstStart())
        {
            return null;
        }
        final StartRules start = config.member().start();
        if (start.isJoining())
        {
            final int id = config.member().memberId();
            return "it needs to be admitted: run 'synod member add " + id + "', or 'synod member replace " + id +
                "' if it replaces a lost member";
        }
        final int founder = MemberSet.first(config.member().members().members());
        return start.startsByMajority() ? "the first startup needs a majority that includes member " + founder :
            "the first startup needs all members" +
            (start.autoReplace() ? "; a member that has lost its data rejoins after a few seconds" : "");
    }

    private void addRunner(final Agent agent, final IdleStrategy idleStrategy)
    {
        runners.add(new FaultStop(agent, idleStrategy, faults::onError, () -> faults.fault() != null).newRunner());
    }

    /**
     * Opens all resources of a node and starts its threads. If anything fails, all that is open is closed again. The
     * state machine may be null, and so may its spare instance for a {@link TrialRestore}.
     */
    public static NodeProcess start(
        final ProcessConfig config, final ReplicatedStateMachine machine, final ReplicatedStateMachine spare)
    {
        final MemberConfig memberConfig = config.member();
        Credentials.read(memberConfig.transport());
        HeapCheck.check(memberConfig.replica().limits(), Runtime.getRuntime().maxMemory());
        PendingMounts.OF_SYSTEM.check(memberConfig.directory(), memberConfig.start());
        StartChecks.checkRights(memberConfig.directory());
        SecuredMark.check(memberConfig);
        if (!Files.exists(memberConfig.directory()))
        {
            // Check the address before creating the directory, so that a failed startup leaves nothing behind. The
            // operator may want to restore a backup to this path.
            StartChecks.checkAddress(memberConfig);
        }
        final boolean servesNetwork = config.network().check(memberConfig);
        StartChecks.makeDirectory(memberConfig.directory());
        MappedJournal journal = null;
        TransportDriver driver = null;
        AeronTransport transport = null;
        MetricsFile file = null;
        NodeProcess process = null;
        boolean isStarted = false;
        try
        {
            final NodeStorage storage = NodeStorage.open(memberConfig);
            journal = storage.journal();
            TemporaryFiles.offer(journal, memberConfig.directory());
            StartChecks.checkAddress(memberConfig);
            SecuredMark.record(memberConfig);
            file = MetricsFile.create(memberConfig.directory(), memberConfig.memberId());
            final DistinctErrorLog errorLog = new DistinctErrorLog(file.errors(), SystemEpochClock.INSTANCE);
            driver = TransportDriver.launch(memberConfig.transport(), new ClientErrorLimit(errorLog::record));
            transport = AeronTransport.open(memberConfig, driver);
            process = new NodeProcess(config, servesNetwork, storage, transport, file, errorLog, machine, spare);
            process.startThreads();
            isStarted = true;
            return process;
        }
        finally
        {
            if (process == null)
            {
                TemporaryFiles.withdraw(journal);
                CloseHelper.quietCloseAll(transport, driver, journal, file);
            }
            else if (!isStarted)
            {
                process.close();
            }
        }
    }

    private void startThreads()
    {
        faults.start();
        // Start the syncer first and the applier last, so that each thread's dependencies are already running.
        for (int i = runners.size() - 1; i >= 0; i--)
        {
            threads.add(AgentRunner.startOnThread(runners.get(i)));
        }
        if (manager != null)
        {
            manager.threads().appliers().start(this::idleUntilWoken, () -> faults.fault() != null);
        }
        observer.start();
        scan.start();
    }

    public Member member()
    {
        return member;
    }

    /** The node's own client, which runs on the replica thread. */
    public ClientLoop client()
    {
        return client;
    }

    /** The named logs, which the caller must start; null without the option {@code namedLogs}. */
    public ReplicaManager replicaManager()
    {
        return manager;
    }

    /** Applies reloaded options to all logs. May wait for the disk. */
    public void use(final LiveOptions options)
    {
        member.use(options);
        if (manager != null)
        {
            manager.use(options);
        }
    }

    /** See {@link io.synod.spi.LocalMember#holdReadiness}. */
    public void holdReadiness(final String reason)
    {
        readinessHold = reason;
    }

    /** Returns why the logs are not ready, or else the reason of {@link #holdReadiness}; null if there is neither. */
    public String unreadiness()
    {
        final String ofLogs = core.unreadiness();
        return ofLogs == null ? readinessHold : ofLogs;
    }

    public TransportDriver driver()
    {
        return driver;
    }

    /**
     * Whether the caller is one of the node's threads, or a handler of a subscription to the journal. Such callers must
     * not close the node, because they cannot wait until it has stopped.
     */
    public boolean isInside()
    {
        return threads.contains(Thread.currentThread()) || member.isHandling() ||
            manager != null && manager.isHandling();
    }

    /** The fault that has stopped the node; null while it runs, and after {@link #close}. */
    public Throwable fault()
    {
        return faults.fault();
    }

    /** Adds an action that runs once, on a separate thread, when a fault stops the node. */
    public void onFault(final Runnable action)
    {
        faults.onFault(action);
    }

    /** Adds a listener for leader changes. It gets the leader's ballot or {@code Ballot.NONE}, on a separate thread. */
    public void onLeaderChange(final LongConsumer listener)
    {
        observer.onLeaderChange(listener);
    }

    /**
     * Starts the periodic summary of the named logs, for the status and the metrics. The observer thread calls {@code
     * catalog} with the current time to get the catalog's state.
     */
    public void startSurvey(final LongFunction<LogSurvey.CatalogView> catalog)
    {
        core.startSurvey(catalog, log::write);
    }

    /** The summary of the named logs; null without named logs, and before {@link #startSurvey}. */
    public LogSurvey survey()
    {
        return core.survey();
    }

    /** Runs an action on a daemon thread fifty times a second. The action must not block. */
    public void onTick(final Runnable check)
    {
        observer.onTick(check);
    }

    /** Waits until the member participates. Returns false after the timeout, or if a fault has stopped the node. */
    public boolean awaitTakingPart(final long timeout, final TimeUnit unit) throws InterruptedException
    {
        return duty.takingPart().await(timeout, unit) && fault() == null;
    }

    /** The set of members that this one has not heard from yet; empty once it participates. */
    public long membersNotMet()
    {
        return duty.membersNotMet();
    }

    /** Whether the member knows its cluster and has read its journal. */
    public boolean takesPart()
    {
        return duty.takesPart();
    }

    /** The latest leader changes that this member has seen, newest first. */
    public List<LeaderChange> leaderChanges()
    {
        return log.leaderChanges();
    }

    /** The state machine's status tables; empty without one. Does not block. */
    public List<StateTable> stateTables()
    {
        return mailbox == null ? List.of() : mailbox.tables().get();
    }

    /** See {@link io.synod.spi.LocalMember#isStateConfirmed}. */
    public boolean isStateConfirmed()
    {
        return mailbox == null || mailbox.health().mayAnswer();
    }

    /** The method in which the main log's state machine is stuck; {@link MachineMethod#NONE} if it is not. */
    public MachineMethod stuckMethod()
    {
        return machineReport == null ? MachineMethod.NONE : machineReport.stuckMethod();
    }

    /** Why one of the node's state machines makes it unfit to serve clients; null if none does. */
    public String machineProblem()
    {
        final String ofMainLog = machineReport == null ? null : machineReport.problem();
        return ofMainLog != null || manager == null ? ofMainLog :
            manager.logs().stream().map(NamedReplica::machineProblem).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** How long the replica thread has been stalled; normally about 0. */
    public long stalledNs()
    {
        return stalls.stalledNs();
    }

    /**
     * Stops the node on another thread, to shield it from interrupts of the caller. AgentRunner passes the closing
     * thread's interrupt on to the threads that it stops, and an interrupted write would count as a disk fault.
     */
    @Override
    public void close()
    {
        try
        {
            CompletableFuture.runAsync(this::end,
                end -> new Thread(end, "synod-end-" + config.member().memberId()).start()).join();
        }
        catch (final CompletionException ex)
        {
            LangUtil.rethrowUnchecked(ex.getCause());
        }
    }

    private void end()
    {
        Closing.closeAll(this::leave, scan, () -> Closing.closeAll(runners.toArray(new AgentRunner[0])),
            core::onStopped, recorder::close, skips, this::closeFiles, observer, faults, metricsFile);
    }

    private void leave()
    {
        if (faults.fault() == null)
        {
            log.onStopping();
        }
        if (!awaitLeft())
        {
            errorLog.record(new IllegalStateException("the replica thread did not hand over leadership in time"));
        }
    }

    /** Closes the files once all of this node's threads have ended. Unmapping them earlier would crash the JVM. */
    private void closeFiles()
    {
        TemporaryFiles.withdraw(journal);
        if (manager != null)
        {
            manager.threads().appliers().close();
        }
        for (final Thread thread : threads)
        {
            // AgentRunner does not wait for a thread whose agent has already stopped, as after a fault.
            Daemon.join(thread, AgentRunner.RETRY_CLOSE_TIMEOUT_MS);
            if (thread.isAlive())
            {
                throw new SynodException(Reason.TIMED_OUT, thread.getName() + " did not stop: the files of member " +
                    config.member().memberId() + " stay open");
            }
        }
        try
        {
            Closing.closeAll(manager == null ? null : manager::close, member, transport, driver, journal);
        }
        catch (final Throwable ex)
        {
            closingFault = ex;
            throw ex;
        }
    }

    /** The fault to log as the reason for stopping; null after a clean shutdown. */
    private Throwable endingFault()
    {
        return faults.fault() == null ? closingFault : faults.fault();
    }

    /**
     * Waits for the leadership transfer, but at most twice its timeout, because a thread that stops after a fault may
     * never respond.
     */
    private boolean awaitLeft()
    {
        try
        {
            final long deadlineNs = System.nanoTime() + 2 * config.member().replica().timing().handOverTimeoutNs();
            for (final CountDownLatch left : core.startLeaving())
            {
                if (!left.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS))
                {
                    return false;
                }
            }
            return true;
        }
        catch (final InterruptedException ex)
        {
            throw new SynodException(Reason.INTERRUPTED, "interrupted while the node was closing", ex);
        }
    }
}
