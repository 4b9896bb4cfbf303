// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Computes the CRC32C (Castagnoli) of an entry's value: all fields that stay the same when a later leader proposes the
 * entry again. The leader that creates the value computes the checksum, which is verified after each read from disk or
 * from a message.
 *
 * <pre>
 *    0               8               16              24              32      36      40      44
 *   +---------------+---------------+---------------+---------------+-------+-------+-------+- - - - -
 *   | slot          | originBallot  | firstSequence | timeNs        | epoch | count | kind  | body ...
 *   +---------------+---------------+---------------+---------------+-------+-------+-------+- - - - -
 * </pre>
 * All fields are little-endian. Not thread-safe.
 */
@Internal
public final class EntryChecksum
{
    private static final int HEADER_LENGTH = 44;

    /** Bodies up to this length are copied into the header's buffer, because one CRC call is faster than two. */
    private static final int SMALL_LENGTH = 1024;

    private final BufferCrc crc = new BufferCrc();
    private final byte[] bytes = new byte[HEADER_LENGTH + SMALL_LENGTH];
    private final UnsafeBuffer header = new UnsafeBuffer(bytes);

    /** Computes the checksum of an entry. Its {@code checksum} field is not read. */
    public int compute(final Entry entry)
    {
        header.putLong(0, entry.slot(), LITTLE_ENDIAN);
        header.putLong(8, entry.originBallot(), LITTLE_ENDIAN);
        header.putLong(16, entry.firstSequence(), LITTLE_ENDIAN);
        header.putLong(24, entry.timeNs(), LITTLE_ENDIAN);
        header.putInt(32, entry.epoch(), LITTLE_ENDIAN);
        header.putInt(36, entry.commandCount(), LITTLE_ENDIAN);
        header.putInt(40, entry.kind(), LITTLE_ENDIAN);
        crc.reset();
        if (entry.length() <= SMALL_LENGTH)
        {
            entry.buffer().getBytes(entry.offset(), bytes, HEADER_LENGTH, entry.length());
            crc.update(header, 0, HEADER_LENGTH + entry.length());
        }
        else
        {
            crc.update(header, 0, HEADER_LENGTH).update(entry.buffer(), entry.offset(), entry.length());
        }
        return crc.value();
    }

    public boolean matches(final Entry entry)
    {
        return compute(entry) == entry.checksum();
    }
}
