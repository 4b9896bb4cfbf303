// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import org.agrona.CloseHelper;

/**
 * A file lock that shows that a process is using a media driver's directory. The operating system releases the lock
 * when the process exits, even if it was killed. So a dead owner is detected immediately, without relying on clocks or
 * on process ids, which may be reused.
 */
record DirectoryLock(String property, FileChannel channel) implements AutoCloseable
{
    /**
     * The prefix of the system properties that record which lock files this process has open. A file must not be opened
     * twice, because closing any of its descriptors releases all of the process's locks on it. System properties are
     * used because a static field is not shared between class loaders.
     */
    private static final String PROPERTY = "io.synod.driver.lock:";

    /**
     * Locks a file without waiting, and creates it if need be. Returns null if this or another running process holds
     * the lock.
     *
     * @throws IOException if the file cannot be created or locked.
     */
    static DirectoryLock take(final Path file) throws IOException
    {
        final String property = PROPERTY + file.toAbsolutePath().normalize();
        if (System.getProperties().putIfAbsent(property, "") != null)
        {
            return null;
        }
        FileChannel channel = null;
        DirectoryLock taken = null;
        try
        {
            channel = FileChannel.open(file, StandardOpenOption.CREATE,
                StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            if (channel.tryLock() != null)
            {
                taken = new DirectoryLock(property, channel);
            }
            return taken;
        }
        catch (final OverlappingFileLockException ex)
        {
            // Another thread has locked and renamed this directory, and is deleting it.
            return null;
        }
        finally
        {
            if (taken == null)
            {
                CloseHelper.quietClose(channel);
                System.getProperties().remove(property);
            }
        }
    }

    /**
     * Reads the process id of the previous owner, whose files may still be in the directory; 0 if there was none.
     *
     * @throws IOException if the file cannot be read.
     */
    long readOwner() throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES);
        return channel.read(bytes, 0) == Long.BYTES ? bytes.getLong(0) : 0;
    }

    /**
     * Records this process as the owner. Call this after deleting the previous owner's files.
     *
     * @throws IOException if the file cannot be written.
     */
    void writeOwner() throws IOException
    {
        channel.write(ByteBuffer.allocate(Long.BYTES).putLong(0, ProcessHandle.current().pid()), 0);
    }

    /** Closing the file releases the lock, even if the system reports an error. */
    @Override
    public void close()
    {
        CloseHelper.quietClose(channel);
        System.getProperties().remove(property);
    }
}
