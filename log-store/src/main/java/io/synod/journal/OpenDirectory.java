// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;

import io.synod.annotation.Internal;

/**
 * Detects that the directory of an open journal was deleted, replaced, or hidden by a mount. The process could
 * otherwise keep writing to files that no later startup will find.
 */
@Internal
public final class OpenDirectory
{
    private final Path directory;
    private final Map<Path, Object> keys = new LinkedHashMap<>();

    /** Remembers the files of a journal that this process has open. */
    public OpenDirectory(final Path directory)
    {
        this.directory = directory;
        for (final String name : new String[] {DiskStorage.LOCK_NAME, Mark.NAME})
        {
            final Path file = directory.resolve(name);
            try
            {
                keys.put(file, keyOf(file));
            }
            catch (final IOException ex)
            {
                // Skip this file, because its identity (file key) cannot be read.
            }
        }
    }

    /** Describes what has happened to the files, or returns null if they are in place. May block on the disk. */
    public String problem()
    {
        for (final Map.Entry<Path, Object> entry : keys.entrySet())
        {
            try
            {
                final Object key = keyOf(entry.getKey());
                if (key != null && !key.equals(entry.getValue()))
                {
                    return directory + " is no longer the directory that this process opened: its file " +
                        entry.getKey().getFileName() + " was replaced";
                }
            }
            catch (final NoSuchFileException ex)
            {
                return directory + (Files.exists(directory) ?
                    " has lost its file " + entry.getKey().getFileName() : " was deleted or moved away");
            }
            catch (final IOException ex)
            {
                // If the disk has failed, the journal's own reads and writes report that.
                return null;
            }
        }
        return null;
    }

    /**
     * Returns a file's identity, such as its inode. Returns null on systems without file keys, such as Windows, where
     * open files cannot be deleted anyway.
     */
    private static Object keyOf(final Path file) throws IOException
    {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
