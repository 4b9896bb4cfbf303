// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Measures and deletes directories on any file system. Other threads may change them meanwhile. */
public final class FileTrees
{
    private FileTrees()
    {
    }

    /** Deletes a file or a tree, if it exists. Links are deleted, not followed, unlike in Agrona's {@code IoUtil}. */
    public static void delete(final Path path) throws IOException
    {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
        {
            for (final Path entry : entriesOf(path))
            {
                delete(entry);
            }
        }

        Files.deleteIfExists(path);
    }

    /** As {@link #delete}, but throws {@link UncheckedIOException}. */
    public static void deleteUnchecked(final Path path)
    {
        try
        {
            delete(path);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** As {@link #delete}, for leftovers that do no harm if they stay. Returns whether they are gone. */
    public static boolean tryDelete(final Path path)
    {
        try
        {
            delete(path);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Sums the file sizes in a directory. Unreadable files count as 0; other code reports disk failures. */
    public static long lengthOfFilesIn(final Path directory)
    {
        return entriesOf(directory).stream().mapToLong(FileTrees::lengthOf).sum();
    }

    /** The length of a file or a tree, without the files that have another link. */
    public static long unsharedLengthOf(final Path path)
    {
        if (Files.isDirectory(path))
        {
            return entriesOf(path).stream().mapToLong(FileTrees::unsharedLengthOf).sum();
        }

        final long length = lengthOf(path);
        try
        {
            return length > 0 && (Integer)Files.getAttribute(path, "unix:nlink") == 1 ? length : 0;
        }
        catch (final IOException | UnsupportedOperationException | IllegalArgumentException ex)
        {
            // The file was deleted meanwhile, or the system does not count links.
            return 0;
        }
    }

    private static long lengthOf(final Path file)
    {
        try
        {
            return Files.exists(file) ? Files.size(file) : 0;
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    private static List<Path> entriesOf(final Path directory)
    {
        if (!Files.isDirectory(directory))
        {
            return List.of();
        }

        try (Stream<Path> entries = Files.list(directory))
        {
            return entries.toList();
        }
        catch (final IOException | UncheckedIOException ex)
        {
            return List.of();
        }
    }
}
