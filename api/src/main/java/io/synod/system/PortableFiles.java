// SPDX-License-Identifier: Apache-2.0
package io.synod.system;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

import static io.synod.system.OperatingSystem.CURRENT;

/** File operations that come as close to their meaning on Linux as each system allows. Interrupts do not stop them. */
public final class PortableFiles
{
    private PortableFiles()
    {
    }

    /** Makes a file's contents durable. */
    public static void sync(final Path file) throws IOException
    {
        sync(file, CURRENT.syncsReadOnlyFiles() ? StandardOpenOption.READ : StandardOpenOption.WRITE);
    }

    /** Makes the names in a directory durable. Does nothing on Windows, where Java cannot open a directory. */
    public static void syncDirectory(final Path directory) throws IOException
    {
        if (syncsDirectory(directory))
        {
            sync(directory, StandardOpenOption.READ);
        }
    }

    /** Whether a directory can be synced. One on Windows cannot, nor one in a file system of the JVM's own. */
    public static boolean syncsDirectory(final Path directory)
    {
        return CURRENT.syncsDirectories() && directory.getFileSystem().equals(FileSystems.getDefault());
    }

    private static void sync(final Path path, final StandardOpenOption mode) throws IOException
    {
        boolean isInterrupted = false;
        try
        {
            while (true)
            {
                try (FileChannel channel = FileChannel.open(path, mode))
                {
                    channel.force(true);
                    return;
                }
                catch (final ClosedByInterruptException ex)
                {
                    isInterrupted |= Thread.interrupted();
                }
            }
        }
        finally
        {
            if (isInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Renames a file or a directory atomically, and replaces a file with the new name. On Windows, this fails if the
     * replaced file, or any file in the renamed directory, stays open for a second.
     */
    public static void rename(final Path from, final Path to) throws IOException
    {
        if (CURRENT.unlinksOpenFiles())
        {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        }
        else
        {
            WindowsFiles.rename(from, to);
        }
    }

    /**
     * Deletes a file, and returns whether it existed. Its channels and mappings stay valid, and its name is free at
     * once. On Windows, it has {@linkplain #isDeleted another name} until they are closed.
     */
    public static boolean delete(final Path file) throws IOException
    {
        return CURRENT.unlinksOpenFiles() ? Files.deleteIfExists(file) : WindowsFiles.delete(file);
    }

    /** Whether an entry of a directory is a deleted file that is still in use, and may not be opened. */
    public static boolean isDeleted(final Path entry)
    {
        return WindowsFiles.isDeleted(entry);
    }

    /** Completes the deletions in a directory that a crash has interrupted. */
    public static void finishDeletions(final Path directory) throws IOException
    {
        if (!CURRENT.unlinksOpenFiles())
        {
            WindowsFiles.finishDeletions(directory);
        }
    }
}
