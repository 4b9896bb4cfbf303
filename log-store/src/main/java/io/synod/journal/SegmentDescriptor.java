// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a segment's header, and the name of its file. All numbers are little-endian.
 *
 * <pre>
 *    0               8       12      16              24              32              40    44
 *   +---------------+-------+-------+---------------+---------------+---------------+-----+- - - - -+
 *   | "SYNODSEG"    | format| length| basePosition  | incarnation high, low         | crc | zeros   | records from 64
 *   +---------------+-------+-------+---------------+---------------+---------------+-----+- - - - -+
 * </pre>
 * {@code crc} is the CRC32C of the bytes before it. The header is written before the file gets its final name, and at
 * {@link Durability#FLUSHED} it is also synced by then.
 */
final class SegmentDescriptor
{
    /** The format of a segment that has its full length from the beginning. */
    static final int FORMAT_VERSION = 1;

    /** The format of a {@link GrowingSegment}, and the newest that this release can read. */
    static final int GROWING_FORMAT = 2;

    /** The length of the header, which is also the offset of the first record. */
    static final int HEADER_LENGTH = 64;

    /** The temporary name of a segment that is being prepared. */
    static final String NEW_NAME = "next.tmp";

    private static final String SUFFIX = ".segment";
    private static final long MAGIC = SmallFile.magic("SYNODSEG");
    private static final int BASE_POSITION_OFFSET = 16;
    private static final int INCARNATION_OFFSET = 24;
    private static final int CHECKSUM_OFFSET = 40;
    private static final int HEX_DIGITS = 16;

    private SegmentDescriptor()
    {
    }

    static String nameOf(final long basePosition)
    {
        return String.format("%0" + HEX_DIGITS + "x", basePosition) + SUFFIX;
    }

    static boolean isName(final String name)
    {
        return name.length() == HEX_DIGITS + SUFFIX.length() && name.endsWith(SUFFIX) &&
            name.substring(0, HEX_DIGITS).chars().allMatch(c -> Character.digit(c, 16) >= 0 && c <= 'f') &&
            name.charAt(0) <= '7';
    }

    static long basePositionOf(final String name)
    {
        return Long.parseLong(name.substring(0, HEX_DIGITS), 16);
    }

    static UnsafeBuffer header(
        final int format, final long basePosition, final int length, final Incarnation incarnation)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[HEADER_LENGTH]);
        SmallFile.putHead(buffer, MAGIC, format);
        buffer.putInt(12, length, LITTLE_ENDIAN);
        buffer.putLong(BASE_POSITION_OFFSET, basePosition, LITTLE_ENDIAN);
        buffer.putLong(INCARNATION_OFFSET, incarnation.high(), LITTLE_ENDIAN);
        buffer.putLong(INCARNATION_OFFSET + 8, incarnation.low(), LITTLE_ENDIAN);
        SmallFile.putChecksum(buffer, CHECKSUM_OFFSET);
        return buffer;
    }

    /** Syncs the header and length of {@link #NEW_NAME}. Startup rejects a named segment without them as damaged. */
    static void forceNewHeader(final Storage storage)
    {
        try (Storage.MappedFile file = storage.open(NEW_NAME))
        {
            file.force(0, HEADER_LENGTH);
        }
    }

    /** Throws if a file's length or header does not fit its name and journal. Only a growing segment may be short. */
    static void check(
        final String name,
        final UnsafeBuffer buffer,
        final int length,
        final boolean mayBeShort,
        final Incarnation incarnation)
    {
        SmallFile.refuseNewer(name, buffer, 0, MAGIC, GROWING_FORMAT);
        if (buffer.capacity() != length && !(mayBeShort && isGrowing(buffer, length)))
        {
            throw new StorageFault(name, "is " + buffer.capacity() + " bytes long instead of " + length +
                ": it is truncated, or is not a segment of this journal. Restore the complete file, or replace the " +
                "member.").asDamage();
        }
        SmallFile.check(name, buffer, MAGIC, GROWING_FORMAT, CHECKSUM_OFFSET);
        final Incarnation found = incarnationOf(buffer);
        final long basePosition = buffer.getLong(BASE_POSITION_OFFSET, LITTLE_ENDIAN);
        if (!found.equals(incarnation) || basePosition != basePositionOf(name))
        {
            throw new StorageFault(name, "is the segment at position " + basePosition + " of incarnation " + found +
                ", not of this directory's " + incarnation + ": a file was put in the wrong place.").asDamage();
        }
    }

    /**
     * Returns whether a file's header has the given incarnation and base position, and declares a segment length of at
     * least {@code end}.
     */
    static boolean matches(
        final UnsafeBuffer file, final long incarnationDigest, final long basePosition, final int end)
    {
        return file.capacity() >= HEADER_LENGTH && incarnationOf(file).digest() == incarnationDigest &&
            file.getLong(BASE_POSITION_OFFSET, LITTLE_ENDIAN) == basePosition && end <= file.getInt(12, LITTLE_ENDIAN);
    }

    private static Incarnation incarnationOf(final UnsafeBuffer file)
    {
        return new Incarnation(
            file.getLong(INCARNATION_OFFSET, LITTLE_ENDIAN), file.getLong(INCARNATION_OFFSET + 8, LITTLE_ENDIAN));
    }

    private static boolean isGrowing(final UnsafeBuffer file, final int length)
    {
        return file.capacity() < length && file.capacity() % RecordDescriptor.ALIGNMENT == 0 && beganShort(file);
    }

    /** Whether a file was created as a {@link GrowingSegment}, whatever its length is now. */
    static boolean beganShort(final UnsafeBuffer file)
    {
        return file.capacity() >= HEADER_LENGTH && SmallFile.formatVersion(file) >= GROWING_FORMAT;
    }
}
