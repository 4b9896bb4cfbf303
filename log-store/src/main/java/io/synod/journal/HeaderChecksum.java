// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.synod.journal.RecordDescriptor.HEADER_CHECKSUM_OFFSET;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Computes the CRC32C of a record header. The checksum also covers the directory's {@link Incarnation}, so a record
 * from another directory does not match. Not thread-safe.
 */
final class HeaderChecksum
{
    private static final int DIGEST_LENGTH = 8;

    private final CRC32C crc = new CRC32C();
    private final byte[] bytes = new byte[DIGEST_LENGTH + RecordDescriptor.HEADER_LENGTH];

    HeaderChecksum(final Incarnation incarnation)
    {
        new UnsafeBuffer(bytes).putLong(0, incarnation.digest(), LITTLE_ENDIAN);
    }

    /** Computes the checksum of a header, excluding the checksum field itself. */
    int compute(final DirectBuffer buffer, final int offset)
    {
        buffer.getBytes(offset, bytes, DIGEST_LENGTH, HEADER_CHECKSUM_OFFSET);
        crc.reset();
        crc.update(bytes, 0, DIGEST_LENGTH + HEADER_CHECKSUM_OFFSET);
        return (int)crc.getValue();
    }

    boolean matches(final DirectBuffer buffer, final int offset)
    {
        return compute(buffer, offset) == buffer.getInt(offset + HEADER_CHECKSUM_OFFSET, LITTLE_ENDIAN);
    }
}
