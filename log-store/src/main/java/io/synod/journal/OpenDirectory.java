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
 * Notices when the directory of an open journal is no longer the one that was opened: somebody has deleted it, or
 * mounted another disk over it. Its process can go on writing into files that nobody will find again.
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
                // What cannot be looked at now cannot be compared later.
                keys.remove(file);
            }
        }
    }

    /** What is wrong with the files; null if nothing is. May wait for the disk. */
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
                // A disk that fails is reported by those who need it.
                return null;
            }
        }
        return null;
    }

    /** Null where files have no keys, as on Windows. There files that are open cannot be deleted either. */
    private static Object keyOf(final Path file) throws IOException
    {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
