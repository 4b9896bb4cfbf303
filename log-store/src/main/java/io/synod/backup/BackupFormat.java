// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.oldformats.OldBackups;
import io.synod.protocol.Entry;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;

import static io.synod.backup.BackupHead.FORMAT;
import static io.synod.backup.BackupHead.PLAIN_FORMAT;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Encodes and decodes the fixed-length blocks of a backup file: its head (the file header), each entry's header, and
 * its end block (the trailer). All numbers are little-endian. {@code docs/internals/snapshots.md} has the layouts.
 *
 * <pre>
 *   head | skipped lines | snapshot file, as it is | entry | entry | ... | end
 * </pre>
 */
final class BackupFormat
{
    static final int HEAD_LENGTH = 128;
    static final int ENTRY_HEAD_LENGTH = 64;
    static final int END_LENGTH = 64;

    /** The maximum length of an entry's body, which is the length of the largest journal segment. */
    static final int MAX_BODY_LENGTH = 1 << 30;

    private static final long HEAD_MAGIC = magic("SYNODBAK");
    private static final long END_MAGIC = magic("SYNODBEN");
    private static final int SKIPPED_LENGTH_OFFSET = 104;
    private static final int SKIPPED_CHECKSUM_OFFSET = 108;
    private static final int HEAD_CHECKSUM_OFFSET = HEAD_LENGTH - Integer.BYTES;

    /** The offset of the checksum in an entry's header, and in the end block. */
    private static final int CHECKSUM_OFFSET = 60;

    record End(long length, long entries, long nextSequence, long digest)
    {
    }

    private BackupFormat()
    {
    }

    private static long magic(final String eightLetters)
    {
        return new UnsafeBuffer(eightLetters.getBytes(StandardCharsets.US_ASCII)).getLong(0, LITTLE_ENDIAN);
    }

    /** Writes a head and its skipped lines into a buffer, and returns its checksum. */
    static int encode(final BackupHead head, final UnsafeBuffer into)
    {
        into.setMemory(0, HEAD_LENGTH, (byte)0);
        into.putLong(0, HEAD_MAGIC, LITTLE_ENDIAN);
        final byte[] skipped = head.skipped().encode();
        into.putInt(8, head.format(), LITTLE_ENDIAN);
        into.putInt(SKIPPED_LENGTH_OFFSET, skipped.length, LITTLE_ENDIAN);
        into.putInt(SKIPPED_CHECKSUM_OFFSET, checksumOfText(skipped), LITTLE_ENDIAN);
        into.putBytes(HEAD_LENGTH, skipped);
        into.putLong(16, head.clusterId(), LITTLE_ENDIAN);
        into.putLong(24, head.writtenMs(), LITTLE_ENDIAN);
        into.putLong(32, head.firstSlot(), LITTLE_ENDIAN);
        into.putLong(40, head.lastSlot(), LITTLE_ENDIAN);
        final SnapshotInfo snapshot = head.snapshot();
        if (snapshot != null)
        {
            into.putInt(12, snapshot.head().epoch(), LITTLE_ENDIAN);
            into.putLong(48, snapshot.length(), LITTLE_ENDIAN);
            into.putLong(56, snapshot.writtenMs(), LITTLE_ENDIAN);
            into.putLong(64, snapshot.digest(), LITTLE_ENDIAN);
            into.putLong(72, snapshot.head().slot(), LITTLE_ENDIAN);
            into.putLong(80, snapshot.head().ballot(), LITTLE_ENDIAN);
            into.putLong(88, snapshot.head().nextSequence(), LITTLE_ENDIAN);
            into.putLong(96, snapshot.head().timeNs(), LITTLE_ENDIAN);
        }
        final int checksum = new BlockChecksum(0).compute(0, into, HEAD_CHECKSUM_OFFSET);
        into.putInt(HEAD_CHECKSUM_OFFSET, checksum, LITTLE_ENDIAN);
        return checksum;
    }

    static int headChecksum(final DirectBuffer head)
    {
        return head.getInt(HEAD_CHECKSUM_OFFSET, LITTLE_ENDIAN);
    }

    static BackupHead decodeHead(final String file, final UnsafeBuffer head) throws BackupDamage
    {
        if (head.getLong(0, LITTLE_ENDIAN) != HEAD_MAGIC)
        {
            throw new BackupDamage(file, 0, "is not a backup: specify a file written by 'synod backup'.");
        }
        final int format = head.getInt(8, LITTLE_ENDIAN);
        if (format > 0 && format != FORMAT && format != PLAIN_FORMAT && !OldBackups.isOldFormat(format))
        {
            throw new BackupDamage(file, 8, "has format " + format + ", but this release reads only up to " +
                FORMAT + ": use the release that wrote it, or a newer one.");
        }
        if (new BlockChecksum(0).compute(0, head, HEAD_CHECKSUM_OFFSET) != headChecksum(head))
        {
            throw new BackupDamage(file, 0, "the header has a checksum mismatch. " + ADVICE);
        }
        final long snapshotLength = head.getLong(48, LITTLE_ENDIAN);
        final SnapshotInfo snapshot = snapshotLength == 0 ? null : new SnapshotInfo(
            new SnapshotHead(head.getLong(72, LITTLE_ENDIAN), head.getLong(80, LITTLE_ENDIAN),
                head.getLong(88, LITTLE_ENDIAN), head.getLong(96, LITTLE_ENDIAN), head.getInt(12, LITTLE_ENDIAN)),
            snapshotLength, head.getLong(56, LITTLE_ENDIAN), head.getLong(64, LITTLE_ENDIAN));
        return new BackupHead(head.getLong(16, LITTLE_ENDIAN), head.getLong(24, LITTLE_ENDIAN),
            head.getLong(32, LITTLE_ENDIAN), head.getLong(40, LITTLE_ENDIAN), snapshot)
            .withFormat(Math.max(format, PLAIN_FORMAT));
    }

    /** The length of the skipped lines that follow a head. */
    static int skippedLength(final DirectBuffer head)
    {
        return head.getInt(SKIPPED_LENGTH_OFFSET, LITTLE_ENDIAN);
    }

    /** Reads the skipped lines from a buffer that begins with their head. */
    static SkippedLines decodeSkipped(final String file, final DirectBuffer head) throws BackupDamage
    {
        final byte[] text = new byte[skippedLength(head)];
        head.getBytes(HEAD_LENGTH, text);
        if (checksumOfText(text) != head.getInt(SKIPPED_CHECKSUM_OFFSET, LITTLE_ENDIAN))
        {
            throw new BackupDamage(file, HEAD_LENGTH, "the skipped commands have a checksum mismatch. " + ADVICE);
        }
        return SkippedLines.decode(text);
    }

    /** Is 0 for no bytes, as in a head of format 1. */
    private static int checksumOfText(final byte[] text)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(text);
        return (int)checksum.getValue();
    }

    static final String ADVICE = "Use another backup.";

    /** Writes an entry's header into a buffer, and returns its checksum. */
    static int encode(final Entry entry, final BlockChecksum checksums, final long offset, final UnsafeBuffer into)
    {
        into.putLong(0, entry.slot(), LITTLE_ENDIAN);
        into.putLong(8, entry.ballot(), LITTLE_ENDIAN);
        into.putLong(16, entry.originBallot(), LITTLE_ENDIAN);
        into.putLong(24, entry.firstSequence(), LITTLE_ENDIAN);
        into.putLong(32, entry.timeNs(), LITTLE_ENDIAN);
        into.putInt(40, entry.epoch(), LITTLE_ENDIAN);
        into.putInt(44, entry.commandCount(), LITTLE_ENDIAN);
        into.putInt(48, entry.kind(), LITTLE_ENDIAN);
        into.putInt(52, entry.checksum(), LITTLE_ENDIAN);
        into.putInt(56, entry.length(), LITTLE_ENDIAN);
        return seal(into, checksums, offset);
    }

    /** Reads an entry's header, whose checksum must have been verified. */
    static void decode(final DirectBuffer head, final Entry into)
    {
        into.slot(head.getLong(0, LITTLE_ENDIAN))
            .ballot(head.getLong(8, LITTLE_ENDIAN))
            .originBallot(head.getLong(16, LITTLE_ENDIAN))
            .firstSequence(head.getLong(24, LITTLE_ENDIAN))
            .timeNs(head.getLong(32, LITTLE_ENDIAN))
            .epoch(head.getInt(40, LITTLE_ENDIAN))
            .commandCount(head.getInt(44, LITTLE_ENDIAN))
            .kind((byte)head.getInt(48, LITTLE_ENDIAN))
            .checksum(head.getInt(52, LITTLE_ENDIAN));
    }

    static int bodyLength(final DirectBuffer entryHead)
    {
        return entryHead.getInt(56, LITTLE_ENDIAN);
    }

    static void encode(final End end, final BlockChecksum checksums, final long offset, final UnsafeBuffer into)
    {
        into.setMemory(0, END_LENGTH, (byte)0);
        into.putLong(0, END_MAGIC, LITTLE_ENDIAN);
        into.putLong(8, end.length, LITTLE_ENDIAN);
        into.putLong(16, end.entries, LITTLE_ENDIAN);
        into.putLong(24, end.nextSequence, LITTLE_ENDIAN);
        into.putLong(32, end.digest, LITTLE_ENDIAN);
        seal(into, checksums, offset);
    }

    static End decodeEnd(final DirectBuffer end)
    {
        return new End(end.getLong(8, LITTLE_ENDIAN), end.getLong(16, LITTLE_ENDIAN), end.getLong(24, LITTLE_ENDIAN),
            end.getLong(32, LITTLE_ENDIAN));
    }

    static boolean isEnd(final DirectBuffer block)
    {
        return block.getLong(0, LITTLE_ENDIAN) == END_MAGIC;
    }

    private static int seal(final UnsafeBuffer block, final BlockChecksum checksums, final long offset)
    {
        final int checksum = checksums.compute(offset, block, CHECKSUM_OFFSET);
        block.putInt(CHECKSUM_OFFSET, checksum, LITTLE_ENDIAN);
        return checksum;
    }

    /**
     * Whether an entry's header or the end block matches its checksum. The checksum also covers the block's offset and
     * the file's head, so a misplaced block does not match.
     */
    static boolean isIntact(final UnsafeBuffer block, final BlockChecksum checksums, final long offset)
    {
        return checksums.compute(offset, block, CHECKSUM_OFFSET) == checksumOf(block);
    }

    static int checksumOf(final DirectBuffer block)
    {
        return block.getInt(CHECKSUM_OFFSET, LITTLE_ENDIAN);
    }

    /** Adds a checksum to a file's digest, which covers the checksums of the head and of all entries. */
    static long addToDigest(final long digest, final int checksum)
    {
        final long mixed = (digest ^ Integer.toUnsignedLong(checksum)) * 0x9E3779B97F4A7C15L;
        return mixed ^ mixed >>> 32;
    }
}
