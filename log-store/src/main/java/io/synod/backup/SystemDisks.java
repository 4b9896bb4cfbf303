// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

import io.synod.annotation.Internal;
import io.synod.journal.DiskReserves;
import io.synod.journal.DiskStorage;
import io.synod.journal.JournalInspection;
import io.synod.journal.SharedDescriptors;
import io.synod.journal.Storage;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotStorage;

/** The operating system's files. */
@Internal
public class SystemDisks implements Disks
{
    @Override
    public long nanoTime()
    {
        return System.nanoTime();
    }

    @Override
    public long randomLong()
    {
        return new SecureRandom().nextLong();
    }

    @Override
    public Storage openJournal(final Path directory)
    {
        return DiskStorage.open(directory);
    }

    @Override
    public Storage openSmallJournal(
        final Path directory, final SharedDescriptors descriptors, final DiskReserves reserves, final boolean isCatalog)
    {
        return DiskStorage.openSmall(directory, descriptors).reserving(reserves, isCatalog);
    }

    @Override
    public JournalInspection inspectJournal(final Path directory) throws IOException
    {
        return JournalInspection.open(directory);
    }

    @Override
    public SnapshotStorage openSnapshots(final Path dataDirectory)
    {
        return new DiskSnapshotStorage(dataDirectory);
    }

    @Override
    public DiskReserves newReserves(final Path directory, final int segmentLength)
    {
        return new DiskReserves(directory, segmentLength);
    }
}
