// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

/**
 * Consecutive events in a temporary file. The last, incomplete block stays in the heap, so a few events need no file.
 * The file is never synced, and is not read after a restart.
 */
final class OverflowSegment
{
    static final int BLOCK_LENGTH = 64 << 10;

    /** The journal may be on the same disk, and needs the space more. */
    private static final long MIN_FREE_BYTES = 256 << 20;

    /** Has the events that follow the position {@code floor}. */
    private record Block(long floor, long offset, int length, long checksum)
    {
    }

    final KeyPositions keys = new KeyPositions();
    final long createdNs;

    /** The position of the newest event, and the time at which it was added. */
    long head;
    long addedNs;

    private final Path directory;
    private final NavigableMap<Long, Block> blocksByFloor = new TreeMap<>();
    private final ExpandableArrayBuffer tail = new ExpandableArrayBuffer();
    private long tailFloor;
    private int tailLength;

    /** Null until a block is complete. It is not a channel, because an interrupt would close that. */
    private RandomAccessFile file;
    private long fileLength;

    /** Null unless the file must be deleted after closing, as on Windows. */
    private File undeleted;

    OverflowSegment(final Path directory, final long floor, final long timeNs)
    {
        this.directory = directory;
        createdNs = timeNs;
        head = floor;
        tailFloor = floor;
    }

    long length()
    {
        return fileLength + tailLength;
    }

    /** Appends a {@link StoredEvent}. It is in {@link #keys} even if this throws. */
    void add(final long hash, final byte[] event, final long timeNs) throws IOException
    {
        keys.add(hash, ++head);
        addedNs = timeNs;
        tail.putBytes(tailLength, event);
        tailLength += event.length;
        if (tailLength >= BLOCK_LENGTH)
        {
            writeTail();
        }
    }

    private void writeTail() throws IOException
    {
        if (file == null)
        {
            open();
        }
        file.seek(fileLength);
        file.write(tail.byteArray(), 0, tailLength);
        final long checksum = checksumOf(tail.byteArray(), tailLength);
        blocksByFloor.put(tailFloor, new Block(tailFloor, fileLength, tailLength, checksum));
        fileLength += tailLength;
        tailFloor = head;
        tailLength = 0;
    }

    private void open() throws IOException
    {
        if (directory.toFile().getUsableSpace() < MIN_FREE_BYTES)
        {
            throw new IOException("the directory is missing, or has less than " + (MIN_FREE_BYTES >> 20) + " MiB free");
        }
        undeleted = Files.createTempFile(directory, "synod-events", null).toFile();
        file = new RandomAccessFile(undeleted, "rw");
        // Without a name, the file disappears with the process, even after a crash.
        delete();
    }

    /** Offers a page the rest of the block that has its next event. */
    void readBlock(final PageWriter page) throws IOException
    {
        if (page.through() >= tailFloor)
        {
            offer(tail.byteArray(), tailLength, tailFloor, page);
            return;
        }
        final Block block = blocksByFloor.floorEntry(page.through()).getValue();
        final byte[] bytes = new byte[block.length];
        file.seek(block.offset);
        file.readFully(bytes);
        if (checksumOf(bytes, bytes.length) != block.checksum)
        {
            throw new IOException("a temporary file is corrupt");
        }
        offer(bytes, bytes.length, block.floor, page);
    }

    private static void offer(final byte[] events, final int length, final long floor, final PageWriter page)
    {
        long position = floor;
        for (int index = 0; index < length; index = StoredEvent.endOf(events, index))
        {
            if (++position > page.through())
            {
                page.offer(StoredEvent.hashOf(events, index), events, index);
            }
        }
    }

    private static long checksumOf(final byte[] bytes, final int length)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return checksum.getValue();
    }

    void close()
    {
        CloseHelper.quietClose(file);
        delete();
    }

    private void delete()
    {
        if (undeleted != null && undeleted.delete())
        {
            undeleted = null;
        }
    }
}
