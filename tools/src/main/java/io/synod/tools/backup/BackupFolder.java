// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.backup.BackupWriter;

/**
 * A directory with the {@code kept} newest backups of each {@link BackupSeries}. A file name has the cluster's name,
 * the time and the series, as in {@code synod-2026-01-31T09-30-00Z-5c1e07a9d2b43f68-all.synod}. Other files in the
 * directory are left alone.
 */
record BackupFolder(Path directory, String clusterName, int kept)
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss'Z'").withZone(ZoneOffset.UTC);
    private static final String ANY_TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ";
    private static final String SUFFIX = ".synod";
    private static final String INCOMPLETE = ".incomplete";

    /** The name for an incomplete backup, so that it is not mistaken for a complete one and does not replace one. */
    static Path incomplete(final Path file)
    {
        return file.resolveSibling(file.getFileName() + INCOMPLETE);
    }

    /** The prefix of the file names. It is URL-encoded, because a cluster's name may contain a slash. */
    private String prefix()
    {
        return URLEncoder.encode(clusterName, StandardCharsets.UTF_8) + "-";
    }

    Path fileOf(final Instant time, final BackupSeries series)
    {
        return directory.resolve(prefix() + TIME.format(time) + "-" + series.tag() + SUFFIX);
    }

    /**
     * Starts a single-file backup. Its temporary file always has the same name, so that it overwrites any file that a
     * killed backup has left. The caller must rename it once the series is known.
     */
    BackupWriter create() throws IOException
    {
        return BackupWriter.create(
            directory.resolve(prefix() + "backup"), directory.resolve(prefix() + "backup.new"), false);
    }

    /** The directory in which a backup set is written until it is complete. */
    Path partialSet()
    {
        return directory.resolve(prefix() + "backup.partial");
    }

    /**
     * Deletes the old backups of a series. A complete backup is deleted if {@code kept} complete ones are newer, and an
     * incomplete backup if {@code kept} of either kind are newer. The backup {@code newest} is always retained, even if
     * the clock was set back and its name makes it look old.
     */
    void removeOld(final Path newest, final BackupSeries series) throws IOException
    {
        final List<Path> all = Stream.concat(Stream.of(newest), list(Pattern.quote("-" + series.tag())).stream()
            .filter(file -> !file.getFileName().equals(newest.getFileName()))).toList();
        final List<Path> old = Stream.concat(all.stream().filter(BackupFolder::isComplete).skip(kept),
            all.stream().skip(kept).filter(file -> !isComplete(file))).toList();
        for (final Path file : old)
        {
            BackupSet.deleteAny(file);
        }
    }

    /** Counts the backups with this cluster name that belong to another series, or whose name has no series. */
    int countOthers(final BackupSeries series) throws IOException
    {
        return list("(-[0-9a-z]+-[0-9a-z]+)?").size() - list(Pattern.quote("-" + series.tag())).size();
    }

    /** Lists the backups whose name continues after the time as the expression says, newest first. */
    private List<Path> list(final String afterTime) throws IOException
    {
        final Pattern name = Pattern.compile(Pattern.quote(prefix()) + ANY_TIME + afterTime + Pattern.quote(SUFFIX) +
            "(" + Pattern.quote(INCOMPLETE) + ")?");
        try (Stream<Path> files = Files.list(directory))
        {
            return files.filter(file -> name.matcher(file.getFileName().toString()).matches())
                .sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static boolean isComplete(final Path file)
    {
        return !file.toString().endsWith(INCOMPLETE);
    }
}
