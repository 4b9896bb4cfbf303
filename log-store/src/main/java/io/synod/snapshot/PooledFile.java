// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

import io.synod.journal.ScanInput;

/**
 * Identifies an attached file by its contents.
 *
 * @param high     the first 8 bytes of the contents' SHA-256.
 * @param low      the next 8 bytes.
 * @param checksum the contents' CRC32C, which is much faster to verify.
 */
record PooledFile(long high, long low, long length, int checksum)
{
    private static final Pattern NAME = Pattern.compile(
        "([0-9a-f]{16})([0-9a-f]{16})-([1-9a-f][0-9a-f]{0,14})-([0-9a-f]{8})\\.file");

    /** Returns null if this is not the name of a pooled file. */
    static PooledFile parse(final String name)
    {
        final Matcher parts = NAME.matcher(name);

        return !parts.matches() ? null : new PooledFile(
            Long.parseUnsignedLong(parts.group(1), 16), Long.parseUnsignedLong(parts.group(2), 16),
            Long.parseLong(parts.group(3), 16), Integer.parseUnsignedInt(parts.group(4), 16));
    }

    static long lengthOf(final Collection<PooledFile> files)
    {
        return files.stream().mapToLong(PooledFile::length).sum();
    }

    String name()
    {
        return String.format("%016x%016x-%x-%08x.file", high, low, length, checksum);
    }

    /** Reads this file from an input that has opened it. Returns what is wrong with it, or null if it is intact. */
    String scan(final ScanInput input)
    {
        final CRC32C contents = new CRC32C();
        final byte[] chunk = new byte[SnapshotFormat.MAX_PIECE_LENGTH];
        try
        {
            for (long offset = 0; offset < length; offset += chunk.length)
            {
                final int count = (int)Math.min(chunk.length, length - offset);
                input.read(offset, count).getBytes(0, chunk, 0, count);
                contents.update(chunk, 0, count);
            }
        }
        catch (final IOException failure)
        {
            return "cannot be read: " + failure;
        }

        return (int)contents.getValue() == checksum ? null : "has a checksum mismatch";
    }

    /** Describes what is wrong with this file as damage of a snapshot. The cause may be null. */
    SnapshotDamage damageOf(final String snapshot, final String found, final Throwable cause)
    {
        return new SnapshotDamage(
            snapshot, 0, "its file " + name() + " " + found + ". " + SnapshotFormat.ADVICE, cause);
    }

    /** Throws unless {@code contents} has this file's checksum. {@code snapshot} names the snapshot in the message. */
    void check(final CRC32C contents, final String snapshot) throws SnapshotDamage
    {
        if ((int)contents.getValue() != checksum)
        {
            throw damageOf(snapshot, "has a checksum mismatch", null);
        }
    }
}
