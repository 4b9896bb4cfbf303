// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.LogOptions;
import io.synod.backup.BackupReader;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.diagnosis.StatusWords;
import io.synod.member.SealedText;

/**
 * A backup of several logs: a directory with the file {@code <id>.synod} for each, and this list of them as the file
 * {@code manifest}.
 *
 * @param logs in the order of their ids. Log 0 is the first, if it is there.
 */
record BackupSet(long writtenMs, List<Log> logs)
{
    private static final String MANIFEST = "manifest";
    private static final String HEAD = "synod-backup-set 1 ";
    private static final Pattern LOG = Pattern.compile("([0-9]{1,10}) ([0-9]{1,19}) ([0-9a-f]{1,16}) (\\S+) (.+)");
    private static final Pattern FILE = Pattern.compile("([0-9]+\\.synod(\\.new)?|manifest(\\.tmp)?)");

    /**
     * One log.
     *
     * @param through the last command to restore, or {@link Restore#ALL}.
     * @param digest  of its file, which tells it from the files of other backups.
     */
    record Log(int id, long through, long digest, String name, LogOptions options)
    {
    }

    static Path fileOf(final Path directory, final int id)
    {
        return directory.resolve(id + ".synod");
    }

    static boolean isOne(final Path path)
    {
        return Files.isRegularFile(path.resolve(MANIFEST));
    }

    /** Deletes a backup, whether it is a set or a single file. */
    static void deleteAny(final Path backup) throws IOException
    {
        if (Files.isDirectory(backup))
        {
            delete(backup);
        }
        Files.deleteIfExists(backup);
    }

    /** Deletes a whole or partial set. Fails if the directory holds other files, which it leaves. */
    static void delete(final Path directory) throws IOException
    {
        // First, so that what is left after a crash is not taken for a whole set.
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
        final StringBuilder text = new StringBuilder(HEAD).append(writtenMs).append('\n');
        logs.forEach(log -> text.append(log.id + " " + log.through + " " + Long.toHexString(log.digest) + " " +
            log.name + " " + log.options + '\n'));
        SealedText.store(directory, MANIFEST, text);
    }

    static BackupSet read(final Path directory) throws IOException
    {
        final Path file = directory.resolve(MANIFEST);
        final List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        final String damaged = file + " is damaged, or is from a newer release. Use another backup.";
        if (lines.size() < 2 || !lines.get(0).startsWith(HEAD) || !SealedText.isSealed(lines))
        {
            throw new IOException(damaged);
        }
        try
        {
            return new BackupSet(Long.parseLong(lines.get(0).substring(HEAD.length())),
                lines.subList(1, lines.size() - 1).stream().map(BackupSet::parse).toList());
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IOException(damaged, ex);
        }
    }

    private static Log parse(final String line)
    {
        final Matcher log = LOG.matcher(line);
        if (!log.matches())
        {
            throw new IllegalArgumentException("a line does not describe a log");
        }
        return new Log(Integer.parseInt(log.group(1)), Long.parseLong(log.group(2)),
            Long.parseUnsignedLong(log.group(3), 16), log.group(4), LogOptions.parse(log.group(5)));
    }

    /** Checks every byte of every file, and describes the set. */
    String verify(final Path directory) throws IOException
    {
        long length = 0;
        for (final Log log : logs)
        {
            final Path file = fileOf(directory, log.id);
            final BackupSummary summary = BackupReader.verify(file);
            if (summary.digest() != log.digest)
            {
                throw new IOException(file + " belongs to another backup. Use a complete copy of the directory.");
            }
            length += summary.length();
        }
        return describe(length);
    }

    boolean hasMainLog()
    {
        return !logs.isEmpty() && logs.get(0).id == 0;
    }

    List<Log> namedLogs()
    {
        return logs.subList(hasMainLog() ? 1 : 0, logs.size());
    }

    String describe(final long length)
    {
        final int named = namedLogs().size();
        return (hasMainLog() ? "the main log and " : "") + StatusWords.number(named) +
            (named == 1 ? " named log" : " named logs") + " of " + Instant.ofEpochMilli(writtenMs) + ", " +
            StatusWords.bytes(length);
    }
}
