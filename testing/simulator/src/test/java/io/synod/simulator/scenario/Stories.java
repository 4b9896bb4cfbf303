// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The stories on disk. */
final class Stories
{
    private static final Path REPOSITORY = findRepository();
    private static final Path DIRECTORY = REPOSITORY.resolve("testing/simulator/src/test/resources/scenario");

    private Stories()
    {
    }

    static List<String> names()
    {
        try (Stream<Path> files = Files.list(DIRECTORY))
        {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".txt")).sorted()
                .map(name -> name.substring(0, name.length() - 4)).toList();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    static String read(final String name)
    {
        return readSource("testing/simulator/src/test/resources/scenario/" + name + ".txt");
    }

    /** A file of the repository. */
    static String readSource(final String path)
    {
        try
        {
            return Files.readString(REPOSITORY.resolve(path));
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    static void write(final String name, final String text)
    {
        try
        {
            Files.writeString(DIRECTORY.resolve(name + ".txt"), text);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    private static Path findRepository()
    {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent())
        {
            if (Files.isDirectory(directory.resolve("paxos-core")))
            {
                return directory;
            }
        }
        throw new AssertionError("no paxos-core above " + Path.of("").toAbsolutePath());
    }
}
