// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/**
 * The directory of a journal. Names are plain names of files in it. A failure throws a {@link StorageFault}; but if the
 * disk is full, {@link NewFile#fill}, {@link #fill} and {@link #rename} return false.
 */
@Internal
public interface Storage extends AutoCloseable
{
    /** The names of the files in the directory, in any order. */
    List<String> list();

    /**
     * Creates a file, in place of the one with that name. It has no blocks yet, and appears in the directory with its
     * first write. Zeros are written {@code pieceLength} bytes at a time, and the system may cache the file in pieces
     * of this size: with small ones a force writes less, with large ones stores into new pages are cheaper.
     */
    NewFile create(String name, int length, int pieceLength);

    /**
     * As {@link #create}, out of an old file of this name and length that is no longer read: its bytes are replaced by
     * zeros and by what is written.
     */
    NewFile reuse(String name, int length, int pieceLength);

    /** Maps the whole of an existing file. */
    MappedFile open(String name);

    /**
     * Maps a file that may be shorter than the mapping, and that {@link #fill} extends. Bytes after the end of the file
     * must not be accessed. A crash during this call may leave the file with the length of the mapping, padded with
     * zeros that have no disk blocks.
     */
    default MappedFile openGrowing(final String name, final int length)
    {
        return open(name);
    }

    /**
     * Whether this is one of many directories of a process. Its journal then starts with a short file, and takes memory
     * only when it needs it.
     */
    default boolean isSmall()
    {
        return false;
    }

    /**
     * Writes zeros into an existing file, in pieces as {@link #create} does, so that the file system allocates disk
     * blocks for it. Mappings of the file show the zeros. Other threads may write other bytes of the file at the same
     * time. Returns false if the disk is full; it may be tried again.
     */
    boolean fill(String name, int offset, int length, int pieceLength);

    /**
     * Renames a file, and replaces the one that has the new name. Durable after {@link #forceDirectory}. Returns false
     * if there is no room for the new name; it may be tried again.
     */
    boolean rename(String from, String to);

    /**
     * Number of old segments that the writer may keep mapped just before the one that it appends to; as many again may
     * be mapped for reading. At least 1.
     */
    default int mappedSegments()
    {
        return 8;
    }

    /** Whether the disk has room for a file. Other files may take the room before this one is created. */
    boolean hasRoomFor(int length);

    /** The same for several files together. */
    default boolean hasRoomFor(final long length)
    {
        return hasRoomFor((int)Math.min(Integer.MAX_VALUE, length));
    }

    /** As {@link #hasRoomFor}, for a file that lets the journal be truncated. It may use space reserved for that. */
    default boolean makeRoomToTruncate(final long length)
    {
        return hasRoomFor(length);
    }

    /** The reason of the last failure for lack of room. For the thread that creates files. */
    String refusal();

    /** Deletes an existing file. Durable after {@link #forceDirectory}. */
    void delete(String name);

    /** Makes the names of all files durable. */
    void forceDirectory();

    /** Identifies the present start of the machine: a different number after each restart. */
    long bootId();

    /** Allocates memory that belongs to no file. */
    UnsafeBuffer memory(int length);

    /**
     * Opens a file for pages of memory that are seldom needed. Nothing that an earlier process has written is read, but
     * its room is used again: so a member whose disk is full has as much as before when it is started again. The file
     * takes no more room until more is written. The page length is a power of two. The default file is always full.
     */
    default ScratchFile scratch(final int pageLength)
    {
        return (place, page) -> null;
    }

    @Override
    void close();

    /** A file that is being created. For one thread. */
    interface NewFile
    {
        /**
         * Sets the length of the file and writes its first bytes, before it has all its blocks. Neither this nor
         * {@link #finish} forces anything then; that is left to the user of the mapped file. After a crash of the
         * machine the file may lack blocks, and has zeros there. For files whose contents are not forced: most of their
         * zeros need never be written to the disk. The head must not be longer than a piece. Returns false as
         * {@link #fill} does.
         */
        boolean begin(UnsafeBuffer head);

        /**
         * Writes the next zeros, up to the end of the file, so that the file system allocates disk blocks. Returns
         * false if there is no room: the file is removed then, and this object is of no further use.
         */
        boolean fill(int length);

        /** Whether the file is filled to its end, and so has all its blocks. */
        boolean isFilled();

        /** Writes bytes into the part that is filled. */
        void write(int offset, UnsafeBuffer bytes);

        /** Closes the file. Forces all of it first, unless it was begun by {@link #begin}. */
        void finish();

        /** Closes and deletes the file, unless it is finished or was deleted already. */
        void abandon();
    }

    /** Pages of memory in a file. Any thread may read them; one at a time may write. */
    interface ScratchFile extends AutoCloseable
    {
        /**
         * Writes a whole buffer from {@link Storage#memory} at a place, which counts pages from the start of the file.
         * Forces nothing. Returns a new object that shows the page in the file until {@link #close}; null if it could
         * not be written, because the disk is full or for another reason.
         */
        UnsafeBuffer write(int place, UnsafeBuffer page);

        /** Gives room back that an earlier process has used, and this one has not yet. */
        default void trim()
        {
            // Nothing was written.
        }

        /** Releases the file. Nobody may read it any more. */
        @Override
        default void close()
        {
            // Nothing was written.
        }
    }

    /** A mapped file. Any thread may read and store; only one at a time may call {@link #force}. */
    interface MappedFile
    {
        /** The contents of the file; always the same object. */
        UnsafeBuffer buffer();

        /**
         * Writes bytes by a system call instead of stores into {@link #buffer}, which shows them afterwards. For one
         * thread. If the process is killed during the call, only a part may be written. The file must have all its
         * blocks.
         */
        void writeThrough(int offset, ByteBuffer bytes);

        /**
         * Stores the whole capacity of a small buffer, so that a thread which waits for the disk meanwhile holds up no
         * others: a store into {@link #buffer} can, because Java cannot pause its thread.
         */
        default void put(final int offset, final ByteBuffer bytes)
        {
            buffer().putBytes(offset, bytes, 0, bytes.capacity());
        }

        /** Releases the resources of {@link #writeThrough}; another call of it acquires them again. */
        void endWriting();

        /** Makes bytes durable: all that this thread has stored or seen before the call. */
        void force(int offset, int length);

        /**
         * Makes the next force write a range even if the system takes its pages for written, as it does after a failed
         * force.
         */
        void rewrite(int offset, int length);

        /**
         * Reads every byte once by system calls, to find sectors that the disk cannot read. This throws a
         * {@link StorageFault} for them; a read from the mapping would throw an error or kill the JVM (SIGBUS). The
         * position is for the message: that of the first byte in the journal, or {@link StorageFault#NO_POSITION}.
         */
        void readThrough(long position);

        /** Unmaps the file. The buffer must not be used any more. */
        void close();
    }
}
