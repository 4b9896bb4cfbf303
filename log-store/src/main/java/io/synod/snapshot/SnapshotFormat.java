// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the parts of a snapshot file: the head (file header), the pieces (checksummed chunks of up to 64
 * KiB), and the end block (trailer). All numbers are little-endian. See {@code docs/internals/snapshots.md}.
 *
 * <pre>
 *   head | piece | piece | ... | table of sections, a piece too | end
 * </pre>
 */
final class SnapshotFormat
{
    /** The format of a snapshot with attached files. All others have format 1: the number serves as a flag. */
    static final int FORMAT = 2;
    static final int FORMAT_OFFSET = 8;
    static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    /** The length of the head. The end block has the same length. */
    static final int HEAD_LENGTH = 64;
    static final int END_LENGTH = 64;

    static final int PIECE_HEADER_LENGTH = 12;

    /** The maximum length of a piece, including its header. */
    static final int MAX_PIECE_LENGTH = 64 * 1024;
    static final int MAX_BODY_LENGTH = MAX_PIECE_LENGTH - PIECE_HEADER_LENGTH;

    /** The section number of the last piece, which contains the section table. */
    static final int TABLE_SECTION = -1;

    static final long MIN_FILE_LENGTH = HEAD_LENGTH + PIECE_HEADER_LENGTH + END_LENGTH;

    private static final int PLAIN_FORMAT = 1;
    private static final long HEAD_MAGIC = magic("SYNODSNP");
    private static final long END_MAGIC = magic("SYNODEND");
    private static final int CHECKSUM_OFFSET = 60;
    private static final int PIECE_CHECKSUM_OFFSET = 8;

    record End(long length, long pieces, long tableOffset, long digest, long writtenMs, int headChecksum,
        long filesLength)
    {
    }

    private SnapshotFormat()
    {
    }

    static ByteBuffer buffer(final int length)
    {
        return ByteBuffer.allocate(length).order(BYTE_ORDER);
    }

    private static long magic(final String eightLetters)
    {
        return buffer(8).put(eightLetters.getBytes(StandardCharsets.US_ASCII)).getLong(0);
    }

    static ByteBuffer encode(final SnapshotHead head)
    {
        return seal(buffer(HEAD_LENGTH).putLong(HEAD_MAGIC).putInt(PLAIN_FORMAT).putInt(head.epoch())
            .putLong(head.slot()).putLong(head.ballot()).putLong(head.nextSequence()).putLong(head.timeNs()));
    }

    static ByteBuffer encode(final End end)
    {
        return seal(buffer(END_LENGTH).putLong(END_MAGIC).putLong(end.length).putLong(end.pieces)
            .putLong(end.tableOffset).putLong(end.digest).putLong(end.writtenMs).putLong(end.filesLength)
            .putInt(56, end.headChecksum));
    }

    private static ByteBuffer seal(final ByteBuffer block)
    {
        return block.putInt(CHECKSUM_OFFSET, checksum(block)).clear();
    }

    private static int checksum(final ByteBuffer block)
    {
        final CRC32C crc = new CRC32C();
        crc.update(block.slice(0, CHECKSUM_OFFSET));
        return (int)crc.getValue();
    }

    /** Returns a head's stored checksum. It is an input to each piece's checksum, which ties pieces to their file. */
    static int headChecksum(final ByteBuffer head)
    {
        return head.getInt(CHECKSUM_OFFSET);
    }

    /**
     * Whether a head has the format for attached files. The writer learns of them after it has written the head, and
     * then changes only the format number. So the head's checksum is that of format 1, and the end block, which must
     * agree, protects the number.
     */
    static boolean hasFiles(final ByteBuffer head)
    {
        return head.getInt(FORMAT_OFFSET) == FORMAT;
    }

    static SnapshotHead decodeHead(final String file, final ByteBuffer head) throws SnapshotDamage
    {
        if (head.getLong(0) != HEAD_MAGIC)
        {
            throw new SnapshotDamage(file, 0, "is not a snapshot: it was overwritten or replaced. Delete it if you " +
                "do not need it.");
        }
        final int format = head.getInt(8);
        if (format > FORMAT)
        {
            throw new SnapshotDamage(file, 8, "has format " + format + ", but this release reads only up to " + FORMAT +
                ": it was written by a newer release. Use that release.");
        }
        final ByteBuffer sealed = buffer(HEAD_LENGTH).put(head.slice(0, HEAD_LENGTH))
            .putInt(FORMAT_OFFSET, hasFiles(head) ? PLAIN_FORMAT : format);
        if (checksum(sealed) != headChecksum(head))
        {
            throw new SnapshotDamage(file, 0, "the header has a checksum mismatch. " + ADVICE);
        }
        return new SnapshotHead(
            head.getLong(16), head.getLong(24), head.getLong(32), head.getLong(40), head.getInt(12));
    }

    static End decodeEnd(
        final String file, final long fileLength, final int headChecksum, final boolean hasFiles, final ByteBuffer end)
        throws SnapshotDamage
    {
        final End decoded = new End(end.getLong(8), end.getLong(16), end.getLong(24), end.getLong(32), end.getLong(40),
            end.getInt(56), end.getLong(48));
        final long offset = fileLength - END_LENGTH;
        if (end.getLong(0) != END_MAGIC || checksum(end) != end.getInt(CHECKSUM_OFFSET))
        {
            throw new SnapshotDamage(file, offset, "the trailer is missing or damaged: the file may be truncated. " +
                ADVICE);
        }
        final long tableLength = offset - decoded.tableOffset;
        if (decoded.length != fileLength || decoded.headChecksum != headChecksum || decoded.tableOffset < HEAD_LENGTH ||
            tableLength < PIECE_HEADER_LENGTH || tableLength > MAX_PIECE_LENGTH ||
            hasFiles != (decoded.filesLength > 0) || decoded.filesLength < 0 || fileLength + decoded.filesLength < 0)
        {
            throw new SnapshotDamage(file, offset, "the trailer belongs to another file, of " +
                decoded.length + " bytes, and this one has " + fileLength + ". " + ADVICE);
        }
        return decoded;
    }

    static final String ADVICE = "Use an older snapshot, or a peer's snapshot.";

    /** Writes the header of a piece whose body is already in the buffer, and returns the piece's checksum. */
    static int sealPiece(
        final ByteBuffer piece, final int headChecksum, final long offset, final int section, final int bodyLength)
    {
        piece.putInt(0, bodyLength).putInt(4, section);
        final int checksum = pieceChecksum(piece, headChecksum, offset, bodyLength);
        piece.putInt(PIECE_CHECKSUM_OFFSET, checksum);
        return checksum;
    }

    static boolean isIntact(final ByteBuffer piece, final int headChecksum, final long offset)
    {
        return pieceChecksum(piece, headChecksum, offset, bodyLength(piece)) == checksumOf(piece);
    }

    private static int pieceChecksum(
        final ByteBuffer piece, final int headChecksum, final long offset, final int bodyLength)
    {
        final CRC32C crc = new CRC32C();
        crc.update(buffer(12).putInt(headChecksum).putLong(offset).flip());
        crc.update(piece.slice(0, PIECE_CHECKSUM_OFFSET));
        crc.update(piece.slice(PIECE_HEADER_LENGTH, bodyLength));
        return (int)crc.getValue();
    }

    static int bodyLength(final ByteBuffer piece)
    {
        return piece.getInt(0);
    }

    static int section(final ByteBuffer piece)
    {
        return piece.getInt(4);
    }

    static int checksumOf(final ByteBuffer piece)
    {
        return piece.getInt(PIECE_CHECKSUM_OFFSET);
    }

    /** Adds a checksum to a file's digest, which covers the checksums of the head and of all pieces. */
    static long addToDigest(final long digest, final int checksum)
    {
        final long mixed = (digest ^ Integer.toUnsignedLong(checksum)) * 0x9E3779B97F4A7C15L;
        return mixed ^ mixed >>> 32;
    }
}
