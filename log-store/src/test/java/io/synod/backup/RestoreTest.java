// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.DiskStorage;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.role.Acceptor;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Directories of new members, made of a backup. */
final class RestoreTest
{
    private static final int SLOTS = 1000;

    @TempDir
    private Path directory;

    private final OldLog old = new OldLog(SLOTS);
    private final JournalConfig config = JournalConfig.defaults(OldLog.CLUSTER_ID, 2).withSegmentLength(1 << 14);

    private Path backup() throws IOException
    {
        final Path file = directory.resolve("backup");
        if (!Files.exists(file))
        {
            OldLog.write(old.source(directory, 40, 60), file);
        }
        return file;
    }

    private Path member(final int number)
    {
        return directory.resolve("member" + number);
    }

    private MappedJournal open(final Path member)
    {
        return MappedJournal.open(DiskStorage.open(member.resolve("journal")), config, new Incarnation(1, 2));
    }

    @Test
    void memberHoldsEverythingAsDecidedAndHasNoChain() throws IOException
    {
        Restore.restore(backup(), member(1), config, Restore.ALL);

        try (MappedJournal journal = open(member(1)))
        {
            final Acceptor acceptor = new Acceptor(journal);
            assertEquals(SLOTS, acceptor.decidedHint());
            assertEquals(SLOTS, acceptor.acceptedThrough());
            assertEquals(SLOTS + 1, acceptor.chainFrom());
            assertEquals(Ballot.NONE, acceptor.chainBallot());
            assertEquals(Ballot.pack(4, 2), acceptor.promisedBallot());
            assertEquals(40, journal.firstSlotKept());
            final Entry entry = new Entry();
            for (int slot = 40; slot <= SLOTS; slot++)
            {
                assertTrue(journal.read(slot, entry));
                assertEquals(old.entry(slot).toString(), entry.toString());
                assertEquals(old.entry(slot).checksum(), entry.checksum());
            }
            assertTrue(journal.truncate(SLOTS, journal.tailPosition()), "the log can be cut as any other");
        }
        final SnapshotStore snapshots = SnapshotStore.inspect(new DiskSnapshotStorage(member(1)));
        assertEquals(60, snapshots.list().get(0).head().slot());
        snapshots.verify(snapshots.list().get(0));
    }

    @Test
    void logEndsWithTheCommandThatWasAskedFor() throws IOException
    {
        final long lowest = old.entry(60).nextSequence() - 1;
        for (final long through : LongStream.rangeClosed(lowest, lowest + 8).toArray())
        {
            final Path member = member((int)through);
            Restore.restore(backup(), member, config, through);

            try (MappedJournal journal = open(member))
            {
                new Acceptor(journal);
                final Entry last = new Entry();
                assertTrue(journal.read(journal.lastSlot(), last));
                assertEquals(through + 1, last.nextSequence());
                assertTrue(new EntryChecksum().matches(last));
                assertTrue(journal.lastSlot() >= 60);
            }
        }
    }

    @Test
    void lastCommandBringsAllThatFollowsItToo() throws IOException
    {
        assertEquals(0, old.entry(SLOTS).commandCount());
        Restore.restore(backup(), member(1), config, old.lastSequence());

        try (MappedJournal journal = open(member(1)))
        {
            assertEquals(SLOTS, new Acceptor(journal).decidedHint());
        }
    }

    @Test
    void commandOutsideTheBackupIsRefusedWithThoseThatArePossible() throws IOException
    {
        final long lowest = old.entry(60).nextSequence() - 1;
        for (final long through : new long[] {0, lowest - 1, old.lastSequence() + 1})
        {
            final ConfigException refused =
                assertThrows(ConfigException.class, () -> Restore.restore(backup(), member(1), config, through));

            assertTrue(refused.getMessage().contains("from " + lowest + " to " + old.lastSequence()));
            assertFalse(Files.exists(member(1)));
        }
    }

    @Test
    void damagedBackupIsRefusedBeforeAnythingIsWritten() throws IOException
    {
        final byte[] bytes = Files.readAllBytes(backup());
        bytes[bytes.length - 100] ^= 1;
        Files.write(backup(), bytes);

        assertThrows(BackupDamage.class, () -> Restore.restore(backup(), member(1), config, Restore.ALL));

        assertFalse(Files.exists(member(1)));
    }

    @Test
    void directoryThatIsNotEmptyIsRefused() throws IOException
    {
        Files.createDirectories(member(1).resolve("lost+found"));
        Restore.restore(backup(), member(1), config, Restore.ALL);

        final ConfigException refused = assertThrows(
            ConfigException.class, () -> Restore.restore(backup(), member(1), config, Restore.ALL));

        assertTrue(refused.getMessage().contains("must be empty"), refused.getMessage());
    }

    @Test
    void restoreThatWasNotFinishedIsRefused() throws IOException
    {
        Files.createDirectory(member(1));
        RestoreMark.begin(member(1));

        final ConfigException again = assertThrows(
            ConfigException.class, () -> Restore.restore(backup(), member(1), config, Restore.ALL));
        final ConfigException start =
            assertThrows(ConfigException.class, () -> RestoreMark.refuseUnfinished(member(1)));

        assertTrue(again.getMessage().contains("Delete the directory's contents"), again.getMessage());
        assertEquals(again.getMessage(), start.getMessage());
        new RestoreMark(5, 3, 7).finish(member(1));
        RestoreMark.refuseUnfinished(member(1));
        assertEquals(new RestoreMark(5, 3, 7), RestoreMark.read(member(1)));
    }

    @Test
    void memberKnowsTheFirstSlotBehindTheLogThatWasRestored() throws IOException
    {
        Restore.restore(backup(), member(1), config, Restore.ALL);
        assertEquals(SLOTS + 1, RestoreMark.read(member(1)).nextSlot());

        Restore.restore(backup(), member(2), config, old.entry(70).nextSequence() - 1);
        try (MappedJournal journal = open(member(2)))
        {
            assertEquals(new Acceptor(journal).acceptedThrough() + 1, RestoreMark.read(member(2)).nextSlot());
        }
    }

    @Test
    void whatTheFirstReleaseHasRestoredHasNoSuchSlot() throws IOException
    {
        Files.createDirectory(member(1));
        for (final String text : new String[] {"synod-restored 1 ab 7\n", "synod-restored 1 ab\n"})
        {
            Files.writeString(member(1).resolve("restored"), text);
            assertEquals(new RestoreMark(0xab, text.contains("7") ? 7 : 1, 0), RestoreMark.read(member(1)));
        }
        Restore.restore(backup(), member(2), config, Restore.ALL);
        assertTrue(Files.readString(member(2).resolve("restored")).startsWith("synod-restored 2 "), "it refuses that");
    }

    @Test
    void originTellsApartWhatMembersWereRestoredFrom() throws IOException
    {
        Restore.restore(backup(), member(1), config, Restore.ALL);
        Restore.restore(backup(), member(2), config, old.lastSequence());
        Restore.restore(backup(), member(3), config, old.lastSequence() - 1);

        final long origin = RestoreMark.read(member(1)).origin();
        assertNotEquals(0, origin);
        assertEquals(origin, RestoreMark.read(member(2)).origin());
        assertNotEquals(origin, RestoreMark.read(member(3)).origin());
        assertEquals(0, RestoreMark.read(member(4)).origin());
        Files.writeString(member(1).resolve("restored"), "nothing");
        assertThrows(StorageFault.class, () -> RestoreMark.read(member(1)));
    }

    @Test
    void segmentsThatAreTooShortAreRefused() throws IOException
    {
        final Path file = directory.resolve("long");
        final Entry entry = new Entry();
        OldLog.copy(old.entry(2), entry);
        final int length = 5000;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[length]);
        BatchDescriptor.putHeader(body, 0, 1, 1, length - 24);
        entry.slot(1).firstSequence(1).commandCount(1).body(body, 0, length);
        entry.checksum(new EntryChecksum().compute(entry));
        OldLog.write(new BackupSource(new BackupHead(1, 1, 1, 1, null), null, (slot, into) ->
        {
            OldLog.copy(entry, into);
            return true;
        }), file);

        final ConfigException refused = assertThrows(ConfigException.class,
            () -> Restore.restore(file, member(1), config.withSegmentLength(1 << 12), Restore.ALL));

        assertTrue(refused.getMessage().contains("segmentLength=4096"), refused.getMessage());
    }

    @Test
    void skippedCommandsAreRestoredUnlessTheirSequencesWillBeUsedAgain() throws IOException
    {
        Files.writeString(directory.resolve("skipped"), "# why\n 7\n\n8\ntimer 5 at 9");
        final BackupHead head = new BackupHead(OldLog.CLUSTER_ID, 5, 1, SLOTS, null).with(SkippedLines.read(directory));
        OldLog.write(new BackupSource(head, null, old::read), directory.resolve("backup"));

        Restore.restore(backup(), member(1), config, 7);

        assertEquals("7\ntimer 5 at 9\n", Files.readString(member(1).resolve("skipped")));
        final byte[] bytes = Files.readAllBytes(backup());
        for (int i = 0; i < 2 * BackupFormat.HEAD_LENGTH; i++)
        {
            bytes[i] ^= 1;
            assertThrows(BackupDamage.class, () -> BackupReader.verify(new UnsafeBuffer(bytes)));
            bytes[i] ^= 1;
        }
    }

    @Test
    void aTruncatedLogNeedsOnlyTheSkipsAfterItsSnapshot() throws IOException
    {
        final BackupHead head = BackupReader.verify(backup()).head();
        final long next = head.snapshot().head().nextSequence();
        final List<String> lines =
            List.of("" + (next - 1), "timer 1 at 0", "" + next, "timer 1 at " + head.snapshot().head().timeNs());

        assertEquals(lines.subList(2, 4), head.with(new SkippedLines(lines)).skipped().lines());
    }
}
