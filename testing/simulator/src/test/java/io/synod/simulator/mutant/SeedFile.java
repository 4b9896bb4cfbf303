// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The stored seeds of one test class: a sorted text file with a line {@code key = seed} for each mutant. */
final class SeedFile
{
    private static final String SEPARATOR = " = ";

    private final Path path;
    private final Map<String, Long> seeds = new TreeMap<>();

    SeedFile(final Path path)
    {
        this.path = path;
        try
        {
            for (final String line : Files.exists(path) ? Files.readAllLines(path) : Set.<String>of())
            {
                final int at = line.lastIndexOf(SEPARATOR);
                if (at < 0 ||
                    seeds.put(line.substring(0, at), Long.valueOf(line.substring(at + SEPARATOR.length()))) != null)
                {
                    throw new AssertionError(path + " has a malformed or repeated line: " + line);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    Set<String> keys()
    {
        return Set.copyOf(seeds.keySet());
    }

    Optional<Long> seedOf(final String key)
    {
        return Optional.ofNullable(seeds.get(key));
    }

    /** Writes the file immediately, so that an interrupted search keeps what it has found. */
    void store(final String key, final long seed)
    {
        seeds.put(key, seed);
        write();
    }

    void retain(final Collection<String> keys)
    {
        if (seeds.keySet().retainAll(keys))
        {
            write();
        }
    }

    private void write()
    {
        final StringBuilder text = new StringBuilder();
        seeds.forEach((key, seed) -> text.append(key).append(SEPARATOR).append(seed).append('\n'));
        try
        {
            Files.createDirectories(path.getParent());
            Files.writeString(path, text);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
