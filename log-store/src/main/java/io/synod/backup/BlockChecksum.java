// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.util.zip.CRC32C;

import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Computes the checksums of the fixed-length blocks in a backup file, such as entry headers. Each checksum also covers
 * the file header's checksum and the block's offset, so a block from another file or offset is detected. This class
 * does not allocate, because a member uses it for every entry.
 */
final class BlockChecksum
{
    private static final int PLACE_LENGTH = 12;

    private final CRC32C crc = new CRC32C();
    private final UnsafeBuffer place = new UnsafeBuffer(new byte[PLACE_LENGTH]);

    /** {@code headChecksum} is the checksum of the file header. Pass 0 to compute the header's own checksum. */
    BlockChecksum(final int headChecksum)
    {
        place.putInt(0, headChecksum, LITTLE_ENDIAN);
    }

    int compute(final long offset, final UnsafeBuffer block, final int length)
    {
        place.putLong(4, offset, LITTLE_ENDIAN);
        crc.reset();
        crc.update(place.byteArray(), 0, PLACE_LENGTH);
        crc.update(block.byteArray(), block.wrapAdjustment(), length);
        return (int)crc.getValue();
    }
}
