// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;

/** Receives the attached files of a peer's snapshot in order, and skips those that the pool already has. */
final class IncomingFiles
{
    private final FilePool pool;
    private final FileTable table;
    private final String snapshot;
    /** The length of the snapshot file, after which the attached files begin. */
    private final long base;
    private final CRC32C checksum = new CRC32C();
    private int index;
    /** Null between two files. */
    private GrowingFile file;

    IncomingFiles(final FilePool pool, final FileTable table, final String snapshot, final long base)
    {
        this.pool = pool;
        this.table = table;
        this.snapshot = snapshot;
        this.base = base;
        pool.hold(FilePool.TRANSFER, table.distinct());
        skipStored();
    }

    /** The length of the files that have to be sent. */
    long missingLength()
    {
        return PooledFile.lengthOf(table.distinct().stream().filter(each -> !pool.isStored(each)).toList());
    }

    long nextOffset()
    {
        return base + table.startOf(index) + (file == null ? 0 : file.length());
    }

    /**
     * Takes bytes from {@link #nextOffset} on, at most to the end of the current file. {@code part} is scratch space.
     *
     * @throws SnapshotDamage if they complete a damaged file. {@link #nextOffset} then returns to that file's start.
     */
    void take(final DirectBuffer buffer, final int from, final int length, final ByteBuffer part) throws IOException
    {
        final PooledFile expected = table.distinct().get(index);
        if (file == null)
        {
            final String name = SnapshotNames.RECEIVED_FILE;
            file = new GrowingFile(pool.storage, name, pool.storage.create(name), pool.isForced);
            checksum.reset();
        }

        final int count = (int)Math.min(Math.min(length, part.capacity()), expected.length() - file.length());
        buffer.getBytes(from, part.clear(), count);
        checksum.update(part.flip());
        file.write(part.flip());
        part.clear();
        if (file.length() == expected.length())
        {
            complete(expected);
        }
    }

    private void complete(final PooledFile expected) throws IOException
    {
        try
        {
            expected.check(checksum, snapshot);
            file.finish();
            pool.add(file.name, expected);
        }
        catch (final IOException failure)
        {
            throw file.abandon(failure);
        }
        finally
        {
            file = null;
        }
        index++;
        skipStored();
    }

    private void skipStored()
    {
        while (index < table.distinct().size() && pool.isStored(table.distinct().get(index)))
        {
            index++;
        }
    }

    /** Deletes an incomplete file, because only its last byte would show whether the others are intact. */
    void close()
    {
        if (file != null)
        {
            file.abandon(new IOException("the transfer was interrupted"));
        }
    }
}
