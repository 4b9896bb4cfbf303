// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/**
 * Lists the valid and the damaged snapshots of a directory, and the attached files that they share. The store's lock
 * guards changes, but any thread may read the list of valid snapshots.
 */
final class SnapshotCatalog
{
    private static final Comparator<SnapshotInfo> NEWEST_FIRST =
        Comparator.comparingLong((SnapshotInfo info) -> info.head().slot()).reversed();

    private final FilePool pool;
    private final Map<String, SnapshotDamage> damaged = new TreeMap<>();
    /** The snapshots in which {@link #readAll} has found attached files. */
    private final List<SnapshotInfo> foundWithFiles = new ArrayList<>();
    private final Queue<SnapshotDamage> unreported = new ConcurrentLinkedQueue<>();
    private volatile List<SnapshotInfo> valid = List.of();
    private volatile long addedLength;

    SnapshotCatalog(final FilePool pool)
    {
        this.pool = pool;
    }

    /** Reads each file's header and trailer. If {@code isForced}, also syncs it, in case an earlier run did not. */
    void readAll(final SnapshotStorage storage, final boolean isForced) throws IOException
    {
        final List<SnapshotInfo> found = new ArrayList<>();
        for (final String name : storage.list())
        {
            if (SnapshotNames.isComplete(name))
            {
                try
                {
                    found.add(read(storage, name, isForced));
                }
                catch (final SnapshotDamage damage)
                {
                    damaged.put(name, damage);
                    unreported.add(damage);
                }
            }
        }
        found.sort(NEWEST_FIRST);
        valid = List.copyOf(found);
    }

    List<SnapshotInfo> foundWithFiles()
    {
        return foundWithFiles;
    }

    private SnapshotInfo read(final SnapshotStorage storage, final String name, final boolean isForced)
        throws IOException
    {
        final SnapshotFile file = open(storage, name);
        try
        {
            final FileEnds ends = FileEnds.read(name, file);
            final SnapshotInfo info = ends.info();
            if (ends.end().filesLength() > 0)
            {
                foundWithFiles.add(info);
            }
            if (isForced)
            {
                file.force();
            }
            return info;
        }
        finally
        {
            FileEnds.close(file);
        }
    }

    static SnapshotFile open(final SnapshotStorage storage, final String name) throws SnapshotDamage
    {
        try
        {
            return storage.open(name);
        }
        catch (final IOException e)
        {
            throw new SnapshotDamage(name, 0, "cannot be opened: " + e + ". Choose a listed snapshot.", e);
        }
    }

    /** Newest first. */
    List<SnapshotInfo> valid()
    {
        return valid;
    }

    SnapshotDamage pollDamage()
    {
        return unreported.poll();
    }

    /** Sorted by name. */
    List<SnapshotDamage> damaged()
    {
        return List.copyOf(damaged.values());
    }

    void add(final SnapshotInfo info)
    {
        remove(SnapshotNames.complete(info.head().slot()));
        final List<SnapshotInfo> all = new ArrayList<>(valid);
        all.add(info);
        all.sort(NEWEST_FIRST);
        valid = List.copyOf(all);
        measure();
    }

    void remove(final String name)
    {
        damaged.remove(name);
        valid = valid.stream().filter(info -> !SnapshotNames.complete(info.head().slot()).equals(name)).toList();
    }

    /** Lists a snapshot as damaged, unless a new snapshot of the same slot has replaced it. */
    void onDamage(final SnapshotInfo info, final SnapshotDamage damage)
    {
        if (valid.contains(info))
        {
            remove(damage.file());
            damaged.put(damage.file(), damage);
            unreported.add(damage);
        }
        measure();
    }

    /** Lists every snapshot that has a damaged file as damaged. The cause may be null. */
    void onDamage(final PooledFile file, final String found, final IOException cause)
    {
        pool.onDamage(file);
        for (final SnapshotInfo info : valid)
        {
            if (pool.heldBy(info.fileName()).contains(file))
            {
                onDamage(info, file.damageOf(info.fileName(), found, cause));
            }
        }
    }

    /** See {@link SnapshotStore#addedLength}. */
    long addedLength()
    {
        return addedLength;
    }

    /** Updates what the replica thread may read without a lock. */
    void measure()
    {
        final Set<PooledFile> shared = filesAt(0);
        shared.retainAll(filesAt(1));
        addedLength = valid.isEmpty() ? 0 : valid.get(0).length() - PooledFile.lengthOf(shared);
    }

    /** The attached files of the snapshot at an index of the list; none if there is no such snapshot. */
    Set<PooledFile> filesAt(final int index)
    {
        return index >= valid.size() ? new HashSet<>() : pool.heldBy(valid.get(index).fileName());
    }

    /** The attached files of the next older snapshot. */
    Set<PooledFile> filesBefore(final SnapshotInfo info)
    {
        final int index = valid.indexOf(info);

        return index < 0 ? Set.of() : filesAt(index + 1);
    }
}
