// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.synod.backup.BackupWriter;
import io.synod.journal.DiskStorage;
import io.synod.system.PortableFiles;

/** Writes a {@link BackupSet} into a temporary directory, which is renamed once all files are written and synced. */
public final class PartialSet implements SetOutput, AutoCloseable
{
    private final Path directory;

    /**
     * Creates the temporary directory, after deleting what a killed backup has left there. The caller must keep
     * concurrent backups from using this directory.
     */
    public PartialSet(final Path directory) throws IOException
    {
        this.directory = directory;
        if (Files.exists(directory))
        {
            BackupSet.delete(directory);
        }
        DiskStorage.makeDirectory(directory);
    }

    @Override
    public BackupWriter open(final int id) throws IOException
    {
        return BackupWriter.create(BackupSet.fileOf(directory, id), false);
    }

    /** Writes the manifest, and gives the set its final name, in the same parent directory. */
    public void finish(final BackupSet set, final Path name, final boolean mayReplace) throws IOException
    {
        set.write(directory);
        final Path former = name.resolveSibling(name.getFileName() + ".old-" + set.writtenMs());
        final boolean hasFormer = mayReplace && Files.exists(name);
        if (hasFormer)
        {
            // A directory cannot be replaced atomically. A crash between the moves leaves both the old and the new
            // backup under temporary names.
            Files.move(name, former);
        }
        Files.move(directory, name);
        PortableFiles.syncDirectory(name.toAbsolutePath().getParent());
        if (hasFormer)
        {
            BackupSet.deleteAny(former);
        }
    }

    @Override
    public void close() throws IOException
    {
        if (Files.exists(directory))
        {
            BackupSet.delete(directory);
        }
    }
}
