// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.backup.BackupHead;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupWriter;
import io.synod.journal.DiskStorage;
import io.synod.retention.AddedMachine;
import io.synod.spi.PartitionMarks;
import io.synod.support.FileTrees;
import io.synod.system.PortableFiles;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.StoredBackup;
import io.synod.tools.cli.Mistakes;
import io.synod.topics.compaction.CompactedMachine;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * The directory of {@code synod topic compact}.
 *
 * <pre>
 * backup        the whole original topic
 * rest-N        newer backups of the logs that an interrupted run had not dropped yet
 * converted/    the partitions as they are restored; deleted at the end
 * unfinished    exists from before the first drop; has the id of the new topic
 * finished      replaces that file at the end
 * </pre>
 */
record ConversionFiles(Path directory, TopicLogs names)
{
    private static final String UNFINISHED = "unfinished";
    private static final String FINISHED = "finished";

    private Path backup(final int number)
    {
        return directory.resolve(number == 0 ? "backup" : "rest-" + number);
    }

    private Path converted()
    {
        return directory.resolve("converted");
    }

    /** Whether logs of the original may have been dropped, and the new topic is not known to be complete. */
    boolean isUnfinished()
    {
        return Files.exists(directory.resolve(UNFINISHED));
    }

    boolean isFinished()
    {
        return Files.exists(directory.resolve(FINISHED));
    }

    /** Returns where to write a backup. One of the whole topic replaces an earlier one. */
    Path nextBackup(final boolean isWhole) throws IOException
    {
        DiskStorage.makeDirectory(directory);
        int number = 0;
        while (!isWhole && Files.exists(backup(number)))
        {
            number++;
        }
        return backup(number);
    }

    TopicParts original() throws IOException
    {
        return new TopicParts(
            names, StoredBackup.open(backup(0)).set().namedLogs().stream().map(BackupSet.Log::info).toList());
    }

    /** Returns the newest copy of each partition as a compacted one, followed by the log of the groups. */
    List<LogCopy> convert() throws IOException
    {
        final TopicParts original = original();
        if (!original.missing().isEmpty())
        {
            throw new IOException("the log " + original.missing().get(0) + " was dropped during the backup");
        }
        FileTrees.tryDelete(converted());
        DiskStorage.makeDirectory(converted());
        final List<StoredBackup> newestFirst = new ArrayList<>();
        for (int number = 0; Files.exists(backup(number)); number++)
        {
            newestFirst.add(0, StoredBackup.open(backup(number)));
        }
        final List<LogCopy> copies = new ArrayList<>();
        for (int partition = 0; partition < original.partitions(); partition++)
        {
            final LogInfo log = original.partition(partition).orElseThrow();
            copies.add(compacted(find(newestFirst, log), log.id()));
        }
        copies.add(find(newestFirst, original.groups().orElseThrow()));
        return copies;
    }

    private static LogCopy find(final List<StoredBackup> backups, final LogInfo wanted) throws IOException
    {
        for (final StoredBackup backup : backups)
        {
            for (final BackupSet.Log log : backup.set().namedLogs())
            {
                if (log.id() == wanted.id())
                {
                    return LogCopy.of(backup, log, log.name());
                }
            }
        }
        throw new IOException("the backup lacks the log " + wanted.name());
    }

    /** Without a snapshot, the backup has the whole log, which the members replay. */
    private LogCopy compacted(final LogCopy plain, final int logId) throws IOException
    {
        final LogOptions options = Compaction.on(plain.options());
        final BackupHead head = plain.summary().head();
        if (head.snapshot() == null)
        {
            return plain.with(options);
        }
        final long deletedThrough = new PartitionMarks(plain.name(), plain.options()).deletedThrough(logId);
        final long first = Math.min(
            Math.max(plain.summary().firstSequence(), deletedThrough + 1), head.snapshot().head().nextSequence());
        final Path file = BackupSet.fileOf(converted(), logId);
        final Path scratch = Files.createDirectory(converted().resolve("scratch"));
        try (CompactedMachine machine = CompactedMachine.offline(scratch.resolve("machine"), options, first);
            BackupWriter writer = BackupWriter.create(file, false))
        {
            AddedMachine.write(plain.input(), head, first, machine, scratch, writer);
            return new LogCopy(plain.name(), options, BackupInput.of(file), writer.finish(), plain.through());
        }
        finally
        {
            FileTrees.tryDelete(scratch);
        }
    }

    /** Notes durably that the original is about to be replaced by the topic with this id. */
    void begin(final int topicId) throws IOException
    {
        Files.writeString(directory.resolve(UNFINISHED), Integer.toString(topicId), StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
        for (final Path each : List.of(directory, directory.toAbsolutePath().getParent()))
        {
            PortableFiles.syncDirectory(each);
        }
    }

    /** Whether a partition belongs to the topic that the last run was restoring. */
    boolean isResult(final LogInfo partition)
    {
        try
        {
            return Files.readString(directory.resolve(UNFINISHED)).equals(TopicLogs.topicIdOf(partition));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(Mistakes.describe(ex), ex);
        }
    }

    void finish() throws IOException
    {
        FileTrees.tryDelete(converted());
        Files.move(directory.resolve(UNFINISHED), directory.resolve(FINISHED));
    }
}
