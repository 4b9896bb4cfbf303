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

/** Old backups go, and nothing else. */
final class BackupFolderTest
{
    @TempDir
    private Path directory;

    private Path backup(final String cluster, final int day) throws IOException
    {
        return Files.createFile(
            new BackupFolder(directory, cluster, 1).fileOf(Instant.parse("2026-01-0" + day + "T09:30:00Z")));
    }

    private List<String> names() throws IOException
    {
        try (Stream<Path> files = Files.list(directory))
        {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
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
        new BackupFolder(directory, "a/b", 2).removeOld(backup("a/b", 5));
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
            folder.removeOld(Files.move(file, BackupFolder.incomplete(file)));
        }
        assertEquals(List.of("a-2026-01-01T09-30-00Z.synod", "a-2026-01-04T09-30-00Z.synod.incomplete",
            "a-2026-01-05T09-30-00Z.synod.incomplete"), names());

        folder.removeOld(backup("a", 6));
        folder.removeOld(backup("a", 7));
        assertEquals(List.of("a-2026-01-06T09-30-00Z.synod", "a-2026-01-07T09-30-00Z.synod"), names());
    }

    @Test
    void theNewOneStaysWhenTheClockWasSetBack() throws IOException
    {
        backup("a", 2);
        backup("a", 3);
        new BackupFolder(directory, "a", 1).removeOld(backup("a", 1));
        assertEquals(List.of("a-2026-01-01T09-30-00Z.synod"), names());
    }
}
