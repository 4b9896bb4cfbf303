// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.util.zip.CRC32C;

import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Computes the checksums of one backup's blocks. Each also covers the head's checksum and the block's offset, which
 * detects a block from another file or place. It does not allocate, because a member runs it for every entry.
 */
final class BlockChecksum
{
    private static final int PLACE_LENGTH = 12;

    private final CRC32C crc = new CRC32C();
    private final UnsafeBuffer place = new UnsafeBuffer(new byte[PLACE_LENGTH]);

    /** {@code headChecksum} is the checksum of the file's head, or 0 when computing that checksum itself. */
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
