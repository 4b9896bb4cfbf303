// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.charset.StandardCharsets;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.BufferCrc;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Helpers for the format that segment headers share with the journal's small files, such as {@code identity} and {@code
 * mark}: eight magic letters, a format version, and a trailing checksum.
 */
final class SmallFile
{
    private static final int MAX_HEADER_LENGTH = 64;
    private static final int FORMAT_OFFSET = 8;

    private SmallFile()
    {
    }

    static long magic(final String eightLetters)
    {
        return new UnsafeBuffer(eightLetters.getBytes(StandardCharsets.US_ASCII)).getLong(0, LITTLE_ENDIAN);
    }

    static void putHead(final UnsafeBuffer buffer, final long magic, final int formatVersion)
    {
        buffer.putLong(0, magic, LITTLE_ENDIAN);
        buffer.putInt(FORMAT_OFFSET, formatVersion, LITTLE_ENDIAN);
    }

    static int formatVersion(final DirectBuffer buffer)
    {
        return buffer.getInt(FORMAT_OFFSET, LITTLE_ENDIAN);
    }

    static void putChecksum(final UnsafeBuffer buffer, final int checksumOffset)
    {
        buffer.putInt(checksumOffset, checksum(buffer, 0, checksumOffset), LITTLE_ENDIAN);
    }

    static int checksum(final DirectBuffer buffer, final int offset, final int length)
    {
        return new BufferCrc().update(buffer, offset, length).value();
    }

    /** Creates or replaces a file atomically. A crash leaves either the old or the new file, complete. */
    static void write(final Storage storage, final String newName, final String name, final UnsafeBuffer content)
    {
        final Storage.NewFile file = storage.create(newName, content.capacity(), content.capacity());
        try
        {
            requireSpace(storage, name, file.fill(content.capacity()));
            file.write(0, content);
            file.finish();
        }
        finally
        {
            CloseHelper.quietClose(file::abandon);
        }
        requireSpace(storage, name, storage.rename(newName, name));
        storage.forceDirectory();
    }

    static void requireSpace(final Storage storage, final String name, final boolean hasRoom)
    {
        if (!hasRoom)
        {
            throw new StorageFault(name, "there is not enough disk space for it (" + storage.refusal() +
                "): free some space and restart.");
        }
    }

    static void check(
        final String name,
        final DirectBuffer buffer,
        final long magic,
        final int newestFormat,
        final int checksumOffset)
    {
        if (buffer.getLong(0, LITTLE_ENDIAN) != magic)
        {
            throw new StorageFault(
                name, "is not a journal file: it was overwritten or replaced.").asDamage();
        }
        refuseNewer(name, buffer, 0, magic, newestFormat);
        if (!isIntact(buffer, magic, checksumOffset))
        {
            throw new StorageFault(name, "is damaged: checksum mismatch. Replace the member.").asDamage();
        }
    }

    static void checkLength(
        final String name, final DirectBuffer buffer, final long magic, final int newestFormat, final int length)
    {
        refuseNewer(name, buffer, 0, magic, newestFormat);
        if (buffer.capacity() != length)
        {
            throw new StorageFault(name, "is " + buffer.capacity() + " bytes long instead of " + length +
                ": it is truncated. Replace the member.").asDamage();
        }
    }

    static void refuseNewer(
        final String name, final DirectBuffer buffer, final int offset, final long magic, final int newestFormat)
    {
        if (buffer.capacity() < offset + FORMAT_OFFSET + Integer.BYTES)
        {
            return;
        }
        final int format = buffer.getInt(offset + FORMAT_OFFSET, LITTLE_ENDIAN);
        if (buffer.getLong(offset, LITTLE_ENDIAN) == magic && format > newestFormat &&
            !hasDamagedFormat(buffer, offset, newestFormat))
        {
            throw new StorageFault(name, "has format version " + format + ", but this release reads only up to " +
                newestFormat + ": it was written by a newer release. Use that release.");
        }
    }

    /** Whether a header matches its checksum with a known format, so that only the number of its format has changed. */
    private static boolean hasDamagedFormat(final DirectBuffer buffer, final int offset, final int newestFormat)
    {
        final UnsafeBuffer header = new UnsafeBuffer(new byte[Math.min(MAX_HEADER_LENGTH, buffer.capacity() - offset)]);
        header.putBytes(0, buffer, offset, header.capacity());
        for (int format = 1; format <= newestFormat; format++)
        {
            header.putInt(FORMAT_OFFSET, format, LITTLE_ENDIAN);
            // The checksum follows the last field, wherever that is in this file and format.
            for (int at = FORMAT_OFFSET + Integer.BYTES; at + Integer.BYTES <= header.capacity(); at += Integer.BYTES)
            {
                if (checksum(header, 0, at) == header.getInt(at, LITTLE_ENDIAN))
                {
                    return true;
                }
            }
        }
        return false;
    }

    static boolean isIntact(final DirectBuffer buffer, final long magic, final int checksumOffset)
    {
        return buffer.getLong(0, LITTLE_ENDIAN) == magic &&
            checksum(buffer, 0, checksumOffset) == buffer.getInt(checksumOffset, LITTLE_ENDIAN);
    }
}
