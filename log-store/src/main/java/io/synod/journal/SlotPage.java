// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * The cells of consecutive slots in a {@link SlotIndex}. They lie in memory or in a file ({@link SlotMemory}). The
 * writer's thread changes them and publishes where they lie; any thread may read them.
 * <p>
 * A cell is stored as its complement. So none is ever zero, which is what a file shows if the disk has lost a write.
 */
final class SlotPage
{
    /** Each byte of an empty cell. */
    private static final byte EMPTY = (byte)0xFF;
    private static final long LOST = 0;

    final long number;

    /**
     * Where the cells lie; null if they are truncated. Each move has a new object, also to memory or to a place in the
     * file that was used before. That is how a reader notices a move.
     */
    private volatile UnsafeBuffer cells;

    /** The cells in memory, where they can be changed; null if they are only in the file. */
    private UnsafeBuffer memory;

    /** False while the cells are copied to the file, and as long as they are there. */
    private boolean isWritable;

    /** In the file, if they are there. */
    private int place;
    private int faultyCount;

    /** Creates a page of empty cells. */
    SlotPage(final long number, final UnsafeBuffer memory)
    {
        this.number = number;
        memory.setMemory(0, memory.capacity(), EMPTY);
        onMemory(memory);
    }

    /** For any thread. Returns 0 for an empty cell. */
    long get(final int index)
    {
        UnsafeBuffer from = cells;
        long cell = cellOf(from, index);
        // The writer publishes the new place of a page before it uses the old one for other slots.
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

    /** Another object counts as another place, whatever is in it. */
    private boolean hasMoved(final Object from)
    {
        return from != cells;
    }

    // For the writer's thread.

    /** Only if {@link #isWritable}. */
    void put(final int index, final long value)
    {
        memory.putLongOrdered(index * Long.BYTES, ~value);
    }

    boolean isWritable()
    {
        return isWritable;
    }

    /** The number of cells that say that a record is damaged. */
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

    /** Copies the cells into other memory. Additional cells are empty. */
    void copyTo(final UnsafeBuffer newMemory)
    {
        final int length = cells.capacity();
        newMemory.putBytes(0, cells, 0, length);
        newMemory.setMemory(length, newMemory.capacity() - length, EMPTY);
        onMemory(newMemory);
    }

    void onLeaving()
    {
        isWritable = false;
    }

    /** The cells stay in memory, or may be changed though they are being copied. */
    void stay()
    {
        isWritable = true;
    }

    /** From now on the cells are read from the file. */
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
