// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a node refuses to start with, before anything is opened. */
final class StartChecksTest
{
    @TempDir
    private Path directory;

    @Test
    void saysWhoMayNotMakeADirectory()
    {
        assertEquals("dataDirectory=a/b cannot be created: user " + System.getProperty("user.name") + " may not " +
            "write to its parent; create it for this user, or choose another directory",
            StartChecks.notMade(Path.of("a/b"), new AccessDeniedException("/x/a/b")).getMessage());
    }

    @Test
    void refusesFilesOfAnotherUser() throws IOException
    {
        StartChecks.checkRights(directory.resolve("none"));
        final Path journal = Files.createDirectory(directory.resolve("journal"));
        final Path lock = Files.createFile(journal.resolve("lock"));
        Files.createDirectory(directory.resolve("lost+found"), PosixFilePermissions.asFileAttribute(
            PosixFilePermissions.fromString("---------")));
        StartChecks.checkRights(directory);
        // Root may write everything, but it cannot write what is not there.
        Files.delete(lock);
        Files.createSymbolicLink(lock, directory.resolve("nowhere"));
        final String message =
            assertThrows(ConfigException.class, () -> StartChecks.checkRights(directory)).getMessage();
        assertTrue(message.contains(" may not read and write " + lock), message);
    }
}
