// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.client.AdminRequests;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.BackupClient;
import io.synod.messaging.ConsistentCut;
import io.synod.messaging.Messaging;
import io.synod.node.NamedLog;
import io.synod.transport.client.StartFound;

/**
 * Copies named logs of a running cluster into the directory of a {@link BackupSet}. If any of them sends messages to
 * other logs, it first takes a {@link ConsistentCut}, at which a restore ends each log.
 */
final class NamedLogsBackup
{
    private static final long RETRY_NS = 100_000_000L;
    private static final int ATTEMPTS = 3;

    /** The last sequence of a log, and the leader that has confirmed it. */
    private record End(long sequence, int leader)
    {
    }

    private final NamedLogs logs;
    private final long bytesPerSecond;
    private final long timeoutNs;
    private final BooleanSupplier isStopped;
    private long length;

    NamedLogsBackup(
        final NamedLogs logs, final long bytesPerSecond, final long timeoutNs, final BooleanSupplier isStopped)
    {
        this.logs = logs;
        this.bytesPerSecond = bytesPerSecond;
        this.timeoutNs = timeoutNs;
        this.isStopped = isStopped;
    }

    /** The bytes of all files so far. */
    long length()
    {
        return length;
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
        // State machines first, so that the offsets of consumer groups are never ahead of their partitions.
        return selected.values().stream()
            .sorted(Comparator.comparing(log -> log.options().machine().isEmpty())).toList();
    }

    /** Copies the logs that {@link #select} finds, and returns them in the order of their ids. */
    List<BackupSet.Log> copy(final List<String> names, final Path directory) throws IOException, InterruptedException
    {
        for (int attempt = 1; ; attempt++)
        {
            final Map<LogInfo, NamedLog> opened = open(select(names));
            final Map<LogInfo, End> cut = cut(opened);
            // A log that was created before the cut may have received messages, so it must be part of the cut.
            final Set<Integer> ids = opened.keySet().stream().map(LogInfo::id).collect(Collectors.toSet());
            if (cut.isEmpty() || select(names).stream().allMatch(log -> ids.contains(log.id())))
            {
                return copy(opened, cut, directory);
            }
            if (attempt == ATTEMPTS)
            {
                throw new IOException("new logs keep being created: try again, or select logs with --log");
            }
        }
    }

    private Map<LogInfo, NamedLog> open(final List<LogInfo> selected) throws IOException, InterruptedException
    {
        final Map<LogInfo, NamedLog> opened = new LinkedHashMap<>();
        for (final LogInfo info : selected)
        {
            final NamedLog log = (NamedLog)await(logs.logAsync(info.name()), "the catalog");
            if (log.route().id() != info.id())
            {
                throw new IOException("the log '" + info.name() + "' was dropped meanwhile: try again");
            }
            opened.put(info, log);
        }
        return opened;
    }

    private List<BackupSet.Log> copy(
        final Map<LogInfo, NamedLog> opened, final Map<LogInfo, End> cut, final Path directory)
        throws IOException, InterruptedException
    {
        final List<BackupSet.Log> copied = new ArrayList<>();
        for (final LogInfo info : opened.keySet())
        {
            final long through = cut.isEmpty() ? Restore.ALL : cut.get(info).sequence;
            final BackupSummary summary = copy(opened.get(info), BackupSet.fileOf(directory, info.id()));
            if (through != 0 && through < summary.lowestThrough())
            {
                throw new IOException(opened.get(info) + " was truncated before its turn came: use a higher --rate, " +
                    "or retain more of it");
            }
            length += summary.length();
            copied.add(new BackupSet.Log(info.id(), through, summary.digest(), info.name(), info.options()));
        }
        copied.sort(Comparator.comparingInt(BackupSet.Log::id));
        return copied;
    }

    /** Returns an empty map if no log sends messages. */
    private Map<LogInfo, End> cut(final Map<LogInfo, NamedLog> opened) throws IOException, InterruptedException
    {
        final List<NamedLog> senders = opened.keySet().stream()
            .filter(info -> Messaging.hasOutbox(info.options())).map(opened::get).toList();
        for (int attempt = 1; !senders.isEmpty(); attempt++)
        {
            // This connects to each log, so that the pause is short, and names a log that has no leader.
            for (final NamedLog log : opened.values())
            {
                await(endOf(log), log.toString());
            }
            try
            {
                return await(ConsistentCut.take(senders, ThreadLocalRandom.current().nextLong() | 1,
                    () -> endsOf(opened, true).thenCompose(first -> endsOf(opened, false).thenApply(rest ->
                    {
                        first.putAll(rest);
                        return first;
                    }))), "a log that sends messages");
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

    private static CompletableFuture<Map<LogInfo, End>> endsOf(
        final Map<LogInfo, NamedLog> opened, final boolean hasMachine)
    {
        final Map<LogInfo, End> ends = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(opened.keySet().stream()
            .filter(info -> info.options().machine().isPresent() == hasMachine)
            .map(info -> endOf(opened.get(info)).thenAccept(end -> ends.put(info, end)))
            .toArray(CompletableFuture<?>[]::new)).thenApply(done -> ends);
    }

    /** A linearizable read. */
    private static CompletableFuture<End> endOf(final NamedLog log)
    {
        final AtomicReference<End> end = new AtomicReference<>();
        return log.call(new AdminCall(
            requests -> requests.ask(AdminRequests.LEADER, RETRY_NS,
                (member, nonce) -> member.sendAskStart(nonce, StartFound.END_OF_LOG, ""), StartFound.class,
                (memberId, found) -> found.sequence() != 0 &&
                    end.compareAndSet(null, new End(found.sequence() - 1, memberId))),
            client -> end.get() != null)).thenApply(done -> end.get());
    }

    /** Copies from the leader: it is running and up to date, and the leaders are spread over the members. */
    private BackupSummary copy(final NamedLog log, final Path file) throws IOException, InterruptedException
    {
        String refusal = null;
        for (int attempt = 0; attempt < ATTEMPTS && !isStopped.getAsBoolean(); attempt++)
        {
            final End end = await(endOf(log), log.toString());
            try (BackupClient client = log.newBackupClient(bytesPerSecond);
                BackupWriter writer = BackupWriter.create(file, true))
            {
                refusal = client.copy(end.leader, 0, writer, isStopped);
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
