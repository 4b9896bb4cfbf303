// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;
import io.synod.system.OperatingSystem;

/**
 * The attached files of a store's snapshots. They are named by their contents, so snapshots share them. A file stays as
 * long as it has a holder: a snapshot on disk, a reader, the writer, or the transfer. Thread-safe.
 */
final class FilePool
{
    /** The holder of the files of a peer's snapshot. It outlasts an interruption, so that they are not sent again. */
    static final String TRANSFER = "transfer";
    /** Shorter reads cost too many system calls, and longer ones no longer fit the CPU's cache. */
    static final int CHUNK_LENGTH = 256 << 10;

    /** A file of the state machine, as it was when its contents were known. */
    record Source(String name, long length, FileTime modified, FileTime created, PooledFile contents)
    {
        boolean isLike(final Path path, final BasicFileAttributes attributes)
        {
            return name.equals(path.getFileName().toString()) && length == attributes.size() &&
                modified.equals(attributes.lastModifiedTime());
        }
    }

    final SnapshotStorage storage;
    final boolean isForced;

    private final Set<PooledFile> present = new LinkedHashSet<>();
    private final Set<PooledFile> damaged = new HashSet<>();
    private final Map<Object, Set<PooledFile>> holders = new HashMap<>();
    /** By file key, which is the device and the inode. */
    private final Map<Object, Source> sources = new HashMap<>();
    /** The keys of the files whose fsync has failed. A second fsync would succeed without writing the lost blocks. */
    private final Set<Object> unsyncable = new HashSet<>();

    FilePool(final SnapshotStorage storage, final boolean isForced)
    {
        this.storage = storage;
        this.isForced = isForced;
    }

    /** Finds the pool's files among the directory's, and syncs them, in case an earlier run did not. */
    synchronized void find(final List<String> names) throws IOException
    {
        for (final String name : names)
        {
            final PooledFile file = PooledFile.parse(name);
            if (file != null)
            {
                present.add(file);
                if (isForced && isStored(file))
                {
                    force(name);
                }
            }
        }
    }

    void force(final String name) throws IOException
    {
        try (SnapshotFile file = storage.open(name))
        {
            file.force();
        }
    }

    /** Replaces what a holder holds. The files need not exist yet. */
    synchronized void hold(final Object holder, final Collection<PooledFile> files)
    {
        if (files.isEmpty())
        {
            holders.remove(holder);
        }
        else
        {
            holders.put(holder, new LinkedHashSet<>(files));
        }
    }

    /** Holds all existing files, for a holder whose table is unknown. */
    synchronized void holdAll(final Object holder)
    {
        hold(holder, present);
    }

    synchronized void holdAlso(final Object holder, final PooledFile file)
    {
        holders.computeIfAbsent(holder, key -> new LinkedHashSet<>()).add(file);
    }

    synchronized void release(final Object holder)
    {
        holders.remove(holder);
    }

    synchronized boolean isHeld(final PooledFile file)
    {
        return holders.values().stream().anyMatch(files -> files.contains(file));
    }

    /** Returns a copy, in the order in which the files were given. */
    synchronized Set<PooledFile> heldBy(final Object holder)
    {
        return new LinkedHashSet<>(holders.getOrDefault(holder, Set.of()));
    }

    /** Whether a file exists with its full length, and is not known to be damaged. The caller must hold it. */
    synchronized boolean isStored(final PooledFile file)
    {
        if (!present.contains(file) || damaged.contains(file))
        {
            return false;
        }
        try (SnapshotFile opened = storage.open(file.name()))
        {
            return opened.length() == file.length();
        }
        catch (final IOException missing)
        {
            return false;
        }
    }

    /** Gives a complete and synced file its name in the pool, and replaces any other copy. The caller must hold it. */
    synchronized void add(final String temporary, final PooledFile file) throws IOException
    {
        // Windows cannot replace a copy that a reader has open.
        if (OperatingSystem.CURRENT.unlinksOpenFiles() || !isStored(file))
        {
            storage.rename(temporary, file.name());
        }
        present.add(file);
        damaged.remove(file);
        // A rename does nothing if both names are links to the same file.
        storage.delete(temporary);
    }

    synchronized void onDamage(final PooledFile file)
    {
        damaged.add(file);
    }

    synchronized long length()
    {
        return PooledFile.lengthOf(present);
    }

    /** Records the contents of a state machine's file, so that later snapshots need not read it. */
    synchronized void remember(
        final Path path, final BasicFileAttributes attributes, final FileTime created, final PooledFile contents)
    {
        if (attributes.fileKey() != null)
        {
            sources.put(attributes.fileKey(), new Source(
                path.getFileName().toString(), attributes.size(), attributes.lastModifiedTime(), created, contents));
        }
    }

    /**
     * Returns a time that tells a file from an earlier one with the same inode. Where the JDK has no creation time, it
     * reports the modification time or zero. The change time then stands in, although each new link changes it too.
     */
    static FileTime createdAt(final Path path, final BasicFileAttributes attributes) throws IOException
    {
        final FileTime created = attributes.creationTime();
        final boolean isKnown = created.toMillis() != 0 && !created.equals(attributes.lastModifiedTime());

        return isKnown || !path.getFileSystem().supportedFileAttributeViews().contains("unix") ?
            created : (FileTime)Files.getAttribute(path, "unix:ctime");
    }

    /** Returns null if the file is new. */
    synchronized Source recall(final BasicFileAttributes attributes)
    {
        return sources.get(attributes.fileKey());
    }

    synchronized void onSyncFailure(final BasicFileAttributes attributes)
    {
        unsyncable.add(attributes.fileKey());
    }

    synchronized boolean isSyncable(final BasicFileAttributes attributes)
    {
        return !unsyncable.contains(attributes.fileKey());
    }

    /**
     * Deletes the files that have no holder. {@code syncDirectory} runs first, so that a crash cannot bring back a
     * deleted snapshot without its files.
     */
    synchronized void deleteUnheld(final Runnable syncDirectory) throws IOException
    {
        final Set<PooledFile> unheld = new LinkedHashSet<>(present);
        holders.values().forEach(unheld::removeAll);
        if (unheld.isEmpty())
        {
            return;
        }

        syncDirectory.run();
        sources.values().removeIf(source -> unheld.contains(source.contents()));
        for (final PooledFile file : unheld)
        {
            present.remove(file);
            damaged.remove(file);
            storage.delete(file.name());
        }
    }
}
