// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.agrona.BufferUtil;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;
import io.synod.system.BootId;
import io.synod.system.PortableFiles;

/**
 * A journal's directory in the real file system, locked against other processes while it is open. Where the file system
 * has POSIX permissions, only the owner can access directories (0700) and files (0600).
 */
@Internal
public final class DiskStorage implements Storage
{
    static final String LOCK_NAME = "lock";
    private static final int MAPPED_SEGMENTS = 8;
    private static final int SMALL_MAPPED_SEGMENTS = 2;
    /** The byte to lock lies beyond the process id, because Windows lets no other process read locked bytes. */
    private static final long LOCKED_POSITION = 1 << 30;
    private static final boolean IS_POSIX =
        FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    /**
     * The directories that this process has open. A lock file must not be opened a second time: closing any descriptor
     * of a file releases all locks that the process holds on it.
     */
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path realPath;

    /** Holds the lock on the directory; null for a {@linkplain #isSmall small} journal, which has no lock file. */
    private final FileChannel lockChannel;

    /** The limit on open files that {@linkplain #isSmall small} journals share; null for other journals. */
    private final SharedDescriptors descriptors;
    private final SharedMapping growing;
    private final long bootId;
    private volatile String refusal = "reason unknown";
    private boolean isClosed;

    /** The disk space that the node reserves for truncation, or null if this journal does not use it. */
    private DiskReserves reserves;
    private boolean isCatalog;

    private DiskStorage(
        final Path directory, final Path realPath, final FileChannel lockChannel,
        final SharedDescriptors descriptors)
    {
        this.directory = directory;
        this.realPath = realPath;
        this.lockChannel = lockChannel;
        this.descriptors = descriptors;
        this.growing = new SharedMapping(descriptors);
        this.bootId = BootId.read();
    }

    /**
     * Opens and locks a directory that contains the journal of one member and nothing else. Creates it if it does not
     * exist.
     *
     * @throws ConfigException if another process, or another part of this one, has it open.
     * @throws StorageFault if it cannot be created or locked.
     */
    public static DiskStorage open(final Path directory)
    {
        return open(directory, null);
    }

    /**
     * Opens the directory of a {@linkplain #isSmall small} journal, which is one of many in the process. To save a file
     * descriptor, it has no lock file. So the caller must hold another lock that excludes other processes.
     */
    public static DiskStorage openSmall(final Path directory, final SharedDescriptors descriptors)
    {
        return open(directory, Objects.requireNonNull(descriptors));
    }

    /** Makes this journal share a node's reserved disk space. Call this before the journal is opened. */
    public DiskStorage reserving(final DiskReserves newReserves, final boolean isOfCatalog)
    {
        reserves = newReserves;
        isCatalog = isOfCatalog;
        return this;
    }

    private static DiskStorage open(final Path directory, final SharedDescriptors descriptors)
    {
        Path realPath = null;
        DiskStorage opened = null;
        try
        {
            makeDirectory(directory);
            final Path path = directory.toRealPath();
            if (!OPEN.add(path))
            {
                throw inUse(directory, Long.toString(ProcessHandle.current().pid()));
            }
            realPath = path;
            PortableFiles.finishDeletions(path);
            opened = descriptors == null ? lock(directory, path) : new DiskStorage(directory, path, null, descriptors);
            return opened;
        }
        catch (final IOException e)
        {
            throw new StorageFault(directory.toString(), StorageFault.NO_POSITION, "cannot be opened: " + e, e);
        }
        finally
        {
            if (opened == null && realPath != null)
            {
                OPEN.remove(realPath);
            }
        }
    }

    /**
     * Creates a directory that only its owner can access, and any missing parents. Syncs the parents, so that the
     * directory and its files survive a crash.
     *
     * @throws IOException if it cannot be created.
     */
    public static void makeDirectory(final Path directory) throws IOException
    {
        final Path made = directory.toAbsolutePath();
        Path existing = made;
        while (!Files.exists(existing))
        {
            existing = existing.getParent();
        }
        Files.createDirectories(made, rights("rwx------"));
        Path changed = made;
        while (!changed.equals(existing))
        {
            changed = changed.getParent();
            force(changed);
        }
    }

    @Override
    public List<String> list()
    {
        return list(directory);
    }

    static List<String> list(final Path directory)
    {
        try (Stream<Path> paths = Files.list(directory))
        {
            return paths.map(path -> path.getFileName().toString()).toList();
        }
        catch (final UncheckedIOException e)
        {
            throw fault(directory.toString(), "cannot be listed", e.getCause());
        }
        catch (final IOException e)
        {
            throw fault(directory.toString(), "cannot be listed", e);
        }
    }

    @Override
    public NewFile create(final String name, final int length, final int pieceLength)
    {
        return new DiskFile(directory.resolve(name), length, pieceLength, this::onDiskFull, false);
    }

    @Override
    public NewFile reuse(final String name, final int length, final int pieceLength)
    {
        return new DiskFile(directory.resolve(name), length, pieceLength, this::onDiskFull, true);
    }

    @Override
    public MappedFile open(final String name)
    {
        return DiskMapping.open(directory.resolve(name), FileChannel.MapMode.READ_WRITE, 0, descriptors);
    }

    @Override
    public MappedFile openGrowing(final String name, final int length)
    {
        return growing.open(directory.resolve(name), length);
    }

    @Override
    public boolean isSmall()
    {
        return descriptors != null;
    }

    @Override
    public int mappedSegments()
    {
        return isSmall() ? SMALL_MAPPED_SEGMENTS : MAPPED_SEGMENTS;
    }

    @Override
    public boolean fill(final String name, final int offset, final int length, final int pieceLength)
    {
        final Path path = directory.resolve(name);
        final ByteBuffer zeros = ByteBuffer.allocateDirect(Math.min(length, pieceLength));
        final int limit = offset + length;
        int filled = offset;
        try (FileChannel channel = SpareDescriptors.open(path, Set.of(StandardOpenOption.WRITE)))
        {
            // Always allow growth by at most one record header. That space may be needed for the padding record that
            // closes a segment, and a segment must be closed before it can be deleted.
            if (reserves != null && length > RecordDescriptor.HEADER_LENGTH && !mayGrow(limit - channel.size()))
            {
                return false;
            }
            while (filled < limit)
            {
                zeros.position(0).limit(Math.min(pieceLength - filled % pieceLength, limit - filled));
                filled += channel.write(zeros, filled);
            }
            return true;
        }
        catch (final IOException failure)
        {
            if (!isDiskFull(path, failure, limit - filled))
            {
                throw fault(name, "cannot be preallocated", failure);
            }
            onDiskFull(failure);
            return false;
        }
        finally
        {
            BufferUtil.free(zeros);
        }
    }

    @Override
    public boolean rename(final String from, final String to)
    {
        try
        {
            PortableFiles.rename(directory.resolve(from), directory.resolve(to));
            return true;
        }
        catch (final NoSuchFileException e)
        {
            throw fault(from, "cannot be renamed to " + to, e);
        }
        catch (final IOException noRoom)
        {
            // Assume that the disk is full, because Java does not report the cause. A retry is safe, because nothing
            // relies on the new name yet.
            onDiskFull(noRoom);
            return false;
        }
    }

    @Override
    public boolean freeSpaceToTruncate(final long length)
    {
        return reserves == null ? hasSpaceFor(length) : reserves.freeSpaceToTruncate(length);
    }

    private boolean mayGrow(final long length)
    {
        final boolean isAllowed = reserves == null || length <= 0 || reserves.mayGrow(isCatalog, length);
        if (!isAllowed)
        {
            refusal = "the disk has no " + length + " free bytes beside the space reserved for deleting records";
        }
        return isAllowed;
    }

    @Override
    public boolean hasSpaceFor(final long length)
    {
        if (!mayGrow(length))
        {
            return false;
        }
        try
        {
            final long usable = usableBytes(directory);
            if (usable < length)
            {
                refusal = "only " + usable + " bytes are free, but it needs " + length;
            }
            return usable >= length;
        }
        catch (final IOException unknown)
        {
            // The write itself will fail if there is no space.
            return true;
        }
    }

    @Override
    public boolean mayLeaveUnsynced(final long length)
    {
        // Many small journals together could exceed the limit on dirty memory.
        return !isSmall() && DelayedAllocation.SYSTEM.allows(directory, length);
    }

    @Override
    public String refusal()
    {
        return refusal;
    }

    @Override
    public boolean exists(final String name)
    {
        return Files.exists(directory.resolve(name));
    }

    @Override
    public void delete(final String name)
    {
        try
        {
            if (!PortableFiles.delete(directory.resolve(name)))
            {
                throw new NoSuchFileException(directory.resolve(name).toString());
            }
        }
        catch (final IOException e)
        {
            throw fault(name, "cannot be removed", e);
        }
    }

    @Override
    public void forceDirectory()
    {
        try
        {
            force(directory);
        }
        catch (final IOException e)
        {
            throw fault(directory.toString(), "cannot be synced to disk (fsync)", e);
        }
    }

    private static void force(final Path someDirectory) throws IOException
    {
        if (!PortableFiles.syncsDirectory(someDirectory))
        {
            return;
        }
        try (FileChannel channel = SpareDescriptors.open(someDirectory, Set.of(StandardOpenOption.READ)))
        {
            channel.force(true);
        }
        SpareDescriptors.refill();
    }

    @Override
    public long bootId()
    {
        return bootId;
    }

    @Override
    public ScratchFile scratch(final int pageLength)
    {
        return new DiskScratch(directory.resolve(SlotMemory.FILE_NAME), DiskScratch.KEPT, pageLength, descriptors);
    }

    @Override
    public void close()
    {
        if (isClosed)
        {
            return;
        }
        isClosed = true;
        try
        {
            // Closing the channel releases the lock.
            if (lockChannel != null)
            {
                lockChannel.close();
            }
        }
        catch (final IOException e)
        {
            throw fault(LOCK_NAME, "cannot be released", e);
        }
        finally
        {
            OPEN.remove(realPath);
        }
    }

    static StorageFault fault(final String name, final String found, final IOException cause)
    {
        return new StorageFault(name, StorageFault.NO_POSITION, found + ": " + cause, cause);
    }

    private void onDiskFull(final IOException reason)
    {
        refusal = reason.toString();
    }

    private static DiskStorage lock(final Path directory, final Path realPath) throws IOException
    {
        final FileChannel channel = FileChannel.open(
            directory.resolve(LOCK_NAME),
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
            rights("rw-------"));
        boolean isLocked = false;
        try
        {
            if (channel.tryLock(LOCKED_POSITION, 1, false) == null)
            {
                final ByteBuffer holder = ByteBuffer.allocate(32);
                channel.read(holder, 0);
                throw inUse(directory, new String(holder.array(), 0, holder.position(), StandardCharsets.US_ASCII));
            }
            channel.truncate(0);
            channel.write(
                ByteBuffer.wrap(Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)), 0);
            isLocked = true;
            return new DiskStorage(directory, realPath, channel, null);
        }
        finally
        {
            if (!isLocked)
            {
                channel.close();
            }
        }
    }

    private static ConfigException inUse(final Path directory, final String holder)
    {
        return new ConfigException(ConfigException.Prospect.LATER, "journal directory " + directory +
            " is in use by process " + holder + ": stop that process, or give this member a different directory");
    }

    /**
     * Returns whether a write failed because the disk is full, rather than broken. Java exposes only the system's error
     * message, which may be translated, so this also checks for free space. {@code lacking} is the number of bytes that
     * remained to be written. An interrupted write is treated like a full disk, so that it is retried.
     */
    public static boolean isDiskFull(final Path path, final IOException failure, final long lacking)
    {
        if (failure instanceof ClosedByInterruptException || SystemErrors.isDiskFull(failure))
        {
            return true;
        }
        try
        {
            return usableBytes(path.getParent()) < lacking;
        }
        catch (final IOException unknown)
        {
            failure.addSuppressed(unknown);
            return false;
        }
    }

    /**
     * Returns the bytes that are available to this user. It avoids {@link java.nio.file.FileStore}, which fails in a
     * chroot because it finds no mount point.
     *
     * @throws IOException if the free space is unknown.
     */
    public static long usableBytes(final Path path) throws IOException
    {
        final long usable = path.toFile().getUsableSpace();
        if (usable == 0 && !Files.exists(path))
        {
            throw new NoSuchFileException(path.toString());
        }
        return usable;
    }

    /**
     * Returns the attributes that give a new file or directory permissions such as {@code rwx------}, or no attributes
     * if the file system has no POSIX permissions.
     */
    public static FileAttribute<?>[] rights(final String rights)
    {
        return IS_POSIX ?
            new FileAttribute<?>[]{PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights))} :
            new FileAttribute<?>[0];
    }
}
