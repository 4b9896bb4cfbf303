// SPDX-License-Identifier: Apache-2.0
package io.synod.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Renames and deletes files that are in use. Windows may refuse to delete a mapped file, and may keep the name of a
 * deleted file taken until it is closed. But such a file can be renamed, and marked for deletion on its last close.
 */
final class WindowsFiles
{
    private static final String DELETED = ".deleted-";
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    interface Operation
    {
        void run() throws IOException;
    }

    private WindowsFiles()
    {
    }

    static void rename(final Path from, final Path to) throws IOException
    {
        retry(PATIENCE_NS, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    static boolean delete(final Path file) throws IOException
    {
        final Path renamed = file.resolveSibling(DELETED + UUID.randomUUID());
        try
        {
            rename(file, renamed);
        }
        catch (final NoSuchFileException ex)
        {
            return false;
        }
        retry(PATIENCE_NS, () -> deleteOnLastClose(renamed));
        return true;
    }

    static boolean isDeleted(final Path entry)
    {
        return entry.getFileName().toString().startsWith(DELETED);
    }

    static void finishDeletions(final Path directory) throws IOException
    {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, WindowsFiles::isDeleted))
        {
            for (final Path file : files)
            {
                try
                {
                    deleteOnLastClose(file);
                }
                catch (final FileSystemException ex)
                {
                    // A file that is marked already cannot be opened, and disappears when its last user closes it.
                }
            }
        }
    }

    private static void deleteOnLastClose(final Path file) throws IOException
    {
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.DELETE_ON_CLOSE).close();
    }

    /** Repeats an operation while a file is in use. Readers, virus scanners and indexers open files for a moment. */
    static void retry(final long patienceNs, final Operation operation) throws IOException
    {
        final long startNs = System.nanoTime();
        while (true)
        {
            try
            {
                operation.run();
                return;
            }
            catch (final FileSystemException ex)
            {
                // The JDK has no subclass for a sharing violation.
                final boolean mayBeInUse =
                    ex instanceof AccessDeniedException || ex.getClass() == FileSystemException.class;
                if (!mayBeInUse || System.nanoTime() - startNs >= patienceNs)
                {
                    throw ex;
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }
}
