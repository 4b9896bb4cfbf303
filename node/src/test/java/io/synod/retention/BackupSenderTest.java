// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.backup.BackupHead;
import io.synod.backup.BackupWriter;
import io.synod.backup.SkippedLines;
import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Rejection;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.BackupOutbox;
import io.synod.transport.client.Refusals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The member's side of a backup, in virtual time. */
final class BackupSenderTest
{
    private static final int SLOTS = 500;
    private static final int COMMAND_LENGTH = 1000;
    private static final int PART_LENGTH = 4096;
    private static final long RATE = 1 << 16;
    private static final long STEP_NS = 1_000_000;
    private static final long FIRST = 11;
    private static final long SECOND = 12;

    @TempDir
    private Path directory;

    private final SnapshotMailbox mailbox = new SnapshotMailbox();
    private final List<Throwable> reports = new ArrayList<>();
    private final EntryChecksum checksum = new EntryChecksum();
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[BatchDescriptor.alignedLength(COMMAND_LENGTH)]);
    private long damagedSlot;
    private long refusedSlot;
    private long packedSlot;
    private boolean isUpgraded;
    private long nowNs = Long.MIN_VALUE;
    private SnapshotStore store;
    private BackupSender sender;

    /** A client that writes what it gets, as long as it has room. */
    private static final class Client implements BackupOutbox, AutoCloseable
    {
        private final BackupWriter writer;
        private int refusal;
        private boolean isFull;
        private boolean isOfPreviousRelease;

        Client(final Path file) throws IOException
        {
            writer = BackupWriter.create(file, false);
        }

        @Override
        public boolean sendBackupPart(
            final long backupId,
            final long position,
            final int newRefusal,
            final DirectBuffer part,
            final int offset,
            final int length)
        {
            if (isFull)
            {
                return false;
            }
            refusal = newRefusal;
            assertEquals(refusal == Refusals.BACKUP_LIMIT ? 0 : writer.length(), position);
            try
            {
                writer.write(part, offset, length);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
            return true;
        }

        @Override
        public boolean isOfPreviousRelease()
        {
            return isOfPreviousRelease;
        }

        @Override
        public void close() throws IOException
        {
            writer.close();
        }
    }

    @BeforeEach
    void open()
    {
        store = SnapshotStore.open(new DiskSnapshotStorage(directory), true);
        sender = new BackupSender(
            new BackupSender.Parts(store, mailbox, this::read, reports::add, () -> SkippedLines.NONE, () -> isUpgraded),
            false, 7, () -> 1, PART_LENGTH);
    }

    private boolean read(final long slot, final Entry into)
    {
        BatchDescriptor.putHeader(body, 0, 1, slot, COMMAND_LENGTH);
        BatchDescriptor.putSubstitution(body, 0, slot == refusedSlot ? Rejection.LIMIT_REACHED : 0);
        if (slot == packedSlot)
        {
            BatchDescriptor.markPacked(body, 0);
        }
        into.slot(slot).ballot(Ballot.pack(1, 0)).originBallot(Ballot.pack(1, 0)).firstSequence(slot).timeNs(slot)
            .epoch(1).commandCount(1).kind(EntryKind.BATCH).body(body, 0, body.capacity());
        into.checksum(checksum.compute(into));
        return slot != damagedSlot;
    }

    private Client client(final String name) throws IOException
    {
        return new Client(directory.resolve(name));
    }

    private void work(final long milliseconds)
    {
        for (int i = 0; i < milliseconds; i++)
        {
            sender.work(SLOTS, nowNs);
            nowNs += STEP_NS;
        }
    }

    /** Returns 0 if the backup has failed. */
    private int formatSentTo(final Client client, final long backupId) throws IOException
    {
        try (client)
        {
            sender.start(FIRST, client, BackupKind.COPY, backupId, SLOTS, RATE << 10);
            work(100);
            return client.refusal == Refusals.NONE ? client.writer.finish().head().format() : 0;
        }
    }

    private Client previousClient(final String name) throws IOException
    {
        final Client client = client(name);
        client.isOfPreviousRelease = true;
        return client;
    }

    @Test
    void aBackupHasThePlainFormatWhileAMemberOrTheClientHasThePreviousRelease() throws IOException
    {
        assertEquals(BackupHead.PLAIN_FORMAT, formatSentTo(client("mixed"), 1));
        isUpgraded = true;
        assertEquals(BackupHead.PLAIN_FORMAT, formatSentTo(previousClient("previous"), 2));
        assertEquals(BackupHead.FORMAT, formatSentTo(client("upgraded"), 3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewEntryIsNeverSentInThePlainFormat(final boolean isPacked) throws IOException
    {
        isUpgraded = true;
        packedSlot = isPacked ? 7 : 0;
        refusedSlot = isPacked ? 0 : 7;

        assertEquals(0, formatSentTo(previousClient("first"), 1));
        assertTrue(reports.get(0).getMessage().startsWith("slot 7 has an entry that is new"), reports::toString);
        assertEquals(BackupHead.FORMAT, formatSentTo(previousClient("second"), 2));
    }

    @Test
    void aBackupCountsThoughItsClientLeavesWithTheLastPart() throws IOException
    {
        try (Client client = client("backup"))
        {
            sender.start(FIRST, client, BackupKind.COPY, 1, SLOTS, RATE);
            for (int i = 0; i < 20_000 && !client.writer.isComplete(); i++)
            {
                assertEquals(0, sender.completed());
                work(1);
            }
            sender.forget(FIRST);

            assertEquals(1, sender.completed());
        }
    }

    @Test
    void aProvisionalCopyCountsOnlyWhenItIsConfirmed() throws IOException
    {
        try (Client client = client("backup"); Client confirming = client("unused"))
        {
            sender.start(FIRST, client, BackupKind.PROVISIONAL_COPY, 1, SLOTS, RATE << 10);
            work(100);
            assertTrue(client.writer.isComplete());
            assertEquals(0, sender.completed());

            sender.start(SECOND, confirming, BackupKind.CONFIRMATION, 0, 0, RATE);
            assertEquals(1, sender.completed());
        }
    }

    @Test
    void aSlowBackupKeepsItsRateAlthoughItsThreadOversleeps() throws IOException
    {
        try (Client client = client("backup"))
        {
            sender.start(FIRST, client, BackupKind.COPY, 1, SLOTS, RATE);
            // A part is due every 62.5 ms, and the thread wakes every 50 ms, for five seconds.
            for (int i = 0; i < 100; i++)
            {
                sender.work(SLOTS, nowNs);
                nowNs += 50 * STEP_NS;
            }
            assertEquals(5.0 * RATE, (double)client.writer.length(), 2.0 * PART_LENGTH);
        }
    }

    @Test
    void sendsNoFasterThanAskedForAndKeepsTheLogMeanwhile() throws IOException
    {
        try (Client client = client("backup"))
        {
            sender.start(FIRST, client, BackupKind.COPY, 1, SLOTS, RATE);
            work(1000);
            assertTrue(client.writer.length() >= RATE && client.writer.length() <= RATE + 2 * PART_LENGTH);
            assertTrue(mailbox.backupSlot > 1 && mailbox.backupSlot <= client.writer.length() / COMMAND_LENGTH + 5);

            client.isFull = true;
            work(3000);
            client.isFull = false;
            final long before = client.writer.length();
            work(1000);
            assertTrue(client.writer.length() <= before + RATE + 3 * PART_LENGTH, "what was not sent is no credit");

            work(10_000);
            assertEquals(SLOTS, client.writer.finish().lastSequence());
            assertEquals(SnapshotMailbox.NO_BACKUP, mailbox.backupSlot);
        }
    }

    private void snapshotAt(final long slot) throws IOException
    {
        try (SnapshotWriter writer = store.create(new SnapshotHead(slot, Ballot.pack(1, 0), slot + 1, slot, 1)))
        {
            writer.finish();
        }
        store.keepNewest(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100})
    void aHoldKeepsTheLogAndItsOldestSnapshotUntilItsClientLeaves(final long heldSlot) throws IOException
    {
        if (heldSlot > 0)
        {
            snapshotAt(heldSlot);
        }
        try (Client client = client("backup"))
        {
            sender.hold(FIRST);
            snapshotAt(200);
            sender.hold(FIRST);
            snapshotAt(300);

            sender.start(SECOND, client, BackupKind.COPY, 1, SLOTS, RATE << 10);
            work(100);
            assertEquals(Math.max(1, heldSlot), client.writer.finish().lowestThrough());
            assertEquals(1, mailbox.backupSlot);

            sender.forget(FIRST);
            store.keepNewest(1);
            assertEquals(SnapshotMailbox.NO_BACKUP, mailbox.backupSlot);
            assertEquals(1, store.list().size());
        }
    }

    @Test
    void waitsUntilItHasWhatTheClientKnowsToBeDecided() throws IOException
    {
        try (Client client = client("backup"))
        {
            sender.start(FIRST, client, BackupKind.COPY, 1, SLOTS + 1, RATE);
            work(1000);
            assertEquals(0, client.writer.length());
            sender.work(SLOTS + 1, nowNs);
            assertTrue(client.writer.length() > 0);
        }
    }

    @Test
    void servesOneClientAtATime() throws IOException
    {
        try (Client client = client("backup"); Client other = client("other"))
        {
            sender.start(FIRST, client, BackupKind.COPY, 1, 0, RATE);
            work(10);
            sender.start(SECOND, other, BackupKind.COPY, 1, 0, RATE);
            assertEquals(Refusals.BACKUP_LIMIT, other.refusal);
            sender.start(FIRST, client, BackupKind.COPY, 1, 0, RATE);
            work(10);
            assertFalse(client.writer.isComplete());

            sender.forget(FIRST);
            assertEquals(SnapshotMailbox.NO_BACKUP, mailbox.backupSlot);
            sender.start(SECOND, other, BackupKind.COPY, 1, 0, 1 << 30);
            work(1000);
            assertTrue(other.writer.isComplete());
            sender.start(SECOND, other, BackupKind.COPY, 1, 0, 1 << 30);
            assertEquals(0, sender.work(SLOTS, nowNs), "a query that was late does not start it again");
        }
    }

    @Test
    void damagedEntryEndsIt() throws IOException
    {
        damagedSlot = 20;
        try (Client client = client("backup"))
        {
            sender.start(FIRST, client, BackupKind.COPY, 1, 0, 1 << 30);
            work(100);
            assertEquals(Refusals.UNREADABLE, client.refusal);
            assertEquals(1, reports.size());
            assertTrue(reports.get(0).getMessage().contains("slot 20"), reports.get(0).getMessage());
            assertEquals(SnapshotMailbox.NO_BACKUP, mailbox.backupSlot);
        }
    }
}
