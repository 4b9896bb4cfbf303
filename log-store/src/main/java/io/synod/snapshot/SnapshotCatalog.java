// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/**
 * Lists the valid and the damaged snapshots of a directory. The store's lock guards changes, but any thread may read
 * the list of valid snapshots.
 */
final class SnapshotCatalog
{
    private static final Comparator<SnapshotInfo> NEWEST_FIRST =
        Comparator.comparingLong((SnapshotInfo info) -> info.head().slot()).reversed();

    private final Map<String, SnapshotDamage> damaged = new TreeMap<>();
    /** The snapshots in which {@link #readAll} has found attached files. */
    private final List<SnapshotInfo> foundWithFiles = new ArrayList<>();
    private volatile List<SnapshotInfo> valid = List.of();
    private volatile SnapshotDamage lastDamage;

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

    SnapshotDamage lastDamage()
    {
        return lastDamage;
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
            lastDamage = damage;
        }
    }
}
