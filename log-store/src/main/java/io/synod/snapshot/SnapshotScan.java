// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashSet;
import java.util.Set;

import io.synod.journal.ScanInput;

/**
 * One pass of the background scan over the listed snapshots and their attached files. A snapshot may be deleted or
 * replaced meanwhile, which is not damage.
 */
public final class SnapshotScan
{
    private final SnapshotStore store;
    private final ScanInput input;

    /** {@code input} reads from the store's directory. */
    public SnapshotScan(final SnapshotStore store, final ScanInput input)
    {
        this.store = store;
        this.input = input;
    }

    /**
     * Verifies every byte. Damage is not thrown, but shows in {@link SnapshotStore#pollDamage}.
     *
     * @throws IOException if a file cannot be opened for a reason other than damage.
     */
    public void run() throws IOException
    {
        for (final SnapshotInfo info : store.list())
        {
            scan(info);
        }
        scanFiles();
    }

    private void scan(final SnapshotInfo info) throws IOException
    {
        final String name = SnapshotNames.complete(info.head().slot());
        final long fileLength = info.length() - PooledFile.lengthOf(store.pool.heldBy(name));
        try
        {
            input.open(name, fileLength);
        }
        catch (final NoSuchFileException missing)
        {
            store.onDamage(info, new SnapshotDamage(name, 0, "is missing.", missing));
            return;
        }
        final SnapshotCheck check = new SnapshotCheck(name, info);
        long offset = 0;
        try
        {
            // A deleted file keeps its disk space while it is open.
            while (offset < fileLength && store.list().contains(info))
            {
                final int length = (int)Math.min(SnapshotFormat.MAX_PIECE_LENGTH, fileLength - offset);
                check.accept(input.read(offset, length), 0, length);
                offset += length;
            }
        }
        catch (final IOException failure)
        {
            store.onDamage(info, failure instanceof SnapshotDamage damage ? damage :
                new SnapshotDamage(name, offset, "cannot be read: " + failure, failure));
        }
    }

    /** A pass can outlast many snapshots, so it skips only the attached files that none needs any longer. */
    void scanFiles() throws IOException
    {
        final Set<PooledFile> files = new LinkedHashSet<>();
        store.list().forEach(info -> files.addAll(store.pool.heldBy(info.fileName())));
        for (final PooledFile file : files)
        {
            if (store.pool.isHeld(file))
            {
                scanFile(file);
            }
        }
    }

    private void scanFile(final PooledFile file) throws IOException
    {
        String found;
        try
        {
            input.open(file.name(), file.length());
            found = file.scan(input);
        }
        catch (final NoSuchFileException missing)
        {
            found = "is missing";
        }
        if (found != null && store.pool.isHeld(file))
        {
            store.onDamage(file, found, null);
        }
    }
}
