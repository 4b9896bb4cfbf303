// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import static io.synod.snapshot.SnapshotFormat.END_LENGTH;
import static io.synod.snapshot.SnapshotFormat.HEAD_LENGTH;
import static io.synod.snapshot.SnapshotFormat.PIECE_HEADER_LENGTH;

/** Repairs the checksums of a snapshot file that a test has changed, so that the change reaches the parser. */
public final class SnapshotSeal
{
    private static final int BLOCK_CHECKSUM = 60;

    private SnapshotSeal()
    {
    }

    /** Repairs a file in place, as far as the lengths of its pieces allow, and returns its digest. */
    public static long seal(final ByteBuffer bytes)
    {
        final ByteBuffer file = bytes.order(SnapshotFormat.BYTE_ORDER);
        if (file.capacity() < HEAD_LENGTH)
        {
            return 0;
        }
        final int headChecksum = sealBlock(file, 0);
        long digest = SnapshotFormat.addToDigest(0, headChecksum);
        final int end = file.capacity() - END_LENGTH;
        int at = HEAD_LENGTH;
        while (at + PIECE_HEADER_LENGTH <= end && file.getInt(at) >= 0 &&
            file.getInt(at) <= end - at - PIECE_HEADER_LENGTH)
        {
            final ByteBuffer piece = file.slice(at, end - at).order(SnapshotFormat.BYTE_ORDER);
            digest = SnapshotFormat.addToDigest(
                digest, SnapshotFormat.sealPiece(piece, headChecksum, at, piece.getInt(4), piece.getInt(0)));
            at += PIECE_HEADER_LENGTH + piece.getInt(0);
        }
        if (end >= HEAD_LENGTH)
        {
            sealBlock(file.putLong(end + 32, digest).putInt(end + 56, headChecksum), end);
        }
        return digest;
    }

    private static int sealBlock(final ByteBuffer file, final int at)
    {
        final CRC32C crc = new CRC32C();
        crc.update(file.slice(at, BLOCK_CHECKSUM));
        file.putInt(at + BLOCK_CHECKSUM, (int)crc.getValue());
        return (int)crc.getValue();
    }
}
