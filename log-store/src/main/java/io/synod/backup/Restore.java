// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.journal.DiskStorage;
import io.synod.journal.Durability;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.Syncer;
import io.synod.port.Journal;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Entry;
import io.synod.snapshot.IncomingSnapshot;
import io.synod.snapshot.SnapshotStore;

/**
 * Creates a new member's data directory from a backup. All members of the new cluster must be restored from the same
 * file up to the same command.
 */
public final class Restore implements BackupCheck.Contents, AutoCloseable
{
    /** Restores the whole backup. */
    public static final long ALL = Long.MAX_VALUE;

    /**
     * The version of the restore procedure. It is mixed into {@link RestoreMark#origin}, so that members restored by
     * different versions cannot form a cluster.
     */
    private static final int RESTORE_VERSION = 2;

    private static final String JOURNAL = "journal";

    /** Every new file system has this subdirectory, so a directory that contains nothing else counts as empty. */
    private static final String LOST_AND_FOUND = "lost+found";

    private final RestoredLog log;
    private final SnapshotStore snapshots;
    private final LogCut cut;
    private IncomingSnapshot incoming;

    private Restore(
        final Journal journal,
        final Syncer syncer,
        final NanoClock clock,
        final SnapshotStore snapshots,
        final long throughSequence)
    {
        cut = new LogCut(throughSequence);
        this.snapshots = snapshots;
        log = new RestoredLog(journal, syncer, clock);
    }

    /**
     * Creates a data directory. The whole backup is verified before anything is written, and again while it is copied.
     * If the restore fails midway, no member will start from the partial directory.
     *
     * @param directory       the new member's directory, which must be empty or missing.
     * @param throughSequence the last command that the member will have, or {@link #ALL}.
     * @throws BackupDamage if the backup is damaged.
     * @throws ConfigException if the directory is not empty, or the backup cannot be restored to that command or with
     *     that configuration.
     * @throws IOException if a file cannot be read or written.
     */
    public static BackupSummary restore(
        final Path file, final Path directory, final JournalConfig config, final long throughSequence)
        throws IOException
    {
        return restore(BackupInput.of(file), directory, config, throughSequence, () -> {});
    }

    /** Writes further files into a directory that is being restored. */
    @FunctionalInterface
    public interface Rest
    {
        void write() throws IOException;
    }

    /** Restores a backup from any input, and runs {@code rest} before it marks the directory as complete. */
    public static BackupSummary restore(
        final BackupInput file,
        final Path directory,
        final JournalConfig config,
        final long throughSequence,
        final Rest rest) throws IOException
    {
        return restore(file, directory, config, throughSequence, rest, new SystemDisks());
    }

    /** Restores a whole backup on the given disks. */
    public static BackupSummary restore(
        final Path file, final Path directory, final JournalConfig config, final Disks disks) throws IOException
    {
        return restore(BackupInput.of(file), directory, config, ALL, () -> {}, disks);
    }

    private static BackupSummary restore(
        final BackupInput file,
        final Path directory,
        final JournalConfig config,
        final long throughSequence,
        final Rest rest,
        final Disks disks) throws IOException
    {
        requireEmpty(directory);
        final BackupSummary backup = BackupReader.verify(file);
        checkThrough(backup, throughSequence);
        checkSegments(backup, config);
        // Treat the last sequence like ALL, so that members restored with either value get the same entries. A cut at
        // the last sequence would drop any entries without commands that follow the last command.
        final long through = throughSequence == backup.lastSequence() ? ALL : throughSequence;
        DiskStorage.makeDirectory(directory);
        RestoreMark.begin(directory);
        final long nextSlot;
        try (MappedJournal journal = MappedJournal.open(disks.openJournal(directory.resolve(JOURNAL)),
            config.withDurability(Durability.FLUSHED), disks.newIncarnation(directory.resolve(JOURNAL)));
            SnapshotStore snapshots = SnapshotStore.open(disks.openSnapshots(directory), true);
            Restore restore = new Restore(
                disks.forRestore(directory, journal), journal.syncer(), disks, snapshots, through))
        {
            restore.begin(backup.head());
            BackupReader.read(file, restore);
            nextSlot = restore.log.nextSlot();
        }
        backup.head().skipped().through(Math.min(through, backup.lastSequence())).write(directory);
        rest.write();
        new RestoreMark(originOf(backup, throughSequence), backup.epoch(), nextSlot).finish(directory);
        return backup;
    }

    /**
     * Restores a whole backup that is in memory, for simulations. The clock must advance each time it is read. Returns
     * the first slot that the new cluster decides.
     *
     * @throws IOException if the backup is damaged, or something cannot be written.
     */
    public static long restore(
        final DirectBuffer backup,
        final Journal journal,
        final Syncer syncer,
        final NanoClock clock,
        final SnapshotStore snapshots)
        throws IOException
    {
        try (Restore restore = new Restore(journal, syncer, clock, snapshots, ALL))
        {
            restore.begin(BackupReader.verify(backup).head());
            BackupReader.read(backup, restore);
            return restore.log.nextSlot();
        }
    }

    private static void requireEmpty(final Path directory) throws IOException
    {
        RestoreMark.refuseUnfinished(directory);
        if (!Files.isDirectory(directory))
        {
            return;
        }
        try (Stream<Path> files = Files.list(directory))
        {
            final List<String> names = files.map(path -> path.getFileName().toString())
                .filter(name -> !LOST_AND_FOUND.equals(name)).sorted().toList();
            if (!names.isEmpty())
            {
                throw new ConfigException("dataDirectory=" + directory + " must be empty, but contains " +
                    names.get(0) +
                    ": a new member needs its own directory");
            }
        }
    }

    private static void checkThrough(final BackupSummary backup, final long throughSequence)
    {
        if (throughSequence != ALL &&
            (throughSequence < backup.lowestThrough() || throughSequence > backup.lastSequence()))
        {
            throw new ConfigException("through=" + throughSequence + " must be from " + backup.lowestThrough() +
                " to " + backup.lastSequence() + ": this backup can be restored only up to a command in that range");
        }
    }

    private static void checkSegments(final BackupSummary backup, final JournalConfig config)
    {
        try
        {
            config.checkHolds(backup.longestBody());
        }
        catch (final ConfigException tooShort)
        {
            throw new ConfigException("segmentLength=" + config.segmentLength() + " is too short for this backup, " +
                "whose longest entry has " + backup.longestBody() + " bytes: use the old members' segmentLength");
        }
    }

    private static long originOf(final BackupSummary backup, final long throughSequence)
    {
        final long last = Math.min(throughSequence, backup.lastSequence());
        final long origin = BackupFormat.addToDigest(backup.digest() ^ last, RESTORE_VERSION);
        return origin == 0 ? 1 : origin;
    }

    private void begin(final BackupHead head) throws IOException
    {
        if (head.snapshot() != null)
        {
            incoming = snapshots.receive(head.snapshot());
        }
        if (head.firstSlot() > 1)
        {
            log.beginAfter(head.firstSlot() - 1, head.snapshot().head().ballot());
        }
    }

    @Override
    public void onSnapshot(final BackupHead head, final DirectBuffer buffer, final int index, final int length)
        throws IOException
    {
        incoming.write(incoming.nextOffset(), buffer, index, length);
        if (incoming.nextOffset() == head.snapshot().length())
        {
            incoming.finish();
        }
    }

    @Override
    public void onEntry(final BackupHead head, final Entry entry) throws IOException
    {
        if (cut.take(head, entry))
        {
            log.append(entry);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.close(incoming);
    }
}
