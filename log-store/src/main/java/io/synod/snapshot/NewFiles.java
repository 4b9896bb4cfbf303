// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;
import io.synod.support.MessageDigests;

/**
 * Adds the files of a snapshot that is being written to the pool. {@link #attach} only links a file under a temporary
 * name, because the state machine may be blocked meanwhile. {@link #finish} then reads and syncs the new files.
 */
final class NewFiles
{
    /**
     * A file that has a temporary name.
     *
     * @param expected what the file contained at an earlier snapshot or restore; null if it is new.
     */
    private record Staged(
        int number, Path source, BasicFileAttributes attributes, FileTime created, PooledFile expected)
    {
        String name()
        {
            return SnapshotNames.attached(number);
        }
    }

    private final SnapshotStore store;
    private final FilePool pool;
    private final SnapshotStorage storage;
    /** Has null for each staged file, until {@link #finish} has read it. */
    private final List<PooledFile> files = new ArrayList<>();
    private final List<Staged> staged = new ArrayList<>();
    private ByteBuffer chunk;

    NewFiles(final SnapshotStore store, final FilePool pool)
    {
        this.store = store;
        this.pool = pool;
        storage = pool.storage;
    }

    boolean isEmpty()
    {
        return files.isEmpty();
    }

    int attach(final Path source, final long bytesPerSecond, final Runnable onProgress) throws IOException
    {
        final BasicFileAttributes attributes = Files.readAttributes(source, BasicFileAttributes.class);
        if (attributes.size() == 0 || files.size() == FileTable.MAX_FILES)
        {
            throw new IOException(source + " cannot be attached: a snapshot has at most " + FileTable.MAX_FILES +
                " files, and none of them is empty");
        }

        final int number = files.size();
        store.onFileAttached();
        final FileTime created = FilePool.createdAt(source, attributes);
        final PooledFile known = knownContents(source, attributes, created);
        if (known != null && isUnchanged(source, attributes) && pool.isStored(known))
        {
            files.add(known);
        }
        else
        {
            final Staged file = new Staged(number, source, attributes, created, known);
            files.add(null);
            staged.add(file);
            if (!pool.isSyncable(attributes) || !storage.linkFrom(source, file.name()))
            {
                copy(file, bytesPerSecond, onProgress);
            }
        }
        onProgress.run();

        return number;
    }

    /** Returns what a file must contain, or null if it is new. Without a link to it, an inode may have been reused. */
    private PooledFile knownContents(final Path source, final BasicFileAttributes attributes, final FileTime created)
    {
        final FilePool.Source known = pool.recall(attributes);
        final boolean isSameFile = known != null &&
            (known.isLike(source, attributes) && known.created().equals(created) ||
            storage.isLink(known.contents().name(), source));
        if (!isSameFile)
        {
            return null;
        }
        pool.holdAlso(this, known.contents());

        return known.contents();
    }

    private boolean isUnchanged(final Path source, final BasicFileAttributes attributes)
    {
        final FilePool.Source known = pool.recall(attributes);

        return known != null && known.isLike(source, attributes);
    }

    private void copy(final Staged file, final long bytesPerSecond, final Runnable onProgress) throws IOException
    {
        final GrowingFile copy = new GrowingFile(storage, file.name(), storage.create(file.name()), pool.isForced);
        copy.limitRate(bytesPerSecond);
        try (FileChannel in = FileChannel.open(file.source))
        {
            while (in.read(chunk()) >= 0)
            {
                copy.write(chunk.flip());
                onProgress.run();
            }
            copy.finish();
        }
        finally
        {
            copy.close();
        }
    }

    /** Creates a hard link to an attached file, or else a copy. Only before {@link #finish}. */
    void extract(final int number, final Path target, final Runnable onProgress) throws IOException
    {
        final String name = files.get(number) == null ? SnapshotNames.attached(number) : files.get(number).name();
        if (storage.linkTo(name, target))
        {
            return;
        }
        try (SnapshotFile in = storage.open(name);
            OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW))
        {
            for (long offset = 0; offset < in.length(); offset += FilePool.CHUNK_LENGTH)
            {
                in.read(offset, chunk());
                out.write(chunk.array(), 0, chunk.position());
                onProgress.run();
            }
        }
    }

    /** Moves the new files into the pool. Their names are not durable yet. */
    FileTable finish() throws IOException
    {
        for (final Staged file : staged)
        {
            final PooledFile contents = read(file);
            if (file.expected != null && !file.expected.equals(contents))
            {
                // Storing the file under a new checksum would hide the damage.
                store.onDamage(file.expected, "has changed", null);
                throw new IOException(file.source + " has changed since an earlier snapshot. Either the state " +
                    "machine has modified it, which it must not, or the disk has damaged it. In that case, restart " +
                    "the member, which then fetches a peer's snapshot");
            }
            force(file);
            pool.holdAlso(this, contents);
            pool.add(file.name(), contents);
            pool.remember(file.source, file.attributes, file.created, contents);
            files.set(file.number, contents);
        }
        staged.clear();

        return files.isEmpty() ? FileTable.EMPTY : new FileTable(files);
    }

    private PooledFile read(final Staged file) throws IOException
    {
        final MessageDigest hash = MessageDigests.sha256();
        final CRC32C checksum = new CRC32C();
        final long length = file.attributes.size();
        try (SnapshotFile in = storage.open(file.name()))
        {
            if (in.length() != length)
            {
                throw new IOException(file.source + " has changed while the snapshot was written: the state machine " +
                    "must not modify the files of a snapshot");
            }
            for (long offset = 0; offset < length; offset += FilePool.CHUNK_LENGTH)
            {
                final int count = (int)Math.min(FilePool.CHUNK_LENGTH, length - offset);
                FileEnds.readFully(file.name(), in, offset, chunk().limit(count));
                hash.update(chunk.array(), 0, count);
                checksum.update(chunk.array(), 0, count);
            }
        }
        final ByteBuffer bytes = ByteBuffer.wrap(hash.digest());

        return new PooledFile(bytes.getLong(), bytes.getLong(), length, (int)checksum.getValue());
    }

    private void force(final Staged file) throws IOException
    {
        try
        {
            if (pool.isForced)
            {
                pool.force(file.name());
            }
        }
        catch (final IOException failure)
        {
            pool.onSyncFailure(file.attributes);
            throw failure;
        }
    }

    private ByteBuffer chunk()
    {
        if (chunk == null)
        {
            chunk = ByteBuffer.allocate(FilePool.CHUNK_LENGTH);
        }

        return chunk.clear();
    }

    /** Deletes the temporary names, and stops holding the files. */
    void close()
    {
        pool.release(this);
        try
        {
            for (final Staged file : staged)
            {
                storage.delete(file.name());
            }
        }
        catch (final IOException refused)
        {
            // The next startup deletes them.
        }
    }
}
