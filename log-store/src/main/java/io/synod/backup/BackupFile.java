// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

import org.agrona.DirectBuffer;

import io.synod.journal.DiskStorage;
import io.synod.system.PortableFiles;

/** Writes a backup under a temporary name, and renames it once it is complete and synced to disk. */
final class BackupFile implements BackupOutput
{
    /** The bytes between two fsyncs. A single fsync at the end would stall a member's journal on the same disk. */
    private static final int FORCE_LENGTH = 8 << 20;

    private final Path temporary;
    private final boolean isReplacing;
    private final FileChannel channel;
    private final ByteBuffer chunk = ByteBuffer.allocate(1 << 16);
    private Path file;
    private long position;
    private long forcedLength;
    private boolean isFinished;

    BackupFile(final Path file, final Path temporary, final boolean isReplacing) throws IOException
    {
        this.file = file;
        this.temporary = temporary;
        this.isReplacing = isReplacing;
        refuseExisting();
        channel = FileChannel.open(
            temporary, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), DiskStorage.rights("rw-------"));
        // The file may be gone, if another process renamed or deleted it between our open and our lock.
        if (!tryLock(channel) || !Files.exists(temporary))
        {
            channel.close();
            throw new IOException(
                temporary + " is being written by another backup: wait for it to finish, or choose another file");
        }
    }

    private static boolean tryLock(final FileChannel channel) throws IOException
    {
        try
        {
            return channel.tryLock() != null;
        }
        catch (final OverlappingFileLockException byThisProcess)
        {
            return false;
        }
    }

    private void refuseExisting() throws IOException
    {
        if (!isReplacing && Files.exists(file))
        {
            throw new FileAlreadyExistsException(file.toString());
        }
    }

    @Override
    public boolean pollCapacity()
    {
        return true;
    }

    @Override
    public void write(final DirectBuffer buffer, final int index, final int length) throws IOException
    {
        int written = 0;
        while (written < length)
        {
            final int count = Math.min(chunk.capacity(), length - written);
            buffer.getBytes(index + written, chunk.clear(), count);
            chunk.flip();
            while (chunk.hasRemaining())
            {
                position += channel.write(chunk, position);
            }
            written += count;
        }
        if (position - forcedLength >= FORCE_LENGTH)
        {
            channel.force(false);
            forcedLength = position;
        }
    }

    @Override
    public void startAgain()
    {
        position = 0;
        forcedLength = 0;
    }

    @Override
    public void rename(final Path newFile)
    {
        file = newFile;
    }

    @Override
    public void finish() throws IOException
    {
        // An abandoned attempt to fetch the backup from another member may have left a longer file.
        channel.truncate(position);
        channel.force(true);
        refuseExisting();
        PortableFiles.rename(temporary, file);
        isFinished = true;
        PortableFiles.syncDirectory(file.toAbsolutePath().getParent());
    }

    @Override
    public void close() throws IOException
    {
        if (channel.isOpen())
        {
            if (!isFinished)
            {
                Files.deleteIfExists(temporary);
            }
            channel.close();
        }
    }
}
