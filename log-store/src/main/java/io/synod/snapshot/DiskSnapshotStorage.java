// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.journal.DiskStorage;
import io.synod.system.OperatingSystem;
import io.synod.system.PortableFiles;

/**
 * Stores a member's snapshots in the {@code snapshots} subdirectory of its data directory. Where the file system has
 * POSIX permissions, only the owner can access it.
 */
public final class DiskSnapshotStorage implements SnapshotStorage
{
    public static final String DIRECTORY_NAME = "snapshots";

    private final Path directory;

    /**
     * Creates the storage without touching the disk; {@link SnapshotStore#open} creates the directory. The member's
     * data directory must be locked before that call.
     */
    public DiskSnapshotStorage(final Path dataDirectory)
    {
        this.directory = dataDirectory.resolve(DIRECTORY_NAME);
    }

    public Path directory()
    {
        return directory;
    }

    @Override
    public void makeDirectory() throws IOException
    {
        DiskStorage.makeDirectory(directory);
        PortableFiles.finishDeletions(directory);
    }

    @Override
    public List<String> list() throws IOException
    {
        if (!Files.exists(directory))
        {
            return List.of();
        }
        try (Stream<Path> paths = Files.list(directory))
        {
            return paths.map(path -> path.getFileName().toString()).toList();
        }
    }

    @Override
    public SnapshotFile create(final String name) throws IOException
    {
        final Path path = directory.resolve(name);
        try
        {
            PortableFiles.delete(path);
            return create(path, FileChannel.open(
                path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                DiskStorage.rights("rw-------")));
        }
        catch (final IOException e)
        {
            throw explain(path, 0, 1, e);
        }
    }

    private DiskFile create(final Path path, final FileChannel channel) throws IOException
    {
        UncachedOutput output = null;
        try
        {
            output = new UncachedOutput(path, channel);
            return new DiskFile(path, channel, output);
        }
        finally
        {
            if (output == null)
            {
                channel.close();
            }
        }
    }

    @Override
    public SnapshotFile open(final String name) throws IOException
    {
        final Path path = directory.resolve(name);
        return new DiskFile(path, FileChannel.open(path, StandardOpenOption.READ), null);
    }

    @Override
    public SnapshotFile openForWriting(final String name) throws IOException
    {
        final Path path = directory.resolve(name);
        return new DiskFile(path, FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE), null);
    }

    @Override
    public void rename(final String from, final String to) throws IOException
    {
        final Path path = directory.resolve(from);
        try
        {
            PortableFiles.rename(path, directory.resolve(to));
        }
        catch (final IOException e)
        {
            throw explain(path, Files.size(path), 1, e);
        }
    }

    @Override
    public void delete(final String name) throws IOException
    {
        PortableFiles.delete(directory.resolve(name));
    }

    @Override
    public boolean isOnDisk()
    {
        return true;
    }

    @Override
    public boolean linkFrom(final Path source, final String name) throws IOException
    {
        delete(name);

        return link(directory.resolve(name), source);
    }

    @Override
    public boolean linkTo(final String name, final Path target)
    {
        return link(target, directory.resolve(name));
    }

    private static boolean link(final Path link, final Path existing)
    {
        if (!OperatingSystem.CURRENT.unlinksOpenFiles())
        {
            // While the state machine has its file open, a link could be neither renamed nor deleted.
            return false;
        }
        try
        {
            Files.createLink(link, existing);
            return true;
        }
        catch (final IOException | UnsupportedOperationException | ProviderMismatchException refused)
        {
            // Usually another file system. The caller copies the file, which reports any other cause.
            return false;
        }
    }

    @Override
    public boolean isLink(final String name, final Path other)
    {
        try
        {
            return Files.isSameFile(directory.resolve(name), other);
        }
        catch (final IOException missing)
        {
            return false;
        }
    }

    @Override
    public void forceDirectory() throws IOException
    {
        PortableFiles.syncDirectory(directory);
    }

    @Override
    public long freeBytes()
    {
        try
        {
            return DiskStorage.usableBytes(directory);
        }
        catch (final IOException e)
        {
            return SnapshotDiskFull.UNKNOWN;
        }
    }

    @Override
    public ByteBuffer buffer(final int length)
    {
        return ByteBuffer.allocateDirect(length);
    }

    /** Returns a {@link SnapshotDiskFull} if the error means a full disk, and otherwise the error itself. */
    private IOException explain(final Path path, final long offset, final long needed, final IOException refused)
    {
        if (!(refused instanceof ClosedChannelException) && DiskStorage.isDiskFull(path, refused, needed))
        {
            return new SnapshotDiskFull(path.getFileName().toString(), offset, needed, freeBytes(), refused);
        }
        return refused;
    }

    private final class DiskFile implements SnapshotFile
    {
        private final Path path;
        private final FileChannel channel;
        /** Writes a new file with direct I/O; null for an existing file. */
        private final UncachedOutput output;
        private long written;

        private DiskFile(final Path path, final FileChannel channel, final UncachedOutput output)
        {
            this.path = path;
            this.channel = channel;
            this.output = output;
        }

        @Override
        public long length() throws IOException
        {
            flush();
            return channel.size();
        }

        @Override
        public void read(final long offset, final ByteBuffer into) throws IOException
        {
            long next = offset;
            int count = 0;
            while (into.hasRemaining() && count >= 0)
            {
                count = channel.read(into, next);
                next += count;
            }
        }

        @Override
        public void write(final long offset, final ByteBuffer from) throws IOException
        {
            written = offset;
            try
            {
                if (output != null)
                {
                    output.write(from);
                }
                while (from.hasRemaining())
                {
                    written += channel.write(from, written);
                }
            }
            catch (final IOException e)
            {
                throw explain(path, written, from.remaining(), e);
            }
        }

        @Override
        public void force() throws IOException
        {
            flush();
            try
            {
                channel.force(false);
                if (output == null && !OperatingSystem.CURRENT.syncsReadOnlyFiles())
                {
                    PortableFiles.sync(path);
                }
            }
            catch (final IOException e)
            {
                throw explain(path, written, 0, e);
            }
        }

        private void flush() throws IOException
        {
            try
            {
                if (output != null)
                {
                    output.flush();
                }
            }
            catch (final IOException e)
            {
                throw explain(path, written, 1, e);
            }
        }

        @Override
        public void close() throws IOException
        {
            try
            {
                flush();
            }
            finally
            {
                CloseHelper.closeAll(output, channel);
            }
        }
    }
}
