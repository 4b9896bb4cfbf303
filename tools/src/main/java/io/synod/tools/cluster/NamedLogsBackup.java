// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.client.AdminRequests;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.BackupClient;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.ConsistentCut;
import io.synod.messaging.Messaging;
import io.synod.node.FutureLog;
import io.synod.node.LogConnector;
import io.synod.node.NamedLog;
import io.synod.node.SynodClient;
import io.synod.transport.client.StartFound;

/**
 * Copies named logs of a running cluster into the directory of a {@link BackupSet}. If any of them sends messages to
 * other logs, it first takes a {@link ConsistentCut}, at which a restore ends each log, and also the main log.
 */
final class NamedLogsBackup
{
    private static final long RETRY_NS = 100_000_000L;
    private static final int ATTEMPTS = 3;

    /** The last sequence of a log, and the leader that has confirmed it. */
    private record End(long sequence, int leader)
    {
    }

    private final SynodClient client;
    private final NamedLogs logs;
    private final long bytesPerSecond;
    private final long timeoutNs;
    private final BooleanSupplier isStopped;
    private Map<LogInfo, NamedLog> opened;
    /** The last sequence to restore, by the id of the log. Empty if no log sends messages. */
    private Map<Integer, Long> cut;
    private long length;

    NamedLogsBackup(
        final SynodClient client, final long bytesPerSecond, final long timeoutNs, final BooleanSupplier isStopped)
    {
        this.client = client;
        logs = client.logs();
        this.bytesPerSecond = bytesPerSecond;
        this.timeoutNs = timeoutNs;
        this.isStopped = isStopped;
    }

    /** The bytes of all files so far. */
    long length()
    {
        return length;
    }

    /** The logs that {@link #prepare} has found. */
    List<LogInfo> logs()
    {
        return List.copyOf(opened.keySet());
    }

    /** Lists the logs with these names, and those under them, such as a topic's. No names mean all logs. */
    private List<LogInfo> select(final List<String> names) throws IOException, InterruptedException
    {
        final Map<String, LogInfo> selected = new TreeMap<>();
        for (final String name : names.isEmpty() ? List.of("") : names)
        {
            final List<LogInfo> found = await(logs.list(name), "the catalog").stream()
                .filter(log -> name.isEmpty() || log.name().equals(name) || log.name().startsWith(name + "/"))
                .filter(log -> log.state() != LogInfo.State.CREATING).toList();
            if (found.isEmpty() && !name.isEmpty())
            {
                throw new IOException("there is no log or topic '" + name + "': 'synod log list' shows the names");
            }
            found.forEach(log -> selected.put(log.name(), log));
        }
        return inCopyOrder(selected.values());
    }

    /** Logs that may hold positions come first, so that no position is ahead of the copy of the log it points into. */
    static List<LogInfo> inCopyOrder(final Collection<LogInfo> logs)
    {
        return logs.stream().sorted(Comparator.comparing(log -> !mayHoldPositions(log))).toList();
    }

    /** The state machine of an atomic appender's target only tracks duplicates. */
    private static boolean mayHoldPositions(final LogInfo log)
    {
        return log.options().machine().isPresent() && !AtomicAppender.isTarget(log.options());
    }

    /** Finds the logs that {@link #select} lists, and the point to which they will be restored. Call this first. */
    void prepare(final List<String> names) throws IOException, InterruptedException
    {
        for (int attempt = 1; ; attempt++)
        {
            opened = open(select(names));
            cut = takeCut(names.isEmpty());
            // A log that was created before the cut may have received messages, so it must be part of the cut.
            if (cut.isEmpty() || select(names).stream().allMatch(log -> cut.containsKey(log.id())))
            {
                return;
            }
            if (attempt == ATTEMPTS)
            {
                throw new IOException("new logs keep being created: try again, or select logs with --log");
            }
        }
    }

    private Map<LogInfo, NamedLog> open(final List<LogInfo> selected) throws IOException, InterruptedException
    {
        final Map<LogInfo, NamedLog> found = new LinkedHashMap<>();
        for (final LogInfo info : selected)
        {
            final NamedLog log = (NamedLog)await(logs.logAsync(info.name()), "the catalog");
            if (log.route().id() != info.id())
            {
                throw new IOException("the log '" + info.name() + "' was dropped meanwhile: try again");
            }
            found.put(info, log);
        }
        return found;
    }

    /** Copies the named logs, and returns them in the order of their ids. */
    List<BackupSet.Log> copy(final Path directory) throws IOException, InterruptedException
    {
        final List<BackupSet.Log> copied = new ArrayList<>();
        for (final LogInfo info : opened.keySet())
        {
            final BackupSummary summary = copy(opened.get(info), BackupSet.fileOf(directory, info.id()));
            copied.add(onCopied(info.id(), info.name(), info.options(), summary));
        }
        copied.sort(Comparator.comparingInt(BackupSet.Log::id));
        return copied;
    }

    /** Checks that the file of a log can be restored to the cut, and returns its line of the manifest. */
    BackupSet.Log onCopied(final int id, final String name, final LogOptions options, final BackupSummary summary)
        throws IOException
    {
        final long through = cut.getOrDefault(id, Restore.ALL);
        if (through != 0 && through < summary.lowestThrough())
        {
            throw new IOException("log " + name + " was truncated before its turn came: use a higher --rate, or " +
                "retain more of it");
        }
        if (through != Restore.ALL && through > summary.lastSequence())
        {
            throw new IOException("the copy of log " + name + " lacks its newest commands: try again");
        }
        length += summary.length();
        return new BackupSet.Log(id, through, summary.digest(), name, options);
    }

    private Map<Integer, Long> takeCut(final boolean hasMainLog) throws IOException, InterruptedException
    {
        final List<NamedLog> senders = opened.keySet().stream()
            .filter(info -> Messaging.hasOutbox(info.options())).map(opened::get).toList();
        // The main log is read first, so that it never refers to a transaction that commits after the cut.
        final Map<Integer, FutureLog> main = hasMainLog ? Map.of(0, client) : Map.of();
        final Map<Integer, FutureLog> machines = new HashMap<>();
        final Map<Integer, FutureLog> plain = new HashMap<>();
        opened.forEach((info, log) -> (mayHoldPositions(info) ? machines : plain).put(info.id(), log));
        for (int attempt = 1; !senders.isEmpty(); attempt++)
        {
            // This connects to each log, so that the pause is short, and names a log that has no leader.
            for (final NamedLog log : opened.values())
            {
                await(endOf(log), log.toString());
            }
            if (hasMainLog)
            {
                await(endOf(client), "the main log");
            }
            try
            {
                final Map<Integer, Long> ends = new ConcurrentHashMap<>();
                return await(ConsistentCut.take(senders, ThreadLocalRandom.current().nextLong() | 1,
                    () -> noteEnds(main, ends).thenCompose(noted -> noteEnds(machines, ends))
                        .thenCompose(noted -> noteEnds(plain, ends)).thenApply(noted -> ends)),
                    "a log that sends messages");
            }
            catch (final IOException ex)
            {
                if (attempt == ATTEMPTS || isStopped.getAsBoolean())
                {
                    throw ex;
                }
            }
        }
        return Map.of();
    }

    private static CompletableFuture<Void> noteEnds(final Map<Integer, FutureLog> byId, final Map<Integer, Long> ends)
    {
        return CompletableFuture.allOf(byId.entrySet().stream()
            .map(log -> endOf(log.getValue()).thenAccept(end -> ends.put(log.getKey(), end.sequence)))
            .toArray(CompletableFuture<?>[]::new));
    }

    /** A linearizable read. */
    private static CompletableFuture<End> endOf(final FutureLog log)
    {
        final AtomicReference<End> end = new AtomicReference<>();
        return LogConnector.call(log, new AdminCall(
            requests -> requests.ask(AdminRequests.LEADER, RETRY_NS,
                (member, nonce) -> member.sendAskStart(nonce, StartFound.END_OF_LOG, ""), StartFound.class,
                (memberId, found) -> found.sequence() != 0 &&
                    end.compareAndSet(null, new End(found.sequence() - 1, memberId))),
            polled -> end.get() != null)).thenApply(done -> end.get());
    }

    /** Copies from the leader: it is running and up to date, and the leaders are spread over the members. */
    private BackupSummary copy(final NamedLog log, final Path file) throws IOException, InterruptedException
    {
        String refusal = null;
        for (int attempt = 0; attempt < ATTEMPTS && !isStopped.getAsBoolean(); attempt++)
        {
            final End end = await(endOf(log), log.toString());
            try (BackupClient copier = log.newBackupClient(bytesPerSecond);
                BackupWriter writer = BackupWriter.create(file, true))
            {
                refusal = copier.copy(end.leader, 0, writer, isStopped);
                final BackupSummary summary = refusal == null ? writer.finish() : null;
                if (summary != null && summary.lastSequence() >= end.sequence)
                {
                    return summary;
                }
                refusal = "member " + end.leader + " " + (summary == null ? refusal : "lacks its newest commands");
            }
        }
        throw new IOException(log + " cannot be copied: " + (refusal == null ? "the backup was interrupted" : refusal));
    }

    private <T> T await(final CompletableFuture<T> result, final String who) throws IOException, InterruptedException
    {
        try
        {
            return result.get(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final TimeoutException ex)
        {
            throw new IOException(who + " does not respond: run 'synod doctor', or select other logs with --log", ex);
        }
        catch (final ExecutionException ex)
        {
            throw new IOException(ex.getCause().getMessage(), ex.getCause());
        }
    }
}
