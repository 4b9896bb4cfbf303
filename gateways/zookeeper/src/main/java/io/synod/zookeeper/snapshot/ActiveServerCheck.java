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

/** Detects a ZooKeeper server that is still using the files to be imported. The import would miss its later writes. */
final class ActiveServerCheck
{
    private static final String ADVICE = ". Stop ZooKeeper first, or do a trial import from a copy of the files";
    private static final Path PROCESSES = Path.of("/proc");

    private final List<Path> directories;
    private final Map<Path, String> before;

    /**
     * Checks that no process of this machine uses the directories, and records the state of the files.
     *
     * @throws IOException if a process has a file in these directories open.
     */
    ActiveServerCheck(final List<Path> directories) throws IOException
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
        this.directories = directories;
        before = fileStates();
    }

    /** Returns the {@code /proc} link of an open file in this directory; null if {@code /proc} shows none. */
    private static Path openFile(final Path directory)
    {
        return list(PROCESSES).stream()
            .filter(process -> Character.isDigit(process.getFileName().toString().charAt(0)))
            .flatMap(process -> list(process.resolve("fd")).stream())
            .filter(link -> isLinkInto(link, directory))
            .findFirst().orElse(null);
    }

    private static boolean isLinkInto(final Path link, final Path directory)
    {
        try
        {
            return directory.equals(Files.readSymbolicLink(link).getParent());
        }
        catch (final IOException ex)
        {
            // The process has just closed the file.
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
            // The directory does not exist, or belongs to another user.
            return List.of();
        }
    }

    /** Returns the size and modification time of each file. */
    private Map<Path, String> fileStates() throws IOException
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

    /** Checks that no file has changed, which detects servers on other machines. */
    void checkUnchanged() throws IOException
    {
        if (!fileStates().equals(before))
        {
            throw new IOException("the files in " + directories.get(0) + " have changed while they were read" + ADVICE);
        }
    }
}
