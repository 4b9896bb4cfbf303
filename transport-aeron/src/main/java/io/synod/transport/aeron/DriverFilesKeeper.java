// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.aeron.CncFileDescriptor;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import io.synod.support.Daemon;

/**
 * Recreates a media driver's directory if another program removes it. At a user's last logout, systemd removes all
 * their files in {@code /dev/shm}, even if their processes are still running (RemoveIPC in {@code logind.conf}). It
 * also removes files in {@code /tmp} that look old.
 * <p>
 * Existing mappings stay valid, so open streams continue. But new streams need the directories, and new clients in this
 * process need {@code cnc.dat}. That file cannot be recreated, so this class keeps it open. If it is removed, a
 * symbolic link to the open descriptor takes its place. A dedicated thread checks once a second.
 */
final class DriverFilesKeeper implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Path OPEN_FILES = Path.of("/proc/self/fd");

    private final DriverDirectory directory;
    private final ErrorHandler errorHandler;
    private final FileChannel opened;
    /** The path of {@link #opened} under {@code /proc}, which works from other processes too. */
    private final Path link;
    private final Thread thread = new Daemon("synod-driver-files").newThread(this::run);
    private boolean isClosed;

    private DriverFilesKeeper(
        final DriverDirectory directory, final ErrorHandler errorHandler, final FileChannel opened, final Path link)
    {
        this.directory = directory;
        this.errorHandler = errorHandler;
        this.opened = opened;
        this.link = link;
        thread.start();
    }

    /** Starts to watch a running driver's directory. Returns null on systems without Linux's {@code /proc/self/fd}. */
    static DriverFilesKeeper start(final DriverDirectory directory, final ErrorHandler errorHandler)
    {
        FileChannel opened = null;
        DriverFilesKeeper keeper = null;
        try
        {
            final Path file = Path.of(directory.driver, CncFileDescriptor.CNC_FILE).toRealPath();
            opened = Files.isDirectory(OPEN_FILES) ? FileChannel.open(file, StandardOpenOption.READ) : null;
            final Path link = opened == null ? null : linkTo(file);
            keeper = link == null ? null : new DriverFilesKeeper(directory, errorHandler, opened, link);
        }
        catch (final IOException ex)
        {
            errorHandler.onError(new IllegalStateException("the files of the media driver in " + directory.driver +
                " cannot be watched: do not let systemd remove them", ex));
        }
        finally
        {
            if (keeper == null)
            {
                CloseHelper.quietClose(opened);
            }
        }
        return keeper;
    }

    private static Path linkTo(final Path file) throws IOException
    {
        try (DirectoryStream<Path> links = Files.newDirectoryStream(OPEN_FILES))
        {
            for (final Path link : links)
            {
                if (isLink(link, file))
                {
                    return Path.of("/proc", Long.toString(ProcessHandle.current().pid()), "fd",
                        link.getFileName().toString());
                }
            }
        }
        return null;
    }

    private static boolean isLink(final Path link, final Path file)
    {
        try
        {
            return Files.readSymbolicLink(link).equals(file);
        }
        catch (final IOException ex)
        {
            // Another thread has closed that file meanwhile.
            return false;
        }
    }

    private void run()
    {
        while (check())
        {
            LockSupport.parkNanos(INTERVAL_NS);
        }
    }

    /** Checks the directory once. Returns false once this keeper is closed. */
    private synchronized boolean check()
    {
        try
        {
            if (!isClosed && directory.restore(link))
            {
                errorHandler.onError(new IllegalStateException("the files of the media driver in " +
                    directory.driver + " were removed and have been recreated. systemd removes them when the last " +
                    "session of user " + System.getProperty("user.name") + " ends: to prevent that, run 'loginctl " +
                    "enable-linger' for this user, or set RemoveIPC=no in logind.conf"));
            }
        }
        catch (final IOException ex)
        {
            errorHandler.onError(new IllegalStateException("the files of the media driver in " + directory.driver +
                " were removed and cannot be recreated yet: new clients cannot connect", ex));
        }
        return !isClosed;
    }

    /** Call this before closing the driver and deleting its directory. */
    @Override
    public void close()
    {
        synchronized (this)
        {
            isClosed = true;
        }
        LockSupport.unpark(thread);
        CloseHelper.quietClose(opened);
    }
}
