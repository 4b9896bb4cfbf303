// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.synod.protocol.ConfigException;

/** The file {@code results}, in which a member notes for each service what its code has computed up to a slot. */
public final class ResultsFile
{
    /**
     * One line of the file.
     *
     * @param timeNs  the slot's replicated time, which tells this log from one that has replaced it.
     * @param version the version of the code.
     * @param active  the version that was active.
     * @param state   0 if the state was not hashed.
     */
    record Line(long key, long slot, long timeNs, long version, long active, long results, long state, String code)
    {
        private String text()
        {
            return LongStream.of(key, slot, timeNs, version, active, results, state)
                .mapToObj(HexFormat.of()::toHexDigits).collect(Collectors.joining(" ", "", " " + code));
        }

        private static Line of(final Matcher parts)
        {
            final long[] numbers =
                Pattern.compile(" ").splitAsStream(parts.group(1)).mapToLong(HexFormat::fromHexDigitsToLong).toArray();
            return new Line(
                numbers[0], numbers[1], numbers[2], numbers[3], numbers[4], numbers[5], numbers[6], parts.group(2));
        }
    }

    private static final Pattern LINE = Pattern.compile("((?:[0-9a-f]{16} ){7})(.+)");

    private final Path file;
    private boolean isWritten;

    public ResultsFile(final Path directory)
    {
        file = directory.resolve("results");
    }

    Path sibling(final String name)
    {
        return file.resolveSibling(name);
    }

    /** Omits the lines that a power failure has damaged. */
    List<Line> read()
    {
        try
        {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream().map(LINE::matcher)
                .filter(Matcher::matches).map(Line::of).toList();
        }
        catch (final NoSuchFileException absent)
        {
            return List.of();
        }
        catch (final IOException ex)
        {
            throw new ConfigException(file + " cannot be read: " + ex);
        }
    }

    /**
     * The first call after startup is durable, because it names the code that runs from then on. Later lines have the
     * same length, so one write replaces them, which needs neither an fsync nor free space.
     */
    void write(final List<Line> lines) throws IOException
    {
        final List<String> text = lines.stream().map(Line::text).toList();
        if (isWritten)
        {
            Files.write(file, text, StandardOpenOption.WRITE);
            return;
        }
        SkipList.replace(file, text);
        isWritten = true;
    }

    void delete() throws IOException
    {
        Files.deleteIfExists(file);
    }
}
