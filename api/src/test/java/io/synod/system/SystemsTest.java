// SPDX-License-Identifier: Apache-2.0
package io.synod.system;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What can be tested on any system. {@code testing/systems/check} runs the other systems. */
class SystemsTest
{
    @TempDir
    Path directory;

    @Test
    void anUnknownSystemGetsTheCautiousChoicesOfMacos()
    {
        assertEquals(OperatingSystem.LINUX, OperatingSystem.named("Linux"));
        assertEquals(OperatingSystem.WINDOWS, OperatingSystem.named("Windows Server 2022"));
        assertEquals(OperatingSystem.MACOS, OperatingSystem.named("Mac OS X"));
        assertEquals(OperatingSystem.MACOS, OperatingSystem.named("FreeBSD"));
    }

    @Test
    void anInterruptedThreadSyncsAndStaysInterrupted() throws IOException
    {
        final Path file = Files.createFile(directory.resolve("file"));
        Thread.currentThread().interrupt();
        try
        {
            PortableFiles.sync(file);
            PortableFiles.syncDirectory(directory);
        }
        finally
        {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void windowsWaitsForAFileThatIsInUse() throws IOException
    {
        WindowsFiles.retry(Long.MAX_VALUE, failing(new AccessDeniedException("a"), new FileSystemException("a")));

        assertThrows(AccessDeniedException.class, () -> WindowsFiles.retry(0, failing(new AccessDeniedException("a"))));
        assertThrows(NoSuchFileException.class,
            () -> WindowsFiles.retry(Long.MAX_VALUE, failing(new NoSuchFileException("a"))));
    }

    @Test
    void windowsLeavesNothingOfADeletedFileEvenAfterACrash() throws IOException
    {
        final Path file = Files.createFile(directory.resolve("file"));
        assertTrue(WindowsFiles.delete(file));
        assertFalse(WindowsFiles.delete(file));
        assertEquals(List.of(), List.of(directory.toFile().list()));

        Files.createFile(file);
        Files.createFile(directory.resolve(".deleted-before-a-crash"));
        WindowsFiles.finishDeletions(directory);
        assertEquals(List.of("file"), List.of(directory.toFile().list()));
    }

    private static WindowsFiles.Operation failing(final IOException... failures)
    {
        final Queue<IOException> left = new ArrayDeque<>(List.of(failures));
        return () ->
        {
            if (!left.isEmpty())
            {
                throw left.remove();
            }
        };
    }
}
