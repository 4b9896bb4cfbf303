// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.backup.Restore;
import io.synod.diagnosis.StatusFormat;
import io.synod.member.membership.ChecksummedText;

/**
 * The manifest of a <i>backup set</i>: a backup of several logs. The set's directory contains the manifest as the file
 * {@code manifest}, next to the file {@code <id>.synod} of each log. {@link PartialSet} writes such a directory, and
 * {@link StoredBackup} reads any backup.
 * <p>
 * A manifest has format 2. Format 1 is a subset: it has only the lines of the logs.
 *
 * @param logs     the copied logs, ordered by id. The main log, if included, has id 0 and comes first.
 * @param missing  the logs that belong in this backup, but could not be copied.
 * @param warnings what else the operator must know before a restore, one sentence each.
 */
public record BackupSet(long writtenMs, List<Log> logs, Cut cut, List<Missing> missing, List<String> warnings)
{
    /** The placeholder for the name of log 0, the main log. */
    public static final String MAIN = "(main)";

    /** The placeholder name in {@link #missing} if the named logs could not even be listed. */
    static final String CATALOG = "(catalog)";

    private static final String MANIFEST = "manifest";
    private static final Pattern HEAD = Pattern.compile("synod-backup-set ([12]) (-?[0-9]{1,19})");
    private static final Pattern LOG = Pattern.compile("([0-9]{1,10}) ([0-9]{1,19}) ([0-9a-f]{1,16}) (\\S+) (.+)");
    private static final Pattern MISSING = Pattern.compile("missing ([0-9]{1,10}) (\\S+) (.*)");
    private static final String CUT = "cut ";
    private static final String WARNING = "warning ";
    private static final Pattern FILE = Pattern.compile("([0-9]+\\.synod(\\.new)?|manifest(\\.tmp)?)");

    /** Whether the logs end at mutually consistent points. */
    public enum Cut
    {
        /** No message between the logs is lost or repeated: they end at a consistent cut, or exchange no messages. */
        CONSISTENT,
        /** There is no consistent cut, so a transaction may be partly applied, and a message lost or repeated. */
        NONE,
        /** {@code synod recover} wrote the backup without a consistent cut, and has reported the consequences. */
        RECOVERED
    }

    /**
     * One log of the set.
     *
     * @param through the last command to restore, or {@link Restore#ALL}.
     * @param digest  the digest of the log's file, which distinguishes that file from the files of other backups.
     */
    public record Log(int id, long through, long digest, String name, LogOptions options)
    {
        /** Describes the log as the catalog did, without its replicas. */
        public LogInfo info()
        {
            return new LogInfo(name, id, options, List.of(), LogInfo.State.LIVE);
        }

        Log with(final LogOptions newOptions)
        {
            return new Log(id, through, digest, name, newOptions);
        }

        Log endingAt(final long sequence)
        {
            return new Log(id, sequence, digest, name, options);
        }
    }

    /** A log that is not in the backup. The reason is a clause, such as "no replica responds". */
    public record Missing(int id, String name, String reason)
    {
        @Override
        public String toString()
        {
            return (CATALOG.equals(name) ? "named logs are" : titleOf(name) + " is") + " missing: " + reason;
        }
    }

    /** A complete backup with a consistent cut. */
    BackupSet(final long writtenMs, final List<Log> logs)
    {
        this(writtenMs, logs, Cut.CONSISTENT, List.of(), List.of());
    }

    public static String titleOf(final String name)
    {
        return MAIN.equals(name) ? "the main log" : "log '" + name + "'";
    }

    /**
     * False if a log is missing, the cut is {@code NONE}, or a running cluster has given cause for a warning. Restoring
     * such a backup needs the operator's consent.
     */
    public boolean isComplete()
    {
        return missing.isEmpty() && isCompleteExceptForMissing();
    }

    /** Whether the logs that the backup does have are as in a complete one. */
    public boolean isCompleteExceptForMissing()
    {
        return cut == Cut.RECOVERED || cut == Cut.CONSISTENT && warnings.isEmpty();
    }

    /** What is missing or doubtful, as lines for the operator. */
    public List<String> problems()
    {
        final List<String> lines = new ArrayList<>();
        missing.forEach(log -> lines.add(log.toString()));
        if (cut == Cut.NONE)
        {
            lines.add("there is no consistent cut: transactions may be partly applied, and messages between logs " +
                "lost or repeated");
        }
        else if (cut == Cut.RECOVERED)
        {
            lines.add("'synod recover' wrote this backup, so its logs end at different points in time");
        }
        lines.addAll(warnings);
        return lines;
    }

    public static Path fileOf(final Path directory, final int id)
    {
        return directory.resolve(id + ".synod");
    }

    public static boolean isSet(final Path path)
    {
        return Files.isRegularFile(path.resolve(MANIFEST));
    }

    static void deleteAny(final Path backup) throws IOException
    {
        if (Files.isDirectory(backup))
        {
            delete(backup);
        }
        Files.deleteIfExists(backup);
    }

    /** Deletes a whole or partial set. If the directory contains other files too, this leaves them and fails. */
    static void delete(final Path directory) throws IOException
    {
        // Delete the manifest first, so that what a crash leaves is not mistaken for a complete set.
        Files.deleteIfExists(directory.resolve(MANIFEST));
        try (DirectoryStream<Path> files =
            Files.newDirectoryStream(directory, file -> FILE.matcher(file.getFileName().toString()).matches()))
        {
            for (final Path file : files)
            {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }

    void write(final Path directory) throws IOException
    {
        ChecksummedText.store(directory, MANIFEST, new StringBuilder(text()));
    }

    /** The manifest without its checksum. */
    String text()
    {
        final List<String> lines = new ArrayList<>();
        lines.add("synod-backup-set 2 " + writtenMs);
        logs.forEach(log -> lines.add(
            log.id + " " + log.through + " " + Long.toHexString(log.digest) + " " + log.name + " " + log.options));
        lines.add(CUT + cut);
        missing.forEach(log -> lines.add("missing " + log.id + " " + log.name + " " + printable(log.reason)));
        warnings.forEach(warning -> lines.add(WARNING + printable(warning)));
        return String.join("\n", lines) + "\n";
    }

    private static String printable(final String text)
    {
        return text.replaceAll("[^ -~]", "?");
    }

    static BackupSet read(final Path directory) throws IOException
    {
        final Path file = directory.resolve(MANIFEST);
        final List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        final boolean isSealed = lines.size() >= 2 && ChecksummedText.isSealed(lines);
        return parse(file.toString(), isSealed ? lines.subList(0, lines.size() - 1) : List.of());
    }

    /** Parses the lines that {@link #text} produces. {@code name} identifies the manifest in error messages. */
    static BackupSet parse(final String name, final List<String> lines) throws IOException
    {
        final String damaged = name + " is damaged, or is from a newer release. Use another backup.";
        final Matcher head = HEAD.matcher(lines.isEmpty() ? "" : lines.get(0));
        if (!head.matches())
        {
            throw new IOException(damaged);
        }
        try
        {
            return parse(Long.parseLong(head.group(2)), lines.subList(1, lines.size()));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IOException(damaged, ex);
        }
    }

    private static BackupSet parse(final long writtenMs, final List<String> lines)
    {
        final List<Log> logs = new ArrayList<>();
        final List<Missing> missing = new ArrayList<>();
        final List<String> warnings = new ArrayList<>();
        Cut cut = Cut.CONSISTENT;
        for (final String line : lines)
        {
            final Matcher absent = MISSING.matcher(line);
            if (absent.matches())
            {
                missing.add(new Missing(Integer.parseInt(absent.group(1)), absent.group(2), absent.group(3)));
            }
            else if (line.startsWith(CUT))
            {
                cut = Cut.valueOf(line.substring(CUT.length()));
            }
            else if (line.startsWith(WARNING))
            {
                warnings.add(line.substring(WARNING.length()));
            }
            else
            {
                logs.add(parseLog(line));
            }
        }
        return new BackupSet(writtenMs, logs, cut, missing, warnings);
    }

    private static Log parseLog(final String line)
    {
        final Matcher log = LOG.matcher(line);
        if (!log.matches())
        {
            throw new IllegalArgumentException("a line does not describe a log");
        }
        return new Log(Integer.parseInt(log.group(1)), Long.parseLong(log.group(2)),
            Long.parseUnsignedLong(log.group(3), 16), log.group(4), LogOptions.parse(log.group(5)));
    }

    public boolean hasMainLog()
    {
        return !logs.isEmpty() && logs.get(0).id == 0;
    }

    public List<Log> namedLogs()
    {
        return logs.subList(hasMainLog() ? 1 : 0, logs.size());
    }

    public String describe(final long length)
    {
        final int named = namedLogs().size();
        return (hasMainLog() ? "the main log and " : "") + StatusFormat.number(named) +
            (named == 1 ? " named log" : " named logs") + " of " + Instant.ofEpochMilli(writtenMs) + ", " +
            StatusFormat.bytes(length);
    }
}
