// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.ReplicatedStateMachine;
import io.synod.backup.BackupHead;
import io.synod.backup.BackupSource;
import io.synod.backup.BackupWriter;
import io.synod.backup.Disks;
import io.synod.backup.SkippedLines;
import io.synod.backup.SystemDisks;
import io.synod.journal.InspectedRecord;
import io.synod.journal.InspectionHandler;
import io.synod.journal.JournalDamage;
import io.synod.journal.JournalInspection;
import io.synod.machine.AnswerCache;
import io.synod.machine.AnswerSink;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.SkipList;
import io.synod.port.JournalRecords;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.role.Acceptor;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.BatchCursor;

/**
 * Reads the log in one member's directory, for recovery after the cluster has lost its majority. The log is copied to a
 * backup, from which a new cluster can be restored. It includes accepted entries that the member did not know to be
 * decided, because they may have been acknowledged. The directory is not modified, and its member must not be running.
 */
public final class Survivor implements AutoCloseable
{
    private static final int PIECE_LENGTH = 1 << 16;

    private final Path directory;
    private final JournalInspection files;
    private final JournalRecords journal;
    private final Acceptor acceptor;
    private final SnapshotStore snapshots;
    private final Entry entry = new Entry();
    private long firstSlot;
    private long lastSlot;
    private long lastSequence;
    private long certainSequence;
    private long certainSlot;
    private long lastBallot;

    private Survivor(final Path directory, final JournalInspection files, final SnapshotStore snapshots)
    {
        this.directory = directory;
        this.files = files;
        this.snapshots = snapshots;
        journal = files.recall();
        acceptor = Acceptor.readOnly(journal);
        findSlots();
    }

    /**
     * Opens a member's directory. The caller closes the result.
     *
     * @throws ConfigException if a process uses the directory, or no member was ever started with it.
     * @throws IOException if it cannot be read.
     */
    public static Survivor open(final Path dataDirectory) throws IOException
    {
        return open(dataDirectory, false, new SystemDisks());
    }

    /**
     * Like {@link #open}, but for a replica that belongs to the node in this process, so the directory may be in use.
     * If the replica is running, the result misses its later changes.
     */
    public static Survivor openOwn(final Path dataDirectory, final Disks disks) throws IOException
    {
        return open(dataDirectory, true, disks);
    }

    private static Survivor open(final Path dataDirectory, final boolean isOwn, final Disks disks) throws IOException
    {
        final Path journal = dataDirectory.resolve("journal");
        if (Files.notExists(journal))
        {
            throw new ConfigException("there is no directory " + journal + ": specify the directory that the member " +
                "had as --dir");
        }
        final JournalInspection files = disks.inspectJournal(journal);
        Survivor opened = null;
        try
        {
            if (!isOwn && files.process().isPresent())
            {
                throw new ConfigException("dataDirectory=" + dataDirectory + " is in use by process " +
                    files.process().getAsLong() + ": stop that member first");
            }
            if (files.life() == 0)
            {
                throw new ConfigException("dataDirectory=" + dataDirectory + " has no log: its member never started");
            }
            opened = new Survivor(dataDirectory, files, SnapshotStore.inspect(disks.openSnapshots(dataDirectory)));
            return opened;
        }
        finally
        {
            if (opened == null)
            {
                files.close();
            }
        }
    }

    /**
     * Finds the longest readable log. A damaged entry does not matter if a snapshot covers it; otherwise the log ends
     * there. Undecided entries are included as long as each continues the previous one. That applies even for entries
     * from earlier leaders, because no peer is left that could have newer entries for those slots.
     */
    private void findSlots()
    {
        final long decided = acceptor.decidedHint();
        final long newest = snapshots.list().isEmpty() ? 0 : snapshots.list().get(0).head().slot();
        firstSlot = journal.firstSlotKept();
        lastSlot = firstSlot - 1;
        long nextSequence = 0;
        long origin = 0;
        for (long slot = firstSlot; slot <= acceptor.acceptedThrough(); slot++)
        {
            final boolean isThere = journal.read(slot, entry);
            final boolean isInOrder = slot <= decided || slot == firstSlot ||
                entry.originBallot() >= origin && entry.firstSequence() == nextSequence;
            if (isThere && isInOrder)
            {
                lastSlot = slot;
                lastBallot = entry.ballot();
                origin = entry.originBallot();
                nextSequence = entry.nextSequence();
                lastSequence = nextSequence - 1;
                if (slot <= decided)
                {
                    certainSequence = lastSequence;
                }
            }
            else if (slot <= newest)
            {
                firstSlot = slot + 1;
            }
            else
            {
                break;
            }
        }
        if (lastSlot < newest)
        {
            firstSlot = newest + 1;
            lastSlot = newest;
        }
        certainSlot = Math.max(newest, Math.min(decided, lastSlot));
        if (newest > 0)
        {
            lastBallot = Math.max(lastBallot, snapshots.list().get(0).head().ballot());
            certainSequence = Math.max(certainSequence, snapshots.list().get(0).head().nextSequence() - 1);
            lastSequence = Math.max(lastSequence, certainSequence);
        }
    }

    public int memberId()
    {
        return files.memberId();
    }

    public long clusterId()
    {
        return files.clusterId();
    }

    /**
     * How far one member's copy of a log reaches: the last slot known to be decided, the ballot of the last entry, and
     * the last slot.
     */
    public record Reach(long certainSlot, long lastBallot, long lastSlot)
    {
        /** Whether this copy has more entries, or newer ones, than another copy of the same log. */
        public boolean isBeyond(final Reach other)
        {
            if (other.certainSlot >= lastSlot || certainSlot >= other.lastSlot)
            {
                return other.certainSlot < lastSlot;
            }
            return lastBallot != other.lastBallot ? lastBallot > other.lastBallot : lastSlot > other.lastSlot;
        }
    }

    /** How far the readable log reaches. Unlike {@link #acceptedThrough()}, this stops at damage or a gap. */
    public Reach reach()
    {
        return new Reach(certainSlot, lastBallot, lastSlot);
    }

    /** Whether entries at the end of the log were lost to damage. This reads the whole journal. */
    public boolean isCutShort()
    {
        files.scan(new InspectionHandler()
        {
            @Override
            public boolean onRecord(final InspectedRecord record)
            {
                return true;
            }

            @Override
            public boolean onGap(final long position, final long limit)
            {
                return true;
            }
        });
        return files.damages().stream().anyMatch(damage -> damage.kind() == JournalDamage.Kind.MEMBER_LOST ||
            damage.kind() == JournalDamage.Kind.ENTRY_LOST && lastSlot < acceptedThrough());
    }

    /** Throws {@link IOException} if the log cannot be copied, because it needs a snapshot and there is none. */
    public void checkSnapshot() throws IOException
    {
        CloseHelper.close(openSnapshot());
    }

    /**
     * Replays the log into a new state machine, beginning with the snapshot that {@link #copy} uses.
     *
     * @throws IOException if the snapshot or an entry cannot be read.
     */
    public void replay(final ReplicatedStateMachine machine) throws IOException
    {
        final AnswerSink noClients = (sessionId, requestId, sequence, buffer, offset, length) -> {};
        final Applier applier = new Applier(journal::read, machine, noClients, DigestHistory.small(),
            SkipList.read(directory), new AnswerCache(1));
        try (SnapshotReader snapshot = openSnapshot())
        {
            if (snapshot != null)
            {
                SnapshotSections.restore(snapshot, applier);
            }
        }
        while (applier.appliedThrough() < lastSlot)
        {
            if (applier.work(lastSlot, Integer.MAX_VALUE) == 0)
            {
                throw new IOException("slot " + (applier.appliedThrough() + 1) + " cannot be read");
            }
        }
    }

    /**
     * Passes the commands that the journal retains to a handler.
     *
     * @return a time that no truncated command is later than, in nanoseconds since 1970; 0 if none is truncated.
     * @throws IOException if an entry cannot be read.
     */
    public long read(final CommandHandler handler) throws IOException
    {
        long truncatedNs = firstSlot == 1 ? 0 : snapshots.list().stream().map(SnapshotInfo::head)
            .filter(head -> head.slot() >= firstSlot - 1).mapToLong(SnapshotHead::timeNs).min().orElse(Long.MAX_VALUE);
        final BatchCursor batch = new BatchCursor();
        for (long slot = firstSlot; slot <= lastSlot; slot++)
        {
            if (!journal.read(slot, entry))
            {
                throw new IOException("slot " + slot + " cannot be read");
            }
            truncatedNs = Math.min(truncatedNs, entry.timeNs());
            if (entry.kind() == EntryKind.BATCH)
            {
                batch.wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence());
                while (batch.next())
                {
                    batch.handTo(handler, entry.timeNs());
                }
            }
        }
        return truncatedNs;
    }

    /** The sequence of the last surviving command; 0 if there is none. */
    public long lastSequence()
    {
        return lastSequence;
    }

    /**
     * The sequence of the last command that this member knew to be decided; 0 if there is none. Clients may have seen
     * the commands up to it.
     */
    public long certainSequence()
    {
        return certainSequence;
    }

    /**
     * The ballot of the last leader that this member followed; {@link io.synod.protocol.Ballot#NONE} if there was none.
     * Among several survivors, the best has the highest ballot, and then the highest {@link #acceptedThrough()}.
     */
    public long chainBallot()
    {
        return acceptor.chainBallot();
    }

    /** The last slot that this member has accepted. */
    public long acceptedThrough()
    {
        return acceptor.acceptedThrough();
    }

    /**
     * Writes the whole log to an open writer, which the caller finishes.
     *
     * @throws IOException if the file cannot be written, or if a snapshot is needed and there is none.
     */
    public void copy(final BackupWriter into) throws IOException
    {
        copy(into, List.of());
    }

    /** Like {@link #copy(BackupWriter)}, and adds commands after the last entry. */
    public void copy(final BackupWriter into, final List<byte[]> commands) throws IOException
    {
        copy(into, commands, System.currentTimeMillis());
    }

    /** Like {@link #copy(BackupWriter, List)}, with the backup's time, so that equal logs give equal bytes. */
    public void copy(final BackupWriter into, final List<byte[]> commands, final long writtenMs) throws IOException
    {
        final SkippedLines skipped = SkippedLines.read(directory).through(lastSequence());
        final SnapshotReader snapshot = openSnapshot();
        final ExtendedLog log =
            new ExtendedLog(journal::read, lastSlot, snapshot == null ? null : snapshot.head(), commands);
        final BackupHead head = new BackupHead(files.clusterId(), writtenMs, firstSlot, log.lastSlot(),
            snapshot == null ? null : snapshot.info()).with(skipped).withFormat(lowestFormat());
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[PIECE_LENGTH]);
        try (BackupSource source = new BackupSource(head, snapshot, log))
        {
            int length = source.read(piece, 0, PIECE_LENGTH);
            while (length > 0)
            {
                into.write(piece, 0, length);
                length = source.read(piece, 0, PIECE_LENGTH);
            }
        }
    }

    /** The copy may be restored into a cluster that still has members of 1.1.0. */
    private int lowestFormat()
    {
        int format = BackupHead.PLAIN_FORMAT;
        for (long slot = firstSlot; slot <= lastSlot && format < BackupHead.FORMAT && journal.read(slot, entry); slot++)
        {
            format = BackupHead.formatOf(entry);
        }
        return format;
    }

    /** Returns null if there is no snapshot, and none is needed. */
    private SnapshotReader openSnapshot() throws IOException
    {
        final StringBuilder causes = new StringBuilder();
        final SnapshotReader snapshot = SnapshotSections.openForBackup(snapshots, firstSlot, lastSlot, hasMachine(),
            true, damaged -> causes.append("; ").append(damaged.getMessage()));
        if (snapshot == null && firstSlot > 1)
        {
            throw new IOException("there is no snapshot for the slots before " + firstSlot +
                ", which were truncated or are damaged" + causes);
        }
        return snapshot;
    }

    /** Whether the member ran a state machine, so that a snapshot without its state is useless. */
    private boolean hasMachine() throws IOException
    {
        for (final SnapshotInfo info : snapshots.list())
        {
            try (SnapshotReader reader = snapshots.open(info))
            {
                if (reader.sectionLength(SnapshotSections.MACHINE) > 0)
                {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(snapshots, files);
    }
}
