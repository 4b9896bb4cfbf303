// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Notices a server that still uses the files: what it takes in from then on would stay behind. */
final class Writers
{
    private static final String ADVICE = ". Stop ZooKeeper first, or do a trial import from a copy of the files";
    private static final Path PROCESSES = Path.of("/proc");

    private final List<Path> directories;
    private final Map<Path, String> before;

    private Writers(final List<Path> directories) throws IOException
    {
        this.directories = directories;
        before = look();
    }

    /**
     * Looks who uses the files of some directories.
     *
     * @throws IOException if a process on this machine does.
     */
    static Writers of(final Path... directories) throws IOException
    {
        for (final Path directory : directories)
        {
            final Path open = openFile(directory.toRealPath());
            if (open != null)
            {
                throw new IOException("process " + PROCESSES.relativize(open).getName(0) + " uses " +
                    Files.readSymbolicLink(open) + ADVICE);
            }
        }
        return new Writers(List.of(directories));
    }

    /** The link of a process to a file that it has open there; null if there is none, or the system does not tell. */
    private static Path openFile(final Path directory)
    {
        for (final Path process : list(PROCESSES))
        {
            if (Character.isDigit(process.getFileName().toString().charAt(0)))
            {
                for (final Path link : list(process.resolve("fd")))
                {
                    if (isLinkInto(link, directory))
                    {
                        return link;
                    }
                }
            }
        }
        return null;
    }

    private static boolean isLinkInto(final Path link, final Path directory)
    {
        try
        {
            return directory.equals(Files.readSymbolicLink(link).getParent());
        }
        catch (final IOException ex)
        {
            // It was closed just now.
            return false;
        }
    }

    private static List<Path> list(final Path directory)
    {
        try (Stream<Path> all = Files.list(directory))
        {
            return all.toList();
        }
        catch (final IOException ex)
        {
            // There is no such thing, or it belongs to another user.
            return List.of();
        }
    }

    /** Sizes and times of all files. */
    private Map<Path, String> look() throws IOException
    {
        final Map<Path, String> found = new TreeMap<>();
        for (final Path directory : directories)
        {
            for (final Path path : list(directory))
            {
                final BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                found.put(path, file.size() + " " + file.lastModifiedTime());
            }
        }
        return found;
    }

    /** Checks again, for servers on other machines. */
    void checkNoneCame() throws IOException
    {
        if (!look().equals(before))
        {
            throw new IOException("the files in " + directories.get(0) + " have changed while they were read" + ADVICE);
        }
    }
}
