// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * The record positions (cells) of a range of consecutive slots in a {@link SlotIndex}, stored in memory or in a file
 * ({@link SlotMemory}). The writer thread changes the cells and publishes their location; any thread may read them.
 * <p>
 * A cell stores its value with all bits inverted, so it is never zero. A zero means that the disk lost a write.
 */
final class SlotPage
{
    /** Each byte of an empty cell. */
    private static final byte EMPTY = (byte)0xFF;
    private static final long LOST = 0;

    final long number;

    /**
     * The current location of the cells, or null once they are truncated. Every move creates a new object, even for
     * memory or a file offset that was used before, so that a reader can detect the move.
     */
    private volatile UnsafeBuffer cells;

    /** The cells in memory, where they can be changed; null if they are only in the file. */
    private UnsafeBuffer memory;

    /** False while the cells are being copied to the file, or are only in the file. */
    private boolean isWritable;

    /** The page's index within the file, if it is there. */
    private int place;
    private int faultyCount;

    SlotPage(final long number, final UnsafeBuffer memory)
    {
        this.number = number;
        memory.setMemory(0, memory.capacity(), EMPTY);
        onMemory(memory);
    }

    /** Returns a cell's value, or 0 if it is empty. Any thread may call this. */
    long get(final int index)
    {
        UnsafeBuffer from = cells;
        long cell = cellOf(from, index);
        // Read again if the page has moved, because its old location may have been reused for other slots. The writer
        // publishes the new location before any such reuse.
        while (hasMoved(from))
        {
            from = cells;
            cell = cellOf(from, index);
        }
        if (cell == LOST)
        {
            throw new StorageFault(SlotMemory.FILE_NAME, "the disk has lost a part of the slot index, which is " +
                "rebuilt at every startup: check the disk and restart the member.");
        }
        return ~cell;
    }

    /** Returns whether the cells have moved. It compares by identity, because every move creates a new object. */
    private boolean hasMoved(final Object from)
    {
        return from != cells;
    }

    // The following methods are called by the writer thread.

    /** The page must be {@linkplain #isWritable writable}. */
    void put(final int index, final long value)
    {
        memory.putLongOrdered(index * Long.BYTES, ~value);
    }

    boolean isWritable()
    {
        return isWritable;
    }

    /** The number of cells that point to damaged records. */
    int faultyCount()
    {
        return faultyCount;
    }

    void addFaulty(final int more)
    {
        faultyCount += more;
    }

    /** Null if the cells are only in the file. */
    UnsafeBuffer memory()
    {
        return memory;
    }

    /** Moves the cells to a new buffer. If that buffer is longer, its additional cells are empty. */
    void copyTo(final UnsafeBuffer newMemory)
    {
        final int length = cells.capacity();
        newMemory.putBytes(0, cells, 0, length);
        newMemory.setMemory(length, newMemory.capacity() - length, EMPTY);
        onMemory(newMemory);
    }

    void onPagingOut()
    {
        isWritable = false;
    }

    /** Keeps the cells in memory and writable, even if a copy to the file is in progress. */
    void keepInMemory()
    {
        isWritable = true;
    }

    /** Switches readers to the copy of the cells in the file. */
    void onFile(final UnsafeBuffer cellsInFile, final int newPlace)
    {
        cells = cellsInFile;
        place = newPlace;
        memory = null;
    }

    int place()
    {
        return place;
    }

    void onTruncated()
    {
        cells = null;
    }

    boolean isTruncated()
    {
        return cells == null;
    }

    private void onMemory(final UnsafeBuffer newMemory)
    {
        memory = newMemory;
        isWritable = true;
        cells = new UnsafeBuffer(newMemory);
    }

    private static long cellOf(final UnsafeBuffer from, final int index)
    {
        return from == null || index * Long.BYTES >= from.capacity() ? ~0L : from.getLongVolatile(index * Long.BYTES);
    }
}
