// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.agrona.BitUtil;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.NamedLogs;
import io.synod.ReplicatedStateMachine;
import io.synod.backup.BackupReader;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.journal.JournalConfig;
import io.synod.logs.LogDirectories;
import io.synod.logs.LogPlan;
import io.synod.protocol.ConfigException;
import io.synod.retention.Survivor;
import io.synod.support.FileTrees;

/**
 * One log of a backup or of a data directory. It is also the context of the state machines that replay it.
 *
 * @param location the log's backup file, or its replica's directory.
 */
record StoredLog(Path location, int logId, String logName, LogOptions options) implements MachineContext
{
    /** A named log in the manifest of a backup: its id, last command, digest, name and options. */
    private static final Pattern LISTED = Pattern.compile("([1-9][0-9]{0,8}) [0-9]+ [0-9a-f]+ (\\S+) (.+)");
    private static final int MIN_SEGMENT_LENGTH = 4 << 20;

    /** {@code name} is null for the main log. */
    static StoredLog find(final Path path, final String name) throws IOException
    {
        final boolean isBackupSet = Files.isRegularFile(path.resolve("manifest"));
        if (!isBackupSet && !Files.isRegularFile(path) && !Files.isDirectory(path.resolve("journal")))
        {
            throw new ConfigException(path + " is neither a backup nor a data directory");
        }
        if (name == null)
        {
            return new StoredLog(isBackupSet ? path.resolve("0.synod") : path, 0, "", LogOptions.defaults());
        }
        if (Files.isRegularFile(path))
        {
            throw new ConfigException("log '" + name + "' cannot be read from the file " + path + ": use a backup " +
                "directory, or a data directory that 'synod restore' has created from this file");
        }
        // A dropped log's directory may still exist next to that of a newer log with the same name.
        return (isBackupSet ? inBackup(path) : inDataDirectory(path)).stream().filter(log -> log.logName.equals(name))
            .max(Comparator.comparingInt(StoredLog::logId))
            .orElseThrow(() -> new ConfigException(path + " has no log '" + name + "': use a backup that includes " +
                "it, or the directory of a member with a replica"));
    }

    private static List<StoredLog> inBackup(final Path directory) throws IOException
    {
        return Files.readAllLines(directory.resolve("manifest"), StandardCharsets.ISO_8859_1).stream()
            .map(LISTED::matcher).filter(Matcher::matches)
            .map(line -> new StoredLog(directory.resolve(line.group(1) + ".synod"), Integer.parseInt(line.group(1)),
                line.group(2), LogOptions.parse(line.group(3))))
            .toList();
    }

    private static List<StoredLog> inDataDirectory(final Path directory) throws IOException
    {
        final LogDirectories directories = new LogDirectories(directory);
        final List<StoredLog> logs = new ArrayList<>();
        for (final int id : directories.ids())
        {
            final LogPlan plan = directories.read(id);
            logs.add(new StoredLog(directories.of(id), id, plan.name(), plan.options()));
        }
        return logs;
    }

    /** Applies the log to a new state machine. A backup is first restored into a temporary directory. */
    void replay(final ReplicatedStateMachine machine) throws IOException
    {
        if (Files.isDirectory(location))
        {
            replay(location, machine);
            return;
        }
        final BackupSummary backup = BackupReader.verify(location);
        final JournalConfig journal = JournalConfig.defaults(backup.head().clusterId(), 0).withSegmentLength(
            Math.max(MIN_SEGMENT_LENGTH, BitUtil.findNextPositivePowerOfTwo(3 * backup.longestBody())));
        final Path scratch = Files.createTempDirectory("synod-replay-");
        try
        {
            Restore.restore(location, scratch, journal, Restore.ALL);
            replay(scratch, machine);
        }
        finally
        {
            FileTrees.deleteUnchecked(scratch);
        }
    }

    private static void replay(final Path directory, final ReplicatedStateMachine machine) throws IOException
    {
        try (Survivor survivor = Survivor.open(directory))
        {
            survivor.replay(machine);
        }
    }

    @Override
    public int memberId()
    {
        return 0;
    }

    @Override
    public NamedLogs logs()
    {
        throw new UnsupportedOperationException("other logs are not available during a replay");
    }

    @Override
    public boolean isLeader()
    {
        return false;
    }

    /** Discards all tasks. */
    @Override
    public ScheduledExecutorService executor()
    {
        final ScheduledExecutorService executor =
            new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());
        executor.shutdown();
        return executor;
    }

    @Override
    public void onClose(final Runnable action)
    {
        // Without an executor, a state machine starts no background work that it would have to stop.
    }
}
