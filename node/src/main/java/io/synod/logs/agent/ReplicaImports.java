// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.applier.HeapBudget;
import io.synod.backup.BackupHead;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.backup.RestoreMark;
import io.synod.catalog.ImportSource;
import io.synod.catalog.Replicas;
import io.synod.client.catalog.LogMembership;
import io.synod.diagnosis.StatusFormat;
import io.synod.journal.DiskStorage;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedConfig;
import io.synod.logs.NodeContext;
import io.synod.member.config.MemberConfig;
import io.synod.member.peers.FeatureLevel;
import io.synod.protocol.MemberSet;
import io.synod.spi.ReservedProperties;
import io.synod.support.FileTrees;

/**
 * Writes the directory of a founder (an initial replica) whose log starts from a backup ({@link ImportSource}). Imports
 * run one at a time, on a thread that exits when idle. A directory is written under {@code logs/restoring}, and renamed
 * when it is complete. After a crash, a founder therefore has either the whole backup or no directory. In the latter
 * case it starts over.
 */
final class ReplicaImports implements AutoCloseable
{
    /** A restore requires free disk space of 9/8 of the backup's length, plus this many bytes for the other logs. */
    private static final long SPARE_BYTES = 16 << 20;
    private static final long CLOSE_TIMEOUT_S = 10;

    private final MemberConfig node;
    private final HeapBudget heap;
    private final FeatureLevel level;
    private final NamedLogs logs;
    private final IntPredicate dropped;
    private final Predicate<LogPlan> holdsStateInHeap;
    private final LogDirectories directories;
    private final Path staging;
    private final ThreadPoolExecutor thread;
    private final Map<Integer, String> failures = new ConcurrentHashMap<>();

    /** {@code dropped} tests whether the catalog has dropped the log with an id. */
    ReplicaImports(
        final NodeContext context,
        final NamedLogs logs,
        final IntPredicate dropped,
        final Predicate<LogPlan> holdsStateInHeap)
    {
        this.holdsStateInHeap = holdsStateInHeap;
        node = context.node();
        heap = context.heap();
        level = context.gate().records().level();
        this.logs = logs;
        this.dropped = dropped;
        directories = new LogDirectories(node.directory());
        staging = directories.of(LogPlan.CATALOG).resolveSibling("restoring");
        thread = node.environment().newPool("synod-restore-" + node.memberId(), 1, context.reports());
    }

    /** Deletes the files of an unfinished import. Call this at startup too, to clean up after a crash. */
    void deleteIncomplete()
    {
        FileTrees.tryDelete(staging);
    }

    /** Imports the log's backup, and then completes with the plan to open. Completes at once if there is no backup. */
    CompletableFuture<LogPlan> prepare(final LogPlan plan)
    {
        if (!ImportSource.isIn(plan.options()))
        {
            return CompletableFuture.completedFuture(plan);
        }
        final LogPlan formed =
            new LogPlan(plan.id(), plan.name(), plan.founders(), false, ImportSource.removeFrom(plan.options()));
        final CompletableFuture<LogPlan> prepared = new CompletableFuture<>();
        thread.execute(() ->
        {
            try
            {
                write(formed, ImportSource.of(plan.options()));
                prepared.complete(formed);
            }
            catch (final Throwable ex)
            {
                deleteIncomplete();
                final Throwable cause = ex instanceof ExecutionException ? ex.getCause() : ex;
                failures.put(plan.id(), cause.getMessage() == null ? cause.toString() : cause.getMessage());
                prepared.completeExceptionally(cause);
            }
        });
        return prepared;
    }

    /** Returns the state of a replica whose import has failed; null if it has not failed. */
    Replicas.Local failed(final int id)
    {
        final String cause = failures.get(id);
        return cause == null ? null :
            new Replicas.Local(false, false, MemberSet.EMPTY, LogMembership.NONE, false, MemberSet.EMPTY, cause, false);
    }

    /** Call this when the replica is deleted. */
    void forget(final int id)
    {
        failures.remove(id);
    }

    /** Whether the log was dropped, or its creation has started over under another id. */
    boolean isDropped(final int id)
    {
        return dropped.test(id);
    }

    private void write(final LogPlan plan, final ImportSource source)
        throws IOException, InterruptedException, ExecutionException
    {
        final Path directory = directories.of(plan.id());
        if (RestoreMark.read(directory).origin() != 0)
        {
            return;
        }
        // Reject a log with an outbox, which sends messages to other logs. Members deliver those messages with full
        // rights, so the client that uploaded the backup could reach logs that its credentials do not permit.
        if (plan.options().machine().isPresent() && plan.options().property(ReservedProperties.OUTBOX).isPresent())
        {
            throw new IOException("a log that sends messages cannot be restored into a running cluster");
        }
        final OrderedLog upload = openUpload(plan.name(), source);
        checkDisk(source.length());
        final LogDirectories staged = new LogDirectories(staging);
        final BackupSummary backup = Restore.restore(
            new BackupInput("the uploaded backup",
            () -> new UploadChannel(upload, source.length(), () -> isDropped(plan.id()))),
            staged.of(plan.id()), NamedConfig.journal(node.journal(), node.replica().limits(), plan.id()),
            source.through(), () -> staged.write(plan));
        checkHeap(plan, backup);
        // Members of 1.1.0 refuse the format too, but the log could get a replica on one of them later.
        if (backup.head().format() > BackupHead.PLAIN_FORMAT && !level.isCurrent())
        {
            throw new IOException("the backup needs release 2.0.0 on all members: complete the upgrade first");
        }
        directories.rename(staged.of(plan.id()), directory);
        deleteIncomplete();
    }

    private OrderedLog openUpload(final String log, final ImportSource source)
        throws IOException, InterruptedException, ExecutionException
    {
        final String name = ImportSource.uploadName(log);
        final long timeoutS = UploadChannel.TIMEOUT.toSeconds();
        try
        {
            if (source.is(logs.find(name).get(timeoutS, TimeUnit.SECONDS)))
            {
                final OrderedLog upload = logs.logAsync(name).get(timeoutS, TimeUnit.SECONDS);
                if (upload.logId() == source.uploadId())
                {
                    return upload;
                }
            }
        }
        catch (final TimeoutException ex)
        {
            throw new IOException("the catalog does not respond: run 'synod doctor', and repeat the restore", ex);
        }
        throw new IOException("its uploaded backup does not exist, or was dropped: repeat the restore");
    }

    private void checkDisk(final long length) throws IOException
    {
        DiskStorage.makeDirectory(staging);
        final long free = Files.getFileStore(staging).getUsableSpace();
        final long needed = length + length / 8 + SPARE_BYTES;
        if (free < needed)
        {
            throw new IOException("its disk has " + StatusFormat.bytes(free) + " free, and the log needs " +
                StatusFormat.bytes(needed) + ": free some space, and repeat the restore");
        }
    }

    /**
     * Rejects a state whose snapshot exceeds the free heap. The restored state would need even more heap than that, and
     * an exhausted heap stops the node with all its logs.
     */
    private void checkHeap(final LogPlan plan, final BackupSummary backup) throws IOException
    {
        final long needed = backup.head().snapshot() == null ? 0 : backup.head().snapshot().length();
        if (holdsStateInHeap.test(plan) && needed > heap.freeForNewLogs())
        {
            throw new IOException("its heap has " + StatusFormat.bytes(heap.freeForNewLogs()) + " free for new logs, " +
                "and the state needs more than " + StatusFormat.bytes(needed) + ": restart it with a larger -Xmx");
        }
    }

    /** Interrupts any restore and waits for it to end, so that it cannot write to a closed node's directory. */
    @Override
    public void close()
    {
        thread.shutdownNow();
        try
        {
            thread.awaitTermination(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
