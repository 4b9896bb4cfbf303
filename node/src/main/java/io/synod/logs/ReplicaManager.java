// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.agrona.CloseHelper;

import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.applier.HeapBudget;
import io.synod.environment.NodeEnvironment;
import io.synod.failure.Reason;
import io.synod.journal.DiskStorage;
import io.synod.journal.StorageFault;
import io.synod.member.Member;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.MemberControl;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.client.NamedLogsStatus;

/**
 * Manages the replicas of named logs on this node. It starts the replicas that have a directory, and opens and deletes
 * others on request. Any thread may call it. Its futures complete on the node's threads, so their callbacks must not
 * block.
 */
public final class ReplicaManager
{
    private static final long CLOSE_TIMEOUT_S = 60;
    private static final int PLAN_LENGTH = 8 << 10;
    private static final long START_NS = 30_000_000_000L;

    private final NodeContext context;
    /** This node's member of log 0. */
    private final Member main;
    private final LogDirectories directories;
    private final LogSalvage salvage;
    private final LogThreads threads;
    private final ReplicaRouter router;
    private final Map<Integer, NamedReplica> logs = new ConcurrentSkipListMap<>();
    /** Guarded by this, as are the fields after it. */
    private final Map<Integer, CompletableFuture<Void>> deletions = new HashMap<>();
    private Function<NamedReplica, ReplicatedStateMachine> machines;
    private boolean isClosing;
    private volatile LiveOptions options;
    private final NodeEnvironment environment;
    private final long startNs;
    private volatile boolean isStarted;
    private volatile boolean hasCaughtUp;

    /** Changes the files of a log that is closed. Runs on a disk thread. */
    @FunctionalInterface
    interface FileWork
    {
        void run() throws IOException;
    }

    /** Opens nothing yet. The metrics are those of log 0. */
    public ReplicaManager(final NodeContext context, final Member main, final Sleeper replicaThread)
    {
        this.context = context;
        this.main = main;
        environment = context.node().environment();
        startNs = environment.nanoTime();
        // Publish an empty summary. Without a summary, clients would conclude that named logs are disabled here.
        main.metrics().namedLogs(new NamedLogsStatus(0, 0, 0, 0, 0, 0, 0, 0, List.of()));
        options = context.node().live();
        directories = new LogDirectories(context.node().directory(), environment);
        salvage = new LogSalvage(this, context, directories);
        threads = new LogThreads(context);
        router = new ReplicaRouter(context.node(), main.metrics(), context.streams().peers(), replicaThread, threads);
    }

    public NodeContext context()
    {
        return context;
    }

    public LogThreads threads()
    {
        return threads;
    }

    public LogSalvage salvage()
    {
        return salvage;
    }

    public ReplicaRouter router()
    {
        return router;
    }

    /**
     * Begins to open the logs that have a directory, and returns as soon as {@link #logs} lists them. A log whose plan
     * is damaged is reported and skipped, until {@link #open} supplies the plan.
     *
     * @param newMachines creates the state machine of a replica, on a disk thread; returns null for a log without one.
     */
    public synchronized void start(final Function<NamedReplica, ReplicatedStateMachine> newMachines)
    {
        machines = newMachines;
        final MemberConfig node = context.node();
        final Path root = directories.of(LogPlan.CATALOG).getParent();
        try
        {
            DiskStorage.makeDirectory(root);
            directories.finishDeletions();
            threads.reserves = environment.newReserves(
                root, NamedConfig.journal(node.journal(), node.replica().limits(), LogPlan.CATALOG).segmentLength());
            threads.writeAhead = directories.openWriteAhead(node, threads.reserves);
            nodesControl().freeSpaceWith(this::freeSpaceForFile);
            final Set<Integer> present = Set.copyOf(directories.allIds());
            context.gate().records().forgetJournals(id -> !present.contains(id));
            for (final int id : directories.ids())
            {
                startStored(id);
            }
            salvage.findLeftovers();
            isStarted = true;
        }
        catch (final IOException ex)
        {
            throw new StorageFault(root.toString(), StorageFault.NO_POSITION,
                "cannot be opened: " + ex, ex);
        }
    }

    private void startStored(final int id)
    {
        try
        {
            startReplica(directories.read(id), () ->
            {
                if (id != LogPlan.CATALOG)
                {
                    logs.get(id).control().hold().awaitConfirmation();
                }
            });
        }
        catch (final IOException | StorageFault | IllegalArgumentException ex)
        {
            context.reports().accept(ex);
        }
    }

    /**
     * Opens a replica, and creates its directory if needed. An existing replica keeps its plan, even after a fault. The
     * future completes when the files are open, which is before the replica participates.
     */
    public CompletableFuture<Void> open(final LogPlan plan)
    {
        return open(plan, () -> directories.write(plan));
    }

    private synchronized CompletableFuture<Void> open(final LogPlan plan, final FileWork preparation)
    {
        if (isClosing)
        {
            return CompletableFuture.failedFuture(closedException());
        }
        final CompletableFuture<Void> deletion = deletions.get(plan.id());
        if (deletion != null)
        {
            return deletion.thenCompose(done -> open(plan, preparation));
        }
        final NamedReplica known = logs.get(plan.id());
        return (known == null ? startReplica(plan, preparation) : known).opened().copy();
    }

    /** Like {@link #open}, but first closes any existing replica. Its files are reused with the new plan. */
    public CompletableFuture<Void> reopen(final LogPlan plan)
    {
        return reopen(plan, () -> directories.write(plan));
    }

    /**
     * Reopens a replica, and runs {@code preparation} while it is closed. When {@code preparation} returns, the
     * directory must exist and contain the plan. If {@code preparation} throws, the new replica fails.
     */
    synchronized CompletableFuture<Void> reopen(final LogPlan plan, final FileWork preparation)
    {
        final NamedReplica old = logs.get(plan.id());
        if (old == null || isClosing)
        {
            return open(plan, preparation);
        }
        // Close on a disk thread, so that the log's onClose() actions do not run under this lock.
        threads.disk.execute(old::close);
        return old.closed().thenCompose(closed -> replace(old, plan, preparation));
    }

    /** Closes a replica, and opens it again with a new state machine, unless it is deleted or replaced meanwhile. */
    public CompletableFuture<Void> restart(final NamedReplica old)
    {
        threads.disk.execute(old::close);
        return old.closed().thenRun(() -> restartIfCurrent(old));
    }

    private synchronized void restartIfCurrent(final NamedReplica old)
    {
        if (!isClosing && !deletions.containsKey(old.plan().id()) && old.equals(logs.get(old.plan().id())))
        {
            startReplica(old.plan(), () -> {});
        }
    }

    private synchronized CompletableFuture<Void> replace(
        final NamedReplica old, final LogPlan plan, final FileWork preparation)
    {
        final boolean isCurrent = !isClosing && !deletions.containsKey(plan.id()) && old.equals(logs.get(plan.id()));
        return isCurrent ? startReplica(plan, preparation).opened().copy() : open(plan, preparation);
    }

    /** Frees the space for a short file, such as a plan or a membership, if the disk is full. */
    private void freeSpaceForFile()
    {
        if (threads.reserves != null)
        {
            threads.reserves.freeSpaceToTruncate(PLAN_LENGTH);
        }
    }

    private NamedReplica startReplica(final LogPlan plan, final FileWork preparation)
    {
        final Function<NamedReplica, ReplicatedStateMachine> factory = Objects.requireNonNull(machines, "not started");
        final NamedReplica log = new NamedReplica(plan, context, threads, router);
        log.control().freeSpaceWith(this::freeSpaceForFile);
        logs.put(plan.id(), log);
        countReplicas();
        threads.disk.execute(() ->
        {
            Throwable failure = null;
            try
            {
                preparation.run();
                log.control().hold().onOptions(plan.options(), plan.id());
                final ReplicatedStateMachine machine = factory.apply(log);
                log.open(NamedConfig.of(context.node(), plan, log.keepsCommands(), directories.of(plan.id())), machine);
                log.member().use(NamedConfig.live(options, plan, log.keepsCommands()));
            }
            catch (final Throwable ex)
            {
                failure = ex;
            }
            log.onOpened(failure);
        });
        return log;
    }

    /**
     * Applies new options to a replica, and then stores them in its plan. The order matters on a full disk, where a
     * shorter retention must free space first. The caller must not open or delete the log until the future completes.
     */
    public synchronized CompletableFuture<Void> alter(final NamedReplica log, final LogOptions newOptions)
    {
        return isClosing ? CompletableFuture.failedFuture(closedException()) : CompletableFuture.runAsync(() ->
        {
            try
            {
                log.alter(newOptions, options);
                freeSpaceForFile();
                directories.write(log.plan());
                log.control().hold().onOptions(newOptions, log.plan().id());
            }
            catch (final IOException | StorageFault ex)
            {
                log.report(new IOException("its new options cannot be stored now, and will be retried: " + ex, ex));
                throw new CompletionException(ex);
            }
        }, threads.disk);
    }

    /** Closes a replica, if there is one, and deletes its directory, if there is one. */
    public CompletableFuture<Void> delete(final int id)
    {
        return remove(id, () -> directories.delete(id));
    }

    /** Closes a replica, if there is one, and then runs {@code removal} to delete or rename its directory. */
    synchronized CompletableFuture<Void> remove(final int id, final FileWork removal)
    {
        if (isClosing)
        {
            return CompletableFuture.failedFuture(closedException());
        }
        if (!deletions.containsKey(id))
        {
            deletions.put(id, new CompletableFuture<>());
            // Close on a disk thread, so that the log's onClose() actions do not run under this lock.
            threads.disk.execute(() -> closeAndDelete(id, removal));
        }
        return deletions.get(id).copy();
    }

    private void closeAndDelete(final int id, final FileWork removal)
    {
        final NamedReplica log = logs.get(id);
        if (log == null)
        {
            deleteFiles(id, removal);
            return;
        }
        log.close();
        log.closed().thenRunAsync(() -> deleteFiles(id, removal), threads.disk).exceptionally(ex -> null);
    }

    private void deleteFiles(final int id, final FileWork removal)
    {
        try
        {
            removal.run();
            context.gate().records().forgetJournals(logId -> logId == id);
            endDeletion(id).complete(null);
        }
        catch (final Throwable ex)
        {
            context.reports().accept(ex);
            endDeletion(id).completeExceptionally(ex);
        }
    }

    private synchronized CompletableFuture<Void> endDeletion(final int id)
    {
        logs.remove(id);
        countReplicas();
        return deletions.remove(id);
    }

    /** Reports the number of replicas to the heap budget. As in status responses, the catalog is not counted. */
    private void countReplicas()
    {
        context.heap().onReplicas(logs.size() - (logs.containsKey(LogPlan.CATALOG) ? 1 : 0));
    }

    /** The replicas in the order of their ids, including those that are opening or have a fault. */
    public List<NamedReplica> logs()
    {
        return List.copyOf(logs.values());
    }

    /** Returns null if this node has no replica of the log. */
    public NamedReplica log(final int id)
    {
        return logs.get(id);
    }

    /**
     * Whether the replicas have caught up since the node started. Failed replicas are ignored. After half a minute,
     * replicas that have no leader or are stuck are ignored too, because one log must not keep the node from being
     * ready.
     */
    public boolean hasCaughtUp()
    {
        if (!hasCaughtUp)
        {
            final boolean isEarly = environment.nanoTime() - startNs < START_NS;
            hasCaughtUp = isStarted && logs.values().stream().allMatch(log -> log.fault() != null ||
                log.metrics().get(Metric.CAUGHT_UP) == 1 ||
                !isEarly && (log.stall(environment.nanoTime()) != null ||
                log.opened().isDone() && log.metrics().get(Metric.LEADER_BALLOT) == Ballot.NONE));
        }
        return hasCaughtUp;
    }

    /** The heap budget of the logs. It may refuse a new replica, but never one that already has a directory. */
    public HeapBudget heap()
    {
        return context.heap();
    }

    /** The metrics of log 0, whose members are the nodes. */
    public MemberMetrics nodes()
    {
        return main.metrics();
    }

    /** Reads and changes the membership of log 0. */
    public MemberControl nodesControl()
    {
        return main.control();
    }

    /** Applies the node's reloaded options to the running replicas. May wait for the disk. */
    public void use(final LiveOptions newOptions)
    {
        options = newOptions;
        for (final NamedReplica log : logs.values())
        {
            if (log.takesPart())
            {
                log.member().use(NamedConfig.live(newOptions, log.plan(), log.keepsCommands()));
                log.wake();
            }
        }
    }

    /** Whether the caller is a state machine, or a handler of a subscription to one of the journals. */
    public boolean isHandling()
    {
        return threads.appliers.isInside() ||
            logs.values().stream().map(NamedReplica::member).anyMatch(member -> member != null && member.isHandling());
    }

    /** Rejects further changes, and hands over the leadership of all logs. Returns a latch for each handover. */
    public List<CountDownLatch> startLeaving()
    {
        synchronized (this)
        {
            isClosing = true;
        }
        return logs.values().stream().map(NamedReplica::startLeaving).filter(Objects::nonNull).toList();
    }

    /** Closes the files of all logs. Call this after {@link #startLeaving}, when the node's threads have ended. */
    public void close() throws InterruptedException
    {
        threads.disk.getQueue().clear();
        awaitEnd(threads.disk);
        logs.values().stream().map(NamedReplica::member).filter(Objects::nonNull).forEach(Member::closeStreams);
        final ExecutorService closers = environment.newPool(
            "synod-logs-disk-" + context.node().memberId(), threads.disk.getCorePoolSize(), context.reports());
        logs.values().forEach(log -> closers.execute(log::closeFiles));
        awaitEnd(closers);
        final List<CompletableFuture<Void>> unfinished;
        synchronized (this)
        {
            unfinished = List.copyOf(deletions.values());
        }
        unfinished.forEach(deletion -> deletion.completeExceptionally(closedException()));
        CloseHelper.close(threads.writeAhead);
    }

    private static void awaitEnd(final ExecutorService executor) throws InterruptedException
    {
        executor.shutdown();
        if (!executor.awaitTermination(CLOSE_TIMEOUT_S, TimeUnit.SECONDS))
        {
            throw new SynodException(Reason.TIMED_OUT, "the named logs did not close within " + CLOSE_TIMEOUT_S +
                " s, and their files stay open: check the disk");
        }
    }

    private SynodException closedException()
    {
        return new SynodException(Reason.CLOSED, "the node of member " + context.node().memberId() + " was closed");
    }

    NodeEnvironment environment()
    {
        return environment;
    }
}
