// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The directory of a member's snapshots. Names are plain names of files in it. Any thread may call it; a file is for
 * one thread at a time. A failure throws an {@link IOException}; if the disk is full, a {@link SnapshotDiskFull}.
 */
public interface SnapshotStorage
{
    /** Creates the directory durably, unless it exists. */
    void makeDirectory() throws IOException;

    /** The names of the files in the directory, in any order; none if there is no directory. */
    List<String> list() throws IOException;

    /** Creates an empty file, in place of the one with that name. It is to be written from start to end. */
    SnapshotFile create(String name) throws IOException;

    /** Opens an existing file for reading. */
    SnapshotFile open(String name) throws IOException;

    /** Opens an existing file for reading and writing. */
    SnapshotFile openForWriting(String name) throws IOException;

    /**
     * Renames a file, and replaces the one that has the new name; those who have that one open keep it. Durable after
     * {@link #forceDirectory}.
     */
    void rename(String from, String to) throws IOException;

    /** Deletes a file, unless it is gone already. Durable after {@link #forceDirectory}. */
    void delete(String name) throws IOException;

    /** Makes the names of all files durable. */
    void forceDirectory() throws IOException;

    /** The free bytes on the disk, or {@link SnapshotDiskFull#UNKNOWN}. */
    long freeBytes();

    /** Allocates the buffer that pieces are written from, direct if that saves a copy. One is used for all files. */
    default ByteBuffer buffer(final int length)
    {
        return ByteBuffer.allocate(length);
    }

    /** Time of the day, in milliseconds since 1970. */
    default long timeMs()
    {
        return System.currentTimeMillis();
    }

    /** A clock that never goes back. */
    default long nanoTime()
    {
        return System.nanoTime();
    }

    /** Holds up the thread that writes for at most this long, to limit its rate. */
    default void pause(final long nanos)
    {
        LockSupport.parkNanos(nanos);
    }

    /** An open file. */
    interface SnapshotFile extends AutoCloseable
    {
        /** Its length in bytes. */
        long length() throws IOException;

        /** Fills a buffer from its position to its limit, or to the end of the file. */
        void read(long offset, ByteBuffer into) throws IOException;

        /** Writes all remaining bytes of a buffer, at an offset that is at most the length of the file. */
        void write(long offset, ByteBuffer from) throws IOException;

        /** Makes durable what was written, and the length of the file. */
        void force() throws IOException;

        @Override
        void close() throws IOException;
    }
}
