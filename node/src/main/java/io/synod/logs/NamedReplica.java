// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.applier.ApplierMailbox;
import io.synod.applier.BadSteps;
import io.synod.applier.MachineHealth;
import io.synod.backup.RestoreMark;
import io.synod.environment.NodeEnvironment;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.journal.UncachedInput;
import io.synod.machine.TrialRestore;
import io.synod.member.MachineReport;
import io.synod.member.Member;
import io.synod.member.MemberDuty;
import io.synod.member.MemberHost;
import io.synod.member.clients.MemberWiring;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.MemberControl;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.storage.RevocableReader;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.Role;
import io.synod.server.LogScope;
import io.synod.spi.ReplicaHost;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberOrder;

/**
 * This node's replica of a named log. A fault closes only this replica. Its directory is kept, and the node opens it
 * again at the next startup. Any thread may call the public methods.
 */
public final class NamedReplica
{
    /** The value in {@link #lags} of a reader whose lag cannot be measured. */
    public static final long UNKNOWN_LAG = -1;

    /** A replica logs this many errors per hour and only counts the rest, as the node's error log has a fixed size. */
    private static final int MAX_LOGGED_ERRORS = 20;
    private static final long ERRORS_PERIOD_NS = TimeUnit.HOURS.toNanos(1);

    private final NodeContext context;
    private final LogThreads threads;
    private final MemberMetrics metrics;
    private final MemberControl control = new MemberControl();
    private final ReplicaTask replica;
    private final AgentTask syncer;
    private final AgentTask feeder;
    private final AgentTask applier;
    private final ReplicaExecutor executor;
    private final NamedHost host;
    private final GuardedStartup startup;
    private final AtomicLong errors = new AtomicLong();
    private final AtomicReference<Throwable> fault = new AtomicReference<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Map<String, Long> lags = new ConcurrentHashMap<>();
    private final Map<String, Integer> stoppedPartitions = new ConcurrentHashMap<>();
    private long recentErrors;
    private long recentErrorsNs;
    private volatile LogPlan plan;
    private volatile boolean isRestored;
    private volatile boolean isMachineTrusted;
    private volatile boolean keepsCommands;
    private volatile TrialRestore trial = TrialRestore.none();
    /** This field and the next are null without a state machine, and until the files are open. */
    private volatile MachineHealth health;
    private volatile MachineReport machineReport;
    private volatile MappedJournal journal;
    private volatile Member member;
    private volatile MemberDuty duty;

    NamedReplica(final LogPlan plan, final NodeContext context, final LogThreads threads, final ReplicaRouter router)
    {
        this.plan = plan;
        this.context = context;
        this.threads = threads;
        final NodeEnvironment environment = context.node().environment();
        metrics = MemberMetrics.unshared(environment);
        replica = new ReplicaTask(threads, router, plan.id(), this::fail);
        syncer = new AgentTask(threads.syncers, this::fail);
        feeder = new AgentTask(threads.feeders, this::fail);
        // The catalog's applier runs on the feeder thread, which runs no application code. A stuck state machine of
        // another log therefore cannot block the catalog.
        applier = plan.id() == LogPlan.CATALOG ? new AgentTask(threads.feeders, this::fail) :
            new ApplierTask(threads.appliers, this::fail, this::report);
        executor = new ReplicaExecutor(threads.background, environment, this::report);
        startup = new GuardedStartup(threads.disk, environment, ended::isDone, this::report);
        host = new NamedHost(this, new LogDirectories(context.node().directory(), environment).of(plan.id()),
            context.clock());
        // The first wake-up registers the replica with its scheduler, so that early frames from other founders are
        // buffered.
        replica.wake();
    }

    /** Opens the files and starts the tasks. Runs on a disk thread. {@code machine} is null if the log has none. */
    void open(final MemberConfig config, final ReplicatedStateMachine machine)
    {
        isRestored = RestoreMark.read(config.directory()).origin() != 0;
        journal = MemberHost.openJournal(config, threads.reserves, plan.id() == LogPlan.CATALOG);
        host.deleteScratch();
        journal.shareForces(threads.writeAhead, replica::wake);
        journal.repairs().onReport(replica::wake);
        final MemberWiring wiring = new MemberWiring(context.streams(), replica, syncer, feeder, threads.snapshots,
            this::report, plan.id() == LogPlan.CATALOG ? LogScope.CATALOG : LogScope.named(plan.name()), context.gate(),
            context.clock());
        final MemberHost assembled = new MemberHost(config, journal, metrics, control, wiring,
            new MemberHost.Application(machine, trial, context.heap(), replica, applier),
            context.ports().apply(config));
        member = assembled.member();
        duty = assembled.duty();
        syncer.start(assembled.newSyncer());
        feeder.start(assembled.newFeeder());
        if (machine != null)
        {
            startApplier(assembled);
        }

        replica.start(member, duty);
    }

    private void startApplier(final MemberHost assembled)
    {
        final ApplierMailbox mailbox = assembled.mailbox();
        if (mailbox.limit().hasLimit())
        {
            mailbox.limit().share(context.heap());
        }

        health = mailbox.health();
        machineReport = assembled.machineReport();
        final RevocableReader reader = new RevocableReader(assembled.newReader());
        final Agent agent = callAtStartup(
            "onStart of the state machine", () -> assembled.newApplier(reader, context.divergences()));
        if (!isMachineTrusted)
        {
            mailbox.keepOffReplicaThread();
        }
        if (applier instanceof ApplierTask watched)
        {
            watched.start(agent, reader, health);
        }
        else
        {
            applier.start(agent);
        }
    }

    public boolean isStartupStuck()
    {
        return startup.isStuck();
    }

    /** Runs code that creates or starts the state machine. Unless that is trusted, it may block. */
    public <T> T callAtStartup(final String what, final Supplier<T> code)
    {
        return isMachineTrusted || plan.id() == LogPlan.CATALOG ? code.get() : startup.call(what, code);
    }

    /**
     * Lets the replica thread apply those commands of the state machine that take only microseconds. No watchdog can
     * replace that thread if a command gets stuck, so this is only for Synod's own state machines. Call it from the
     * factory that creates the state machine.
     */
    public void trustMachine()
    {
        isMachineTrusted = true;
    }

    /** See {@link io.synod.MachineKind#keepsCommands}. Call it from the factory that creates the state machine. */
    public void keepCommands()
    {
        keepsCommands = true;
    }

    boolean keepsCommands()
    {
        return keepsCommands;
    }

    /** Sets the trial of the replica's snapshots. Call it from the factory that creates the state machine. */
    public void trySnapshotsWith(final TrialRestore newTrial)
    {
        trial = newTrial;
    }

    /** Null without a state machine, and until the files are open. */
    public BadSteps badSteps()
    {
        return health == null ? null : health.badSteps();
    }

    /** Updates the alarms about the state and the snapshots of the state machine. */
    void checkMachine()
    {
        if (machineReport != null)
        {
            machineReport.checkState();
        }
    }

    /** The method in which the state machine is stuck; {@link MachineMethod#NONE} if it is not. */
    public MachineMethod stuckMethod()
    {
        return health != null && applier instanceof ApplierTask watched && watched.isStuck() ?
            health.calls().method() : MachineMethod.NONE;
    }

    /**
     * Why this replica makes its node unfit to serve clients; null if it does not. A log that is stuck on all members
     * does not count, because one faulty log must not take all nodes out of service. The text has no log name.
     */
    public String machineProblem()
    {
        final MachineMethod method = stuckMethod();
        return method == MachineMethod.NONE || !health.hasReadyPeer() ? null :
            "the state machine of a named log is stuck in " + method.javaName();
    }

    /** Ends the attempt to open the replica; {@code failure} is null if it has succeeded. */
    void onOpened(final Throwable failure)
    {
        if (failure == null)
        {
            opened.complete(null);
        }
        else
        {
            onFault(failure);
            opened.completeExceptionally(failure);
        }
    }

    CompletableFuture<Void> opened()
    {
        return opened;
    }

    /** Logs and counts an error that does not stop the replica. */
    public void report(final Throwable error)
    {
        threads.errors.incrementAndGet();
        errors.incrementAndGet();
        final long count = countRecentError(context.node().environment().nanoTime());
        if (count <= MAX_LOGGED_ERRORS)
        {
            final String message = error.getMessage() == null ? error.toString() : error.getMessage();
            context.reports().accept(new IllegalStateException("log " + plan.name() + ": " + message +
                (count == MAX_LOGGED_ERRORS ? "; for an hour, further errors of this log are only counted" : ""),
                error));
        }
    }

    private synchronized long countRecentError(final long nowNs)
    {
        if (recentErrors == 0 || nowNs - recentErrorsNs > ERRORS_PERIOD_NS)
        {
            recentErrors = 0;
            recentErrorsNs = nowNs;
        }
        return ++recentErrors;
    }

    /** The number of errors that did not stop the replica. */
    public long errors()
    {
        return errors.get();
    }

    /** See {@link io.synod.MachineContext#executor}. */
    public ScheduledExecutorService executor()
    {
        return executor;
    }

    /** See {@link io.synod.spi.ReplicaContext#host}. */
    public ReplicaHost host()
    {
        return host;
    }

    /** The problem that the state machine has reported to its {@link #host}; null if there is none. */
    String machineAlarm()
    {
        return host.alarm();
    }

    /** See {@link ReplicaHost#share}; null if there is nothing. */
    Object shared()
    {
        return host.shared();
    }

    /** See {@link ReplicaHost#onDamagedState}. */
    boolean isStateDamaged()
    {
        return host.isStateDamaged();
    }

    /** Describes where the application's code has been stuck for several seconds; null if it is not stuck. */
    String stall(final long nowNs)
    {
        final String beforeStart = health == null || startup.isStuck() ? startup.stall() : health.describeHold();
        if (beforeStart != null)
        {
            return beforeStart;
        }
        final String inApplier = applier instanceof ApplierTask watched ? watched.stall() : null;
        final String inSnapshot = inApplier != null || member == null ? inApplier : member.snapshotStall();
        return inSnapshot != null ? inSnapshot : executor.stall(nowNs);
    }

    /**
     * Stops the replica because of an exception, such as one that its state machine has thrown. A disk failure or a
     * lack of memory stops the whole node instead.
     */
    public void fail(final Throwable thrown)
    {
        final Throwable error =
            thrown instanceof AgentTerminationException && thrown.getCause() != null ? thrown.getCause() : thrown;
        final boolean isDiskFault = error instanceof StorageFault && takesPart();
        if (isDiskFault || error instanceof OutOfMemoryError || error instanceof InternalError)
        {
            context.nodeFaults().accept(error);
        }
        else
        {
            onFault(error);
        }
    }

    private void onFault(final Throwable error)
    {
        if (fault.compareAndSet(null, error))
        {
            // A new node may try to found the catalog and discover that it exists. That is not reported as an error,
            // because the node then joins the catalog.
            final boolean isLateFounder = plan.id() == LogPlan.CATALOG && !plan.isJoining() && duty != null &&
                !takesPart() && error instanceof ConfigException;
            if (!isRemoved() && !isLateFounder)
            {
                context.reports().accept(StoppedReplica.report(plan.name(), error, isDamaged()));
            }
            close();
        }
    }

    /** Asynchronously stops the tasks and closes the files, after any ongoing {@link #open} has finished. */
    @SuppressWarnings("FutureReturnValueIgnored") // The last step reports its errors, and completes closed().
    void close()
    {
        if (health != null)
        {
            health.onClosing();
        }
        if (ended.complete(null))
        {
            opened.handle((done, ex) -> CompletableFuture.allOf(applier.stop(), feeder.stop(), syncer.stop()))
                .thenCompose(replica::stop)
                .whenCompleteAsync((done, ex) -> closeFiles(), threads.disk);
        }
    }

    CompletableFuture<Void> closed()
    {
        return closed;
    }

    /** Closes the files. Call this only when no thread uses the replica any more. Repeated calls do nothing. */
    void closeFiles()
    {
        ended.complete(null);
        opened.completeExceptionally(closedException());
        if (closed.isDone())
        {
            return;
        }
        final Member closing = member;
        try
        {
            if (closing != null && fault() != null)
            {
                closing.onFault(fault());
            }
            Closing.closeAll(closing, host::deleteScratch, journal);
        }
        catch (final Throwable ex)
        {
            report(ex);
        }
        finally
        {
            metrics.set(Metric.ROLE, Role.FOLLOWER.ordinal());
            metrics.set(Metric.LEADER_BALLOT, Ballot.NONE);
            closed.complete(null);
        }
    }

    /** Null until the files are open. */
    Member member()
    {
        return member;
    }

    /** Verifies the files of a running replica, and blocks meanwhile; see {@link Member#scan}. */
    public void scan(final UncachedInput input) throws IOException
    {
        if (takesPart() && !ended.isDone() && member.scan(input))
        {
            host.onDamagedSnapshot();
            replica.wake();
        }
    }

    /** Hands over leadership. Returns a latch that opens when that is done; null if this replica does not lead. */
    CountDownLatch startLeaving()
    {
        final CountDownLatch left = isLeader() ? duty.startLeaving() : null;
        replica.wake();
        return left;
    }

    /** Wakes the replica, so that it sees what another thread has changed. */
    public void wake()
    {
        replica.wake();
    }

    public LogPlan plan()
    {
        return plan;
    }

    /** Sets new options, and applies the retention settings in them. May block on the disk. */
    void alter(final LogOptions options, final LiveOptions nodeOptions)
    {
        plan = new LogPlan(plan.id(), plan.name(), plan.founders(), plan.isJoining(), options);
        host.onAltered();
        if (member != null && !ended.isDone())
        {
            member.use(NamedConfig.live(nodeOptions, plan, keepsCommands));
            wake();
        }
    }

    public MemberControl control()
    {
        return control;
    }

    /** The replica's metrics; zeros until it participates. */
    public MemberMetrics metrics()
    {
        return metrics;
    }

    /** Whether the replica knows its peers and has read its journal. Stays true after it is closed. */
    public boolean takesPart()
    {
        return duty != null && duty.takesPart();
    }

    /** Whether the replica participates, and has not been told to close. */
    boolean isRunning()
    {
        return takesPart() && !ended.isDone();
    }

    /** See {@link io.synod.spi.ReplicaContext#localEndSequence}. */
    public OptionalLong currentEndSequence()
    {
        final boolean isCurrent = isRunning() && metrics.get(Metric.LEADER_BALLOT) != Ballot.NONE &&
            metrics.get(Metric.LEADER_DECIDED_THROUGH) <= metrics.get(Metric.DECIDED_THROUGH);
        return isCurrent ? OptionalLong.of(metrics.get(Metric.DECIDED_SEQUENCE) + 1) : OptionalLong.empty();
    }

    /**
     * Whether the replica is opening its files or replaying its journal. False for a new replica that waits for other
     * members. True if the waiting replica was restored from a backup, so that it is not mistaken for an empty replica.
     */
    public boolean isRecovering()
    {
        return duty == null || ((isRestored || !duty.isFirstStart()) && !duty.takesPart());
    }

    /** Asks the replica to propose a change; see {@link MemberControl#change}. */
    public void change(final int epoch, final MemberOrder order)
    {
        control.change(epoch, order);
        replica.wake();
    }

    public boolean isLeader()
    {
        return !ended.isDone() && metrics.get(Metric.ROLE) == Role.LEADER.ordinal();
    }

    /**
     * The number of commands that each reader has yet to process, as reported by the state machine. The state machine
     * may change the map at any time.
     */
    public Map<String, Long> lags()
    {
        return lags;
    }

    /** Like {@link #lags}, for the number of partitions in which a reader has stopped. */
    public Map<String, Integer> stoppedPartitions()
    {
        return stoppedPartitions;
    }

    /** The fault that has stopped the replica; null if there is none. */
    public Throwable fault()
    {
        return fault.get();
    }

    /** Whether the replica has failed to start because its files are corrupt, missing or outdated. */
    public boolean isDamaged()
    {
        return fault() instanceof StorageFault storage && storage.isDamage() && !takesPart() ||
            fault() instanceof HistoryFault history && history.isOutdated();
    }

    /** Whether the replica has stopped because the log's membership no longer includes it. */
    public boolean isRemoved()
    {
        return fault() instanceof ConfigException refusal && refusal.prospect() == Prospect.REMOVED;
    }

    /**
     * Runs an action once when the replica stops, or immediately if it has already stopped. The action must not block.
     * Its exceptions are logged.
     */
    public void onClose(final Runnable action)
    {
        ended.thenRun(action).exceptionally(ex ->
        {
            report(ex);
            return null;
        });
    }

    /** Subscribes to this replica's journal from {@code fromSequence}. The subscription closes with the replica. */
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        if (duty == null || ended.isDone())
        {
            throw closedException();
        }
        return member.subscribe(fromSequence, handler);
    }

    private SynodException closedException()
    {
        return new SynodException(Reason.CLOSED, "this member's replica of log " + plan.name() + " is not open");
    }
}
