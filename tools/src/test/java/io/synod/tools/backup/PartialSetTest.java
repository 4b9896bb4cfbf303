// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** How a finished set takes the place of an earlier one. */
final class PartialSetTest
{
    @Test
    void aCopyThatTheOperatorHasKeptDoesNotPreventAReplacement(@TempDir final Path directory) throws IOException
    {
        final Path target = directory.resolve("backup");
        final Path kept = Files.writeString(directory.resolve("backup.old"), "kept");
        for (long writtenMs = 1; writtenMs <= 2; writtenMs++)
        {
            try (PartialSet set = new PartialSet(directory.resolve("backup.partial")))
            {
                set.finish(new BackupSet(writtenMs, List.of()), target, true);
            }
        }

        assertEquals(2, BackupSet.read(target).writtenMs());
        assertEquals("kept", Files.readString(kept));
        try (Stream<Path> files = Files.list(directory))
        {
            assertEquals(List.of(target, kept), files.sorted().toList());
        }
    }
}
