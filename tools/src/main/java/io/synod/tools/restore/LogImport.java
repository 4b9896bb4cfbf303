// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.backup.BackupInput;
import io.synod.backup.Restore;
import io.synod.backup.SyntheticBackup;
import io.synod.catalog.ImportSource;
import io.synod.diagnosis.StatusFormat;
import io.synod.failure.Reason;
import io.synod.node.ClusterAdmin;
import io.synod.spi.PartitionMarks;
import io.synod.support.TemporaryFiles;
import io.synod.tools.cli.LogsTool;
import io.synod.transport.client.LogStatus;

/**
 * Restores one log into a running cluster. The backup file is first appended to a temporary log, the <i>upload</i>,
 * from which the members create the log; see {@link ImportSource}. The log appears with all of its commands or not at
 * all, so an interrupted restore leaves only its upload.
 */
record LogImport(LogsTool tool, NamedLogs logs, long bytesPerSecond)
{
    /** The time allowed for creating a log is {@code --timeout}, plus the time to read its backup at this rate. */
    private static final long SLOWEST_BYTES_PER_SECOND = 1 << 20;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /** Restores a log. Fails if a log with that name exists. */
    void restore(final LogCopy copy) throws IOException, InterruptedException
    {
        final Optional<LogInfo> existing = awaitCreation(copy);
        final Optional<LogInfo> leftover = tool.await(logs.find(ImportSource.uploadName(copy.name())));
        if (leftover.filter(ImportSource::isUpload).isPresent())
        {
            dropLeftover(leftover.get());
        }
        if (existing.isPresent())
        {
            throw new SynodException(Reason.LOG_EXISTS,
                "the log '" + copy.name() + "' exists already: choose another name with --as, or drop it first");
        }
        restore(copy, ImportSource.uploadOptions(copy.options()));
    }

    void restore(final LogCopy copy, final LogOptions uploadOptions) throws IOException, InterruptedException
    {
        final LogInfo upload = createUpload(copy, uploadOptions);
        try
        {
            restoreFrom(upload, copy);
        }
        finally
        {
            cleanUp(upload);
        }
    }

    /** Looks up the log. If the members are still creating it for an interrupted restore, waits for the outcome. */
    Optional<LogInfo> awaitCreation(final LogCopy copy) throws InterruptedException
    {
        final Optional<LogInfo> found = tool.await(logs.find(copy.name()));
        if (found.filter(log -> log.state() == LogInfo.State.CREATING).isEmpty())
        {
            return found;
        }
        tool.printError("waiting for the log '" + copy.name() + "', which is being created");
        awaitMembers(logs.logAsync(copy.name()).handle((log, ex) -> copy), copy);
        return tool.await(logs.find(copy.name()));
    }

    LogInfo createUpload(final LogCopy copy, final LogOptions options) throws InterruptedException
    {
        return tool.await(logs.create(ImportSource.uploadName(copy.name()), options));
    }

    /** Sends the backup to an empty upload, creates the log from it, and checks the log's last sequence. */
    void restoreFrom(final LogInfo upload, final LogCopy copy) throws IOException, InterruptedException
    {
        final OrderedLog log = tool.await(logs.logAsync(upload.name()));
        if (log.logId() != upload.id())
        {
            throw new IOException("another command is restoring the log '" + copy.name() + "'");
        }
        final ImportSource source = copy.through() == 0 ?
            new ImportSource(upload.id(), sendEmpty(copy, log), Restore.ALL) :
            new ImportSource(upload.id(), send(copy.input(), log), copy.through());
        final LogOptions options = new PartitionMarks(copy.name(), copy.options()).withCut(copy.through());
        awaitMembers(logs.create(copy.name(), source.addTo(options)), copy);
        final long last = tool.await(logs.logAsync(copy.name()).thenCompose(OrderedLog::endSequence)) - 1;
        // A longer log is fine, because clients and state machines may have appended already.
        if (last < copy.through())
        {
            throw new IOException("the log '" + copy.name() + "' ends at sequence " + last + ", not at " +
                copy.through() + ": drop it, and repeat the command");
        }
    }

    private long send(final BackupInput input, final OrderedLog upload) throws IOException, InterruptedException
    {
        return LogUpload.send(input, upload, bytesPerSecond, tool.timeoutNs());
    }

    /**
     * Uploads a log that is to be restored without commands. If its backup file has any, this sends an empty backup
     * instead, because a file cannot be restored to a point before its first command.
     */
    private long sendEmpty(final LogCopy copy, final OrderedLog upload) throws IOException, InterruptedException
    {
        if (copy.summary().lastSequence() == 0)
        {
            return send(copy.input(), upload);
        }
        final Path file = Files.createTempFile(TemporaryFiles.directory(), "synod-", ".synod");
        try
        {
            SyntheticBackup.write(file, copy.summary().head().writtenMs(), List.of());
            return send(BackupInput.of(file), upload);
        }
        finally
        {
            Files.deleteIfExists(file);
        }
    }

    private void awaitMembers(final CompletableFuture<?> creation, final LogCopy copy) throws InterruptedException
    {
        final long extraNs = TimeUnit.SECONDS.toNanos(copy.summary().length() / SLOWEST_BYTES_PER_SECOND);
        creation.handle((result, ex) -> copy).completeOnTimeout(copy, extraNs, TimeUnit.NANOSECONDS).join();
        tool.await(creation);
    }

    void dropLeftover(final LogInfo log) throws InterruptedException
    {
        drop(log);
        tool.printError("dropped the log '" + log.name() + "' of an interrupted restore");
    }

    /** Drops a temporary log. If that fails, prints how to drop it. */
    void cleanUp(final LogInfo log) throws InterruptedException
    {
        try
        {
            drop(log);
        }
        catch (final SynodException ex)
        {
            tool.printError("warning: the temporary log '" + log.name() + "' remains (" + ex.getMessage() +
                "): run 'synod log drop " + log.name() + "'");
        }
    }

    /** Drops a log, unless another command has meanwhile replaced it with a new log of the same name. */
    void drop(final LogInfo log) throws InterruptedException
    {
        if (tool.await(logs.find(log.name())).filter(found -> found.id() == log.id()).isPresent())
        {
            tool.await(logs.drop(log.name()));
        }
    }

    /**
     * Checks that each member has enough free space, because an upload that fills a disk would stop the other logs.
     * Members check again before they write their replicas.
     */
    void checkDisks(final List<LogCopy> copies) throws IOException, InterruptedException
    {
        final List<ClusterAdmin.Answer> members = tool.client().admin().status(STATUS_TIMEOUT);
        final long needed = neededBytes(copies, members.size());
        for (final ClusterAdmin.Answer member : members)
        {
            final LogStatus disk = member.status() == null ? null : member.status().log;
            if (disk != null && disk.freeBytes() != LogStatus.UNKNOWN && disk.freeBytes() < needed)
            {
                throw new IOException("member " + member.address().memberId() + " has " +
                    StatusFormat.bytes(disk.freeBytes()) + " of free disk space, and the restore needs about " +
                    StatusFormat.bytes(needed) + " on each member: free some space, and repeat the command");
            }
        }
    }

    /**
     * Estimates the space that a member needs for its share of the replicas, plus a temporary copy of the largest log.
     */
    private static long neededBytes(final List<LogCopy> copies, final int members)
    {
        final long largest = copies.stream().mapToLong(copy -> copy.summary().length()).max().orElse(0);
        final long all = copies.stream()
            .mapToLong(copy -> copy.summary().length() * Math.min(copy.options().replicas(), members)).sum();
        return Math.max(largest, all / Math.max(1, members)) + largest;
    }
}
