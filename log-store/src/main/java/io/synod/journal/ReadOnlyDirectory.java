// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

import io.synod.journal.WriteAheadFile.Piece;
import io.synod.system.BootId;

/** Read-only access to a directory that another process may be using. It changes nothing and takes no lock. */
record ReadOnlyDirectory(Path directory, List<Piece> writtenAhead) implements ReadableStorage
{
    ReadOnlyDirectory(final Path directory)
    {
        this(directory, List.of());
    }

    @Override
    public List<String> list()
    {
        return DiskStorage.list(directory);
    }

    @Override
    public Storage.MappedFile open(final String name)
    {
        final Storage.MappedFile file = DiskMapping.open(directory.resolve(name), FileChannel.MapMode.READ_ONLY, 0,
            null);
        return SegmentDescriptor.isName(name) ? RestoredView.of(file, writtenAhead) : file;
    }

    @Override
    public long bootId()
    {
        return BootId.read();
    }

    /** Uses the system's temporary directory, because the journal's directory must not change. */
    @Override
    public Storage.ScratchFile scratch(final int pageLength)
    {
        final Path path = Path.of(System.getProperty("java.io.tmpdir"), "synod-" + UUID.randomUUID() + ".tmp");
        return new DiskScratch(path, DiskScratch.TEMPORARY, pageLength, null);
    }
}
