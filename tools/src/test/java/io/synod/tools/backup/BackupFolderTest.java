// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Old backups go, and nothing else. */
final class BackupFolderTest
{
    private static final BackupSeries ALL = BackupSeries.of(7, true, List.of());

    @TempDir
    private Path directory;

    private Path backup(final String cluster, final int day) throws IOException
    {
        return backup(cluster, day, ALL);
    }

    private Path backup(final String cluster, final int day, final BackupSeries series) throws IOException
    {
        return Files.createFile(
            new BackupFolder(directory, cluster, 1).fileOf(Instant.parse("2026-01-0" + day + "T09:30:00Z"), series));
    }

    private List<String> names() throws IOException
    {
        try (Stream<Path> files = Files.list(directory))
        {
            return files.map(file -> file.getFileName().toString().replace("-" + ALL.tag(), "")).sorted().toList();
        }
    }

    @Test
    void theNewestOfThisClusterStay() throws IOException
    {
        for (int day = 1; day <= 4; day++)
        {
            backup("a/b", day);
        }
        Files.createFile(directory.resolve("a%2Fb-monday.synod"));
        backup("a/b-c", 1);
        new BackupFolder(directory, "a/b", 2).removeOld(backup("a/b", 5), ALL);
        assertEquals(List.of("a%2Fb-2026-01-04T09-30-00Z.synod", "a%2Fb-2026-01-05T09-30-00Z.synod",
            "a%2Fb-c-2026-01-01T09-30-00Z.synod", "a%2Fb-monday.synod"), names());
    }

    @Test
    void incompleteBackupsNeverDisplaceCompleteOnes() throws IOException
    {
        final BackupFolder folder = new BackupFolder(directory, "a", 2);
        backup("a", 1);
        for (int day = 2; day <= 5; day++)
        {
            final Path file = backup("a", day);
            folder.removeOld(Files.move(file, BackupFolder.incomplete(file)), ALL);
        }
        assertEquals(List.of("a-2026-01-01T09-30-00Z.synod", "a-2026-01-04T09-30-00Z.synod.incomplete",
            "a-2026-01-05T09-30-00Z.synod.incomplete"), names());

        folder.removeOld(backup("a", 6), ALL);
        folder.removeOld(backup("a", 7), ALL);
        assertEquals(List.of("a-2026-01-06T09-30-00Z.synod", "a-2026-01-07T09-30-00Z.synod"), names());
    }

    @Test
    void aBackupReplacesOnlyThoseOfItsClusterAndItsLogs() throws IOException
    {
        final BackupFolder folder = new BackupFolder(directory, "a", 1);
        final List<BackupSeries> all = List.of(ALL, BackupSeries.of(8, true, List.of()),
            BackupSeries.of(7, false, List.of()), BackupSeries.of(7, true, List.of("x")),
            BackupSeries.of(7, true, List.of("x", "y")));
        final Path untagged = Files.createFile(directory.resolve("a-2026-01-01T09-30-00Z.synod"));
        for (final BackupSeries series : all)
        {
            final Path replaced = backup("a", 2, series);
            folder.removeOld(backup("a", 3, series), series);
            assertFalse(Files.exists(replaced));
        }
        assertTrue(Files.exists(untagged));
        assertEquals(all.size() + 1, names().size());
        assertEquals(all.size(), folder.countOthers(ALL));
        assertEquals(all.get(4), BackupSeries.of(7, true, List.of("y", "x", "y")));
    }

    @Test
    void theNewOneStaysWhenTheClockWasSetBack() throws IOException
    {
        backup("a", 2);
        backup("a", 3);
        new BackupFolder(directory, "a", 1).removeOld(backup("a", 1), ALL);
        assertEquals(List.of("a-2026-01-01T09-30-00Z.synod"), names());
    }
}
