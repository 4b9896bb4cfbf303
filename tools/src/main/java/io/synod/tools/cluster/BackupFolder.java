// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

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
 * A directory with the newest backups of a cluster, at most {@code kept} of them. Their names have its name and the
 * time, as in {@code synod-2026-01-31T09-30-00Z.synod}. Other files in it are left alone.
 */
record BackupFolder(Path directory, String clusterName, int kept)
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss'Z'").withZone(ZoneOffset.UTC);
    private static final String ANY_TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ";
    private static final String SUFFIX = ".synod";

    /** A cluster's name may have a slash. */
    private String prefix()
    {
        return URLEncoder.encode(clusterName, StandardCharsets.UTF_8) + "-";
    }

    Path fileOf(final Instant time)
    {
        return directory.resolve(prefix() + TIME.format(time) + SUFFIX);
    }

    /** The temporary file always has the same name, so that the next backup overwrites what a killed process left. */
    BackupWriter create(final Path file) throws IOException
    {
        return BackupWriter.create(file, directory.resolve(prefix() + "backup.new"), false);
    }

    /** The directory of a set until it is complete. */
    Path partialSet()
    {
        return directory.resolve(prefix() + "backup.partial");
    }

    /**
     * Deletes the oldest backups of this cluster. The newest stays, even if the clock was set back and it seems the
     * oldest.
     */
    void removeOld(final Path newest) throws IOException
    {
        final Pattern name = Pattern.compile(Pattern.quote(prefix()) + ANY_TIME + Pattern.quote(SUFFIX));
        final List<Path> old;
        try (Stream<Path> files = Files.list(directory))
        {
            old = files.filter(file -> name.matcher(file.getFileName().toString()).matches())
                .filter(file -> !file.getFileName().equals(newest.getFileName()))
                .sorted(Comparator.reverseOrder()).skip(kept - 1L).toList();
        }
        for (final Path file : old)
        {
            BackupSet.deleteAny(file);
        }
    }
}
