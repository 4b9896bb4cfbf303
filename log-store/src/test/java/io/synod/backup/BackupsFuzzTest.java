// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.fuzz.FuzzTarget;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.role.Acceptor;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotSeal;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.snapshot.memory.SnapshotDisk;

import static io.synod.backup.BackupFormat.END_LENGTH;
import static io.synod.backup.BackupFormat.ENTRY_HEAD_LENGTH;
import static io.synod.backup.BackupFormat.HEAD_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Fuzzes backup files, with their checksums repaired. A backup is either reported as damaged, or it can be restored
 * into a journal that opens again.
 */
class BackupsFuzzTest extends FuzzTarget
{
    private static final int SLOTS = 6;
    private static final int BLOCK_CHECKSUM = 60;
    private static final JournalConfig CONFIG = JournalConfig.defaults(OldLog.CLUSTER_ID, 2).withSegmentLength(1 << 15);

    @Override
    protected List<byte[]> seeds() throws IOException
    {
        return List.of(withoutSnapshot(0), withoutSnapshot(SLOTS), withSnapshot(1, 3), withSnapshot(4, 3),
            withSnapshot(3, 5), withSnapshot(SLOTS + 1, SLOTS));
    }

    static byte[] withoutSnapshot(final int slots) throws IOException
    {
        return bytesOf(new OldLog(slots).source(slots));
    }

    static byte[] withSnapshot(final long firstSlot, final long snapshotSlot) throws IOException
    {
        final OldLog log = new OldLog(SLOTS);
        final Entry last = log.entry(snapshotSlot);
        final SnapshotStore store = snapshotStore();
        try (SnapshotWriter writer =
            store.create(new SnapshotHead(snapshotSlot, last.ballot(), last.nextSequence(), last.timeNs(), 1)))
        {
            try (OutputStream section = writer.section(1))
            {
                section.write(new byte[8]);
            }
            final SnapshotInfo info = writer.finish();
            return bytesOf(new BackupSource(
                new BackupHead(OldLog.CLUSTER_ID, 5, firstSlot, SLOTS, info), store.open(info), log::read));
        }
    }

    private static SnapshotStore snapshotStore()
    {
        return SnapshotStore.open(new SnapshotDisk(new Random(1), () -> {}), false);
    }

    private static byte[] bytesOf(final BackupSource source) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[1024]);
        try (source)
        {
            for (int length = source.read(piece, 0, 1024); length > 0; length = source.read(piece, 0, 1024))
            {
                out.write(piece.byteArray(), 0, length);
            }
        }
        return out.toByteArray();
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        final UnsafeBuffer backup = new UnsafeBuffer(sealed(input));
        final BackupSummary summary;
        try
        {
            summary = BackupReader.verify(backup);
        }
        catch (final BackupDamage damage)
        {
            return false;
        }

        final BlockStorage storage = new BlockStorage();
        final long[] nowNs = { 0 };
        try (MappedJournal journal = MappedJournal.open(storage, CONFIG, new Incarnation(1, 2));
            SnapshotStore snapshots = snapshotStore())
        {
            assertEquals(summary.head().lastSlot() + 1,
                Restore.restore(backup, journal, journal.syncer(), () -> nowNs[0] += 1_000_000, snapshots));
        }
        try (MappedJournal journal = MappedJournal.open(storage, CONFIG, new Incarnation(1, 2)))
        {
            assertEquals(summary.head().lastSlot(), new Acceptor(journal).acceptedThrough());
        }
        return true;
    }

    /** Repairs the checksums and digests of a backup, as far as its lengths lead to them. */
    static byte[] sealed(final byte[] backup)
    {
        if (backup.length < HEAD_LENGTH)
        {
            return backup;
        }
        final ByteBuffer file = ByteBuffer.wrap(backup).order(ByteOrder.LITTLE_ENDIAN);
        final int snapshotLength = (int)Math.max(0, Math.min(file.getLong(48), backup.length - HEAD_LENGTH));
        file.putLong(64, SnapshotSeal.seal(file.slice(HEAD_LENGTH, snapshotLength)));
        final int headChecksum = new BlockChecksum(0).compute(0, new UnsafeBuffer(backup), HEAD_LENGTH - 4);
        file.putInt(HEAD_LENGTH - 4, headChecksum);

        final BlockChecksum checksums = new BlockChecksum(headChecksum);
        long digest = BackupFormat.addToDigest(0, headChecksum);
        int at = HEAD_LENGTH + snapshotLength;
        while (at >= 0 && at <= backup.length - END_LENGTH)
        {
            final UnsafeBuffer block = new UnsafeBuffer(backup, at, backup.length - at);
            final int bodyLength = BackupFormat.bodyLength(block);
            final boolean hasBody = bodyLength >= 0 && bodyLength <= block.capacity() - ENTRY_HEAD_LENGTH;
            if (BackupFormat.isEnd(block))
            {
                file.putLong(at + 8, at + END_LENGTH).putLong(at + 32, digest);
            }
            else if (hasBody)
            {
                final Entry entry = new Entry();
                BackupFormat.decode(block, entry);
                file.putInt(at + 52, new EntryChecksum().compute(entry.body(block, ENTRY_HEAD_LENGTH, bodyLength)));
            }
            file.putInt(at + BLOCK_CHECKSUM, checksums.compute(at, block, BLOCK_CHECKSUM));
            digest = BackupFormat.addToDigest(digest, file.getInt(at + BLOCK_CHECKSUM));
            at = hasBody ? at + ENTRY_HEAD_LENGTH + bodyLength : -1;
        }
        return backup;
    }
}
