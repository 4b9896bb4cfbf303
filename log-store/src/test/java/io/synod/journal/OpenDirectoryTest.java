// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** A journal notices that its directory is not the one that it has open. */
class OpenDirectoryTest
{
    @TempDir
    private Path parent;
    private Path journal;
    private OpenDirectory open;

    @BeforeEach
    void opens() throws IOException
    {
        journal = Files.createDirectory(parent.resolve("journal"));
        Files.createFile(journal.resolve("lock"));
        Files.createFile(journal.resolve("mark"));
        open = new OpenDirectory(journal);
        assertNull(open.problem());
    }

    @Test
    void aDirectoryThatIsGoneIsNoticed() throws IOException
    {
        Files.move(journal, parent.resolve("elsewhere"));
        assertEquals(journal + " was deleted or moved away", open.problem());

        Files.move(parent.resolve("elsewhere"), journal);
        assertNull(open.problem());
    }

    @Test
    void filesOfTheSameNameAreNotTheSameFiles() throws IOException
    {
        Files.move(journal, parent.resolve("elsewhere"));
        Files.createDirectory(journal);
        assertEquals(journal + " has lost its file lock", open.problem());

        Files.createFile(journal.resolve("lock"));
        assertEquals(journal + " is no longer the directory that this process opened: its file lock was replaced",
            open.problem());
    }
}
