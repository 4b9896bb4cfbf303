// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/** Reads the attached files of one snapshot for its {@link SnapshotReader}, and holds them until it is closed. */
final class StoredFiles
{
    private final SnapshotStore store;
    private final FilePool pool;
    private final FileTable table;
    private final String snapshot;
    private final CRC32C checksum = new CRC32C();
    private final Set<PooledFile> verified = new HashSet<>();
    /** The file that was read last, and its open handle; both null if there is none. */
    private PooledFile current;
    private SnapshotFile handle;
    /** How many bytes of the current file {@link #checksum} covers. */
    private long checkedLength;

    StoredFiles(final SnapshotStore store, final FilePool pool, final FileTable table, final String snapshot)
    {
        this.store = store;
        this.pool = pool;
        this.table = table;
        this.snapshot = snapshot;
        pool.hold(this, table.distinct());
    }

    FileTable table()
    {
        return table;
    }

    /**
     * Reads from an offset that counts from the start of the first file, and returns the number of bytes. A read ends
     * with its file, so a receiver that skips files finds a piece that starts with the next one it needs.
     */
    int read(final long offset, final ByteBuffer into) throws IOException
    {
        final int index = table.indexAt(offset);

        return read(table.distinct().get(index), offset - table.startOf(index), into);
    }

    /** Verifies the file when its last byte is read, provided that all the others have been read before. */
    private int read(final PooledFile file, final long offset, final ByteBuffer into) throws IOException
    {
        final int count = (int)Math.min(into.limit(), file.length() - offset);
        open(file);
        try
        {
            handle.read(offset, into.limit(count));
        }
        catch (final ClosedChannelException interrupted)
        {
            throw interrupted;
        }
        catch (final IOException failure)
        {
            throw damage(file, "cannot be read: " + failure, failure);
        }
        if (into.hasRemaining())
        {
            throw damage(file, "is truncated", null);
        }

        if (offset <= checkedLength && offset + count > checkedLength)
        {
            checksum.update(into.position((int)(checkedLength - offset)));
            checkedLength = offset + count;
        }
        if (checkedLength == file.length() && (int)checksum.getValue() != file.checksum())
        {
            throw damage(file, "has a checksum mismatch", null);
        }

        return count;
    }

    /** Only a missing file or a wrong length is damage. Other failures, such as too many open files, may pass. */
    private void open(final PooledFile file) throws IOException
    {
        if (file.equals(current))
        {
            return;
        }
        closeHandle();
        try
        {
            handle = pool.storage.open(file.name());
        }
        catch (final NoSuchFileException missing)
        {
            throw damage(file, "is missing", missing);
        }
        final long length = handle.length();
        if (length != file.length())
        {
            throw damage(file, "has " + length + " bytes instead of " + file.length(), null);
        }
        current = file;
        checksum.reset();
        checkedLength = 0;
    }

    private SnapshotDamage damage(final PooledFile file, final String found, final IOException cause)
    {
        closeHandle();
        store.onDamage(file, found, cause);

        return file.damageOf(snapshot, found, cause);
    }

    /** Verifies all files but those given. It continues after damage, so that one transfer replaces every bad file. */
    void verifyExcept(final Set<PooledFile> skipped) throws IOException
    {
        final byte[] chunk = new byte[table.length() == 0 ? 0 : FilePool.CHUNK_LENGTH];
        SnapshotDamage first = null;
        for (final PooledFile file : table.distinct())
        {
            try
            {
                if (!skipped.contains(file))
                {
                    copy(file, chunk, OutputStream.nullOutputStream(), () -> {});
                }
            }
            catch (final SnapshotDamage damage)
            {
                first = first == null ? damage : first;
            }
        }
        if (first != null)
        {
            throw first;
        }
    }

    private void copy(final PooledFile file, final byte[] chunk, final OutputStream out, final Runnable onProgress)
        throws IOException
    {
        closeHandle();
        long offset = 0;
        while (offset < file.length())
        {
            final int count = read(file, offset, ByteBuffer.wrap(chunk));
            out.write(chunk, 0, count);
            offset += count;
            onProgress.run();
        }
        verified.add(file);
    }

    /** Creates a file with verified contents: a hard link if that is allowed and possible, and otherwise a copy. */
    void extract(final int number, final Path target, final boolean mayLink, final Runnable onProgress)
        throws IOException
    {
        if (number < 0 || number >= table.numbered().size())
        {
            throw new IOException("snapshot " + snapshot + " has no attached file with the number " + number);
        }

        final PooledFile file = table.numbered().get(number);
        if (!mayLink || !verified.contains(file) || !pool.storage.linkTo(file.name(), target))
        {
            try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW))
            {
                copy(file, new byte[FilePool.CHUNK_LENGTH], out, onProgress);
            }
        }
        final BasicFileAttributes attributes = Files.readAttributes(target, BasicFileAttributes.class);
        pool.remember(target, attributes, FilePool.createdAt(target, attributes), file);
        onProgress.run();
    }

    private void closeHandle()
    {
        if (handle != null)
        {
            FileEnds.close(handle);
        }
        handle = null;
        current = null;
    }

    void close()
    {
        closeHandle();
        pool.release(this);
    }
}
