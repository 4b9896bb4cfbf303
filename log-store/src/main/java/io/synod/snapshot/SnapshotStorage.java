// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The file operations that a {@link SnapshotStore} performs in its directory. Names are plain file names without a
 * path. Any thread may call these methods, but only one at a time may use a file. A failure throws an
 * {@link IOException}, which is a {@link SnapshotDiskFull} if the disk is full.
 */
public interface SnapshotStorage
{
    /** Creates the directory durably, unless it exists. */
    void makeDirectory() throws IOException;

    /** The names of the files in the directory, in any order; none if there is no directory. */
    List<String> list() throws IOException;

    /** Creates an empty file, replacing any with that name. It must be written sequentially. */
    SnapshotFile create(String name) throws IOException;

    SnapshotFile open(String name) throws IOException;

    SnapshotFile openForWriting(String name) throws IOException;

    /**
     * Renames a file, replacing any with the new name; open handles of the replaced file stay valid. The change is
     * durable after {@link #forceDirectory}.
     */
    void rename(String from, String to) throws IOException;

    /** Deletes a file, unless it is gone already. Durable after {@link #forceDirectory}. */
    void delete(String name) throws IOException;

    /** Whether the storage is a real directory. A simulated one can attach files only by copying them. */
    default boolean isOnDisk()
    {
        return false;
    }

    /** Creates a hard link to a file outside the directory, replacing {@code name}. Returns false if it cannot. */
    default boolean linkFrom(final Path source, final String name) throws IOException
    {
        return false;
    }

    /** Creates a hard link outside the directory. Returns false if it cannot. */
    default boolean linkTo(final String name, final Path target)
    {
        return false;
    }

    /** Whether a file exists, and is the same file as one outside the directory. */
    default boolean isLink(final String name, final Path other)
    {
        return false;
    }

    /** Makes the names of all files durable. */
    void forceDirectory() throws IOException;

    /** The free bytes on the disk, or {@link SnapshotDiskFull#UNKNOWN}. */
    long freeBytes();

    /** Allocates the buffer from which files are written, off-heap if that saves a copy. It is reused for all files. */
    default ByteBuffer buffer(final int length)
    {
        return ByteBuffer.allocate(length);
    }

    /** Returns the wall-clock time in epoch milliseconds. */
    default long timeMs()
    {
        return System.currentTimeMillis();
    }

    default long nanoTime()
    {
        return System.nanoTime();
    }

    /** Pauses the writing thread for at most this long, to limit its rate. */
    default void pause(final long nanos)
    {
        LockSupport.parkNanos(nanos);
    }

    interface SnapshotFile extends AutoCloseable
    {
        long length() throws IOException;

        /** Fills a buffer from its position to its limit, or to the end of the file. */
        void read(long offset, ByteBuffer into) throws IOException;

        /** Writes all remaining bytes of a buffer, at an offset that is at most the length of the file. */
        void write(long offset, ByteBuffer from) throws IOException;

        /** Syncs the file's contents and length to disk. */
        void force() throws IOException;

        @Override
        void close() throws IOException;
    }
}
