// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/**
 * The file operations that a journal performs in its directory. Names are plain file names without a path, and "force"
 * means fsync. A failure throws a {@link StorageFault}, except that {@link NewFile#fill}, {@link #fill} and {@link
 * #rename} return false if the disk is full.
 */
@Internal
public interface Storage extends ReadableStorage, AutoCloseable
{
    /**
     * Creates a file, replacing any with that name. The file has no disk blocks yet, and appears in the directory with
     * its first write. Zeros are written in pieces of {@code pieceLength} bytes, and the operating system may cache the
     * file in units of that size. Small pieces make an fsync write less, and large pieces make access to new pages
     * cheaper.
     */
    NewFile create(String name, int length, int pieceLength);

    /** Like {@link #create}, but overwrites an existing file of this name and length, which must have no readers. */
    NewFile reuse(String name, int length, int pieceLength);

    /**
     * Maps a file that may be shorter than the mapping, and that {@link #fill} extends. Bytes after the end of the file
     * must not be accessed. A crash during this call may leave the file with the length of the mapping, padded with
     * zeros that have no disk blocks.
     */
    MappedFile openGrowing(String name, int length);

    /**
     * Writes zeros into an existing file, in pieces as {@link #create} does, so that the file system allocates disk
     * blocks for it. Mappings of the file show the zeros. Other threads may write other bytes of the file at the same
     * time. Returns false if the disk is full; it may be tried again.
     */
    boolean fill(String name, int offset, int length, int pieceLength);

    /**
     * Renames a file, replacing any with the new name. The change is durable after {@link #forceDirectory}. Returns
     * false if the disk has no space for the new name; the caller may retry.
     */
    boolean rename(String from, String to);

    /**
     * Returns how many segments before the active one the writer may keep mapped, at least 1. The same number of older
     * segments may be mapped for reading.
     */
    int mappedSegments();

    /** Returns whether the disk has space for a file. This does not reserve the space. */
    boolean hasSpaceFor(long length);

    /**
     * Like {@link #hasSpaceFor}, for a file that must be written before old records can be deleted, such as a snapshot
     * or a new segment. May release disk space that is reserved for such files.
     */
    default boolean freeSpaceToTruncate(final long length)
    {
        return hasSpaceFor(length);
    }

    /**
     * Returns whether this many zeros may stay unsynced in new files. If so, they reserve their disk space, an fsync of
     * another range does not write them, and a block that a power failure loses reads as zeros.
     */
    boolean mayLeaveUnsynced(long length);

    /** Describes the last failure for lack of space. Only for the thread that creates files. */
    String refusal();

    boolean exists(String name);

    /** Deletes an existing file. Durable after {@link #forceDirectory}. */
    void delete(String name);

    /** Makes the names of all files durable. */
    void forceDirectory();

    @Override
    void close();

    /** A file that is being created. Not thread-safe. */
    interface NewFile
    {
        /**
         * Sets the file's length and writes its first bytes, before the file has all its disk blocks. Use this for a
         * file whose contents are not synced, so that most of its zeros never have to reach the disk. After this call,
         * {@link #finish} does not sync, so a machine crash may leave the file sparse unless the caller syncs its
         * mapping. {@code head} must not be longer than the {@code pieceLength} of {@link Storage#create}. A full disk
         * is handled as in {@link #fill}.
         */
        boolean begin(UnsafeBuffer head);

        /**
         * Writes the next {@code length} zeros, or fewer at the end of the file, so that the file system allocates disk
         * blocks. If the disk is full, it deletes the file and returns false, and this object must not be used again.
         */
        boolean fill(int length);

        /** Whether the file is filled to its end, and so has all its blocks. */
        boolean isFilled();

        /** Writes bytes into the part that is filled. */
        void write(int offset, UnsafeBuffer bytes);

        /** Syncs the whole file, unless {@link #begin} was called, and closes it. */
        void finish();

        /** Closes and deletes the file, unless it is finished or was deleted already. */
        void abandon();
    }

    /**
     * A temporary file to which the slot index moves pages out of memory. Any thread may read the pages, but only one
     * thread at a time may write.
     */
    interface ScratchFile extends AutoCloseable
    {
        /**
         * Writes a whole buffer from {@link Storage#memory} as page number {@code place} of the file, without syncing.
         * Returns a new view of the page in the file, which is valid until {@link #close}, or null if the write failed
         * for any reason.
         */
        UnsafeBuffer write(int place, UnsafeBuffer page);

        /** Shrinks a file left by an earlier process to the part that this process has used. */
        default void trim()
        {
            // Nothing was written.
        }

        /** Releases the file. No thread may read it afterwards. */
        @Override
        default void close()
        {
            // Nothing was written.
        }
    }

    /** A mapped file. Any thread may read and write its buffer, but only one at a time may call {@link #force}. */
    interface MappedFile extends AutoCloseable
    {
        /** The contents of the file; always the same object. */
        UnsafeBuffer buffer();

        /**
         * Writes bytes with a system call; they are then visible in {@link #buffer}. Only one thread may call this. If
         * the process is killed during the call, only a part may be written. The file must have all its blocks.
         */
        void writeThrough(int offset, ByteBuffer bytes);

        /**
         * Writes the whole capacity of a small buffer without stalling other threads if the disk is slow. A direct
         * store into {@link #buffer} could stall them, because a thread in a page fault cannot reach a JVM safepoint.
         */
        default void put(final int offset, final ByteBuffer bytes)
        {
            buffer().putBytes(offset, bytes, 0, bytes.capacity());
        }

        /** Releases the resources of {@link #writeThrough}, which acquires them again if needed. */
        default void endWriting()
        {
        }

        /** Syncs a range to disk, including every change to it that this thread has made or seen before the call. */
        void force(int offset, int length);

        /** Dirties a range, so that the next fsync writes it even if a failed fsync has marked its pages clean. */
        void rewrite(int offset, int length);

        /**
         * Reads the whole file with system calls, and throws a {@link StorageFault} if a sector is unreadable. Reading
         * such a sector through the mapping would throw an error or crash the JVM with SIGBUS. {@code position} is for
         * the error message: the file's base position in the journal, or {@link StorageFault#NO_POSITION}.
         */
        void readThrough(long position);

        /** Unmaps the file. The buffer must not be used any more. */
        @Override
        void close();
    }
}
