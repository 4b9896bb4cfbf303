// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.synod.journal.DiskStorage;
import io.synod.snapshot.SnapshotHead;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The lines of a replica's file {@code skipped}, which lists the commands and timers that are withheld from its state
 * machine. Without them, a restored member would apply what the old cluster has never applied.
 */
public record SkippedLines(List<String> lines)
{
    public static final SkippedLines NONE = new SkippedLines(List.of());

    private static final String FILE = "skipped";
    private static final Pattern SEQUENCE = Pattern.compile("(\\d{1,18})");
    private static final Pattern TIME = Pattern.compile(".* at (\\d{1,19})");

    /** Reads the file in a replica's directory, if there is one. */
    public static SkippedLines read(final Path directory) throws IOException
    {
        final Path file = directory.resolve(FILE);
        return Files.exists(file) ? decode(Files.readAllBytes(file)) : NONE;
    }

    static SkippedLines decode(final byte[] text)
    {
        return new SkippedLines(new String(text, UTF_8).lines().map(String::strip).toList())
            .without(line -> line.isEmpty() || line.startsWith("#"));
    }

    byte[] encode()
    {
        return lines.stream().map(line -> line + '\n').collect(Collectors.joining()).getBytes(UTF_8);
    }

    /** Leaves out the bare sequences after a log's end, which new commands will get. */
    public SkippedLines through(final long lastSequence)
    {
        return without(line -> has(line, SEQUENCE, sequence -> sequence > lastSequence));
    }

    /** Leaves out what a snapshot has certainly covered. */
    SkippedLines after(final SnapshotHead snapshot)
    {
        return without(line -> has(line, SEQUENCE, sequence -> sequence < snapshot.nextSequence()) ||
            has(line, TIME, timeNs -> timeNs < snapshot.timeNs()));
    }

    private SkippedLines without(final Predicate<String> isLeftOut)
    {
        return new SkippedLines(lines.stream().filter(isLeftOut.negate()).toList());
    }

    private static boolean has(final String line, final Pattern form, final LongPredicate condition)
    {
        final Matcher number = form.matcher(line);
        return number.matches() && condition.test(Long.parseUnsignedLong(number.group(1)));
    }

    /** Writes and syncs the file, unless there are no lines. The caller syncs the directory. */
    void write(final Path directory) throws IOException
    {
        if (!lines.isEmpty())
        {
            Files.write(Files.createFile(directory.resolve(FILE), DiskStorage.rights("rw-------")), encode(),
                StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        }
    }
}
