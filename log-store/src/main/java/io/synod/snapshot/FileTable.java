// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The files that are attached to a snapshot, in the order of their numbers. For transfers and backups, the contents of
 * the distinct files continue the snapshot file's bytes, in the same order.
 */
final class FileTable
{
    /** The section that stores the table. */
    static final int SECTION = Integer.MAX_VALUE;
    static final int MAX_FILES = 1 << 18;
    static final int ENTRY_LENGTH = 28;
    static final FileTable EMPTY = new FileTable(List.of());

    /** A limit of 16 TiB for each file keeps the sum of all lengths from overflowing. */
    private static final long MAX_FILE_LENGTH = 1L << 44;

    private final List<PooledFile> numbered;
    private final List<PooledFile> distinct;
    private final long[] starts;

    FileTable(final List<PooledFile> numbered)
    {
        this.numbered = numbered;
        distinct = numbered.stream().distinct().toList();
        starts = new long[distinct.size() + 1];
        for (int i = 0; i < distinct.size(); i++)
        {
            starts[i + 1] = starts[i] + distinct.get(i).length();
        }
    }

    /** Returns null if the bytes are malformed, or the files do not have the expected length together. */
    static FileTable decode(final byte[] bytes, final long expectedLength)
    {
        if (bytes.length % ENTRY_LENGTH != 0 || bytes.length > MAX_FILES * ENTRY_LENGTH)
        {
            return null;
        }

        final ByteBuffer in = ByteBuffer.wrap(bytes).order(SnapshotFormat.BYTE_ORDER);
        final List<PooledFile> files = new ArrayList<>();
        while (in.hasRemaining())
        {
            final PooledFile file = new PooledFile(in.getLong(), in.getLong(), in.getLong(), in.getInt());
            if (file.length() < 1 || file.length() > MAX_FILE_LENGTH)
            {
                return null;
            }
            files.add(file);
        }
        final FileTable table = new FileTable(files);

        return table.length() == expectedLength ? table : null;
    }

    byte[] encode()
    {
        final byte[] bytes = new byte[numbered.size() * ENTRY_LENGTH];
        final ByteBuffer out = ByteBuffer.wrap(bytes).order(SnapshotFormat.BYTE_ORDER);
        numbered.forEach(file ->
            out.putLong(file.high()).putLong(file.low()).putLong(file.length()).putInt(file.checksum()));

        return bytes;
    }

    List<PooledFile> numbered()
    {
        return numbered;
    }

    List<PooledFile> distinct()
    {
        return distinct;
    }

    /** The length of all distinct files together. */
    long length()
    {
        return starts[distinct.size()];
    }

    /** The length of the distinct files before the one with this index. */
    long startOf(final int index)
    {
        return starts[index];
    }

    /** The index of the distinct file that contains a byte. The offset counts from the start of the first file. */
    int indexAt(final long offset)
    {
        final int found = Arrays.binarySearch(starts, offset);

        return found >= 0 ? found : -found - 2;
    }
}
