// SPDX-License-Identifier: Apache-2.0
package io.synod.journal.memory;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.Storage;
import io.synod.journal.StorageFault;

import static io.synod.journal.memory.BlockStorage.BLOCK_LENGTH;

/** A file of a {@link BlockStorage}. It keeps two copies of the contents: the page cache's and the disk's. */
final class Blocks implements Storage.NewFile
{
    /** The {@code length} of a file that could not be created because the directory was full. */
    static final int WITHOUT_NAME = -1;

    private static final int NOT_REUSED = -1;

    private final BlockStorage storage;
    private int length;
    private byte[] disk;
    private String name;
    private byte[] cache;
    private UnsafeBuffer buffer;
    /** The number of bytes, from the start of the file, that have disk blocks. */
    private int filled;

    /**
     * The file's current length; {@code durableSize} is its length on the disk. The arrays {@code cache} and {@code
     * disk} may be longer, because they have the length of the file's mapping.
     */
    private int size;
    private int durableSize;
    /** The number of bytes zeroed since the file was recycled, or {@link #NOT_REUSED}. */
    private int zeroed = NOT_REUSED;
    private int lostSector = Integer.MAX_VALUE;
    private boolean isFinished;
    private boolean isBegun;

    /** Whether the file was mapped as one that grows, by zeros that are not synced. */
    private boolean isGrowing;

    /** The contents of blocks whose fsync failed. They are considered clean until they change again. */
    private final Map<Integer, byte[]> dropped = new HashMap<>();

    /** The blocks that have reached the disk at least once. */
    private final BitSet allocated = new BitSet();

    /** The blocks before {@link #filled} whose reserved space a power failure has released. */
    private final BitSet holes = new BitSet();

    Blocks(final BlockStorage storage, final String name, final int length)
    {
        this.storage = storage;
        this.name = name;
        this.length = length;
        this.disk = new byte[Math.max(0, length)];
        this.size = disk.length;
        this.durableSize = size;
        this.cache = disk.clone();
        this.buffer = new UnsafeBuffer(cache);
    }

    Blocks copyFor(final BlockStorage other)
    {
        final Blocks copy = new Blocks(other, name, length);
        System.arraycopy(disk, 0, copy.disk, 0, length);
        System.arraycopy(cache, 0, copy.cache, 0, length);
        copy.filled = filled;
        copy.isGrowing = isGrowing;
        copy.size = size;
        copy.durableSize = durableSize;
        copy.dropped.putAll(dropped);
        copy.allocated.or(allocated);
        copy.holes.or(holes);
        return copy;
    }

    Blocks reuse()
    {
        zeroed = 0;
        isGrowing = false;
        isFinished = false;
        isBegun = false;
        return this;
    }

    void rename(final String newName)
    {
        name = newName;
    }

    @Override
    public boolean begin(final UnsafeBuffer head)
    {
        if (!fill(head.capacity()))
        {
            return false;
        }
        buffer.putBytes(0, head, 0, head.capacity());
        isBegun = true;
        return true;
    }

    @Override
    public boolean fill(final int fillLength)
    {
        storage.onOperation();
        if (length == WITHOUT_NAME)
        {
            return false;
        }
        if (zeroed != NOT_REUSED)
        {
            final int next = Math.min(fillLength, length - zeroed);
            buffer.setMemory(zeroed, next, (byte)0);
            zeroed += next;
            return true;
        }
        final int more = Math.min(fillLength, length - filled);
        if (!storage.hasSpace(more))
        {
            storage.remove(name);
            return false;
        }
        filled += more;
        return true;
    }

    /** Fills a part of a file that is in use. */
    boolean fill(final int offset, final int fillLength)
    {
        final int more = Math.max(0, offset + fillLength - filled);
        final BitSet filledHoles = holesIn(offset, fillLength);
        if (!storage.hasSpace(more + (long)filledHoles.cardinality() * BLOCK_LENGTH))
        {
            return false;
        }
        holes.andNot(filledHoles);
        filled += more;
        size = Math.max(size, offset + fillLength);
        buffer.setMemory(offset, fillLength, (byte)0);
        return true;
    }

    int size()
    {
        return size;
    }

    /** Simulates mapping beyond the end of the file: Java extends the file, and the storage cuts it back. */
    void mapBeyondEnd(final int mappedLength)
    {
        isGrowing = true;
        if (mappedLength > length)
        {
            length = mappedLength;
            disk = Arrays.copyOf(disk, length);
            cache = Arrays.copyOf(cache, length);
            buffer = new UnsafeBuffer(cache);
        }
        final int before = size;
        size = length;
        storage.onOperation();
        size = before;
    }

    void loseBlocks(final int filledLength)
    {
        filled = filledLength;
    }

    @Override
    public boolean isFilled()
    {
        return zeroed == NOT_REUSED ? filled == length : zeroed == length;
    }

    @Override
    public void write(final int offset, final UnsafeBuffer bytes)
    {
        storage.onOperation();
        buffer.putBytes(offset, bytes, 0, bytes.capacity());
    }

    @Override
    public void finish()
    {
        if (!isBegun && length > 0)
        {
            force(0, length);
        }
        isFinished = true;
    }

    @Override
    public void abandon()
    {
        if (!isFinished)
        {
            storage.remove(name);
        }
    }

    UnsafeBuffer buffer()
    {
        return buffer;
    }

    void writeThrough(final int offset, final ByteBuffer bytes)
    {
        if (offset + bytes.remaining() > filled || hasHole(offset, bytes.remaining()))
        {
            throw new IllegalStateException(name + " has no blocks at " + offset + ", and a record is written there");
        }
        if (lostSector >= offset && lostSector < offset + bytes.remaining())
        {
            // A disk replaces an unreadable sector when it is written.
            lostSector = Integer.MAX_VALUE;
        }
        // Write in two parts, so that a crash between them leaves a partial write.
        final int first = firstPart(offset, bytes);
        buffer.putBytes(offset, bytes, first);
        storage.onOperation();
        buffer.putBytes(offset + first, bytes, bytes.remaining());
    }

    /**
     * Returns where to split a write in two: normally in the middle. Returns 0 if the file already contains the second
     * half of the bytes, because a crash in the middle would then fail to tear the write.
     */
    private int firstPart(final int offset, final ByteBuffer bytes)
    {
        final int half = bytes.remaining() / 2;
        for (int i = half; i < bytes.remaining(); i++)
        {
            if (buffer.getByte(offset + i) != bytes.get(bytes.position() + i))
            {
                return half;
            }
        }
        return 0;
    }

    void force(final int offset, final int forceLength)
    {
        storage.onOperation();
        final int from = offset / BLOCK_LENGTH;
        final int last = (offset + forceLength - 1) / BLOCK_LENGTH;
        if (storage.isForceFailing())
        {
            for (int block = from; block <= last; block++)
            {
                drop(block);
            }
            storage.failForceIfDue(name);
        }
        for (int block = from; block <= last; block++)
        {
            write(block);
        }
        durableSize = Math.max(durableSize, Math.min(size, (last + 1) * BLOCK_LENGTH));
        storage.onForcing();
    }

    void rewrite(final int offset, final int rewriteLength)
    {
        if (hasHole(offset, rewriteLength))
        {
            throw new IllegalStateException(name + " has a hole after " + offset + ", where a store can cause SIGBUS");
        }
        for (int block = offset / BLOCK_LENGTH; block <= (offset + rewriteLength - 1) / BLOCK_LENGTH; block++)
        {
            dropped.remove(block);
        }
    }

    void readThrough(final long position)
    {
        if (lostSector < length)
        {
            throw new StorageFault(
                name,
                position == StorageFault.NO_POSITION ? position : position + lostSector,
                "cannot be read: input/output error").asDamage();
        }
    }

    void losePower(final String nameNow, final BlockStorage.Selection selection)
    {
        name = nameNow;
        for (final int block : unforced())
        {
            // The operating system does not write back pages that it considers clean.
            if (selection.isKept(nameNow, block) && !isDropped(block))
            {
                copyBlock(block);
            }
        }
        dropped.clear();
        if (size > durableSize && !selection.isKept(nameNow, size / BLOCK_LENGTH))
        {
            size = durableSize;
            filled = size;
            Arrays.fill(disk, size, length, (byte)0);
        }
        durableSize = size;
        if (storage.mayLeaveUnsynced(BLOCK_LENGTH) || isGrowing)
        {
            holes.set(0, filled / BLOCK_LENGTH);
            holes.andNot(allocated);
        }
        // A new buffer: the old one belongs to the crashed process.
        cache = disk.clone();
        buffer = new UnsafeBuffer(cache);
    }

    boolean isForced(final int offset, final int rangeLength)
    {
        return Arrays.equals(cache, offset, offset + rangeLength, disk, offset, offset + rangeLength);
    }

    void loseSector(final int offset)
    {
        lostSector = offset;
    }

    void flip(final int offset, final int bits)
    {
        cache[offset] ^= (byte)bits;
        disk[offset] ^= (byte)bits;
    }

    void copyToDisk()
    {
        System.arraycopy(cache, 0, disk, 0, length);
    }

    List<Integer> unforced()
    {
        final List<Integer> found = new ArrayList<>();
        for (int block = 0; block * BLOCK_LENGTH < length; block++)
        {
            if (isDirty(block))
            {
                found.add(block);
            }
        }
        return found;
    }

    int filledLength()
    {
        return filled;
    }

    int usedBytes()
    {
        return filled - holes.cardinality() * BLOCK_LENGTH;
    }

    int delayedBytes()
    {
        return Math.max(0, usedBytes() - allocated.cardinality() * BLOCK_LENGTH);
    }

    private boolean hasHole(final int offset, final int rangeLength)
    {
        return !holes.isEmpty() && !holesIn(offset, rangeLength).isEmpty();
    }

    private BitSet holesIn(final int offset, final int rangeLength)
    {
        final BitSet found = new BitSet();
        found.set(offset / BLOCK_LENGTH, (offset + rangeLength + BLOCK_LENGTH - 1) / BLOCK_LENGTH);
        found.and(holes);
        return found;
    }

    private boolean isDirty(final int block)
    {
        final int from = block * BLOCK_LENGTH;
        final int limit = Math.min(length, from + BLOCK_LENGTH);
        return !Arrays.equals(cache, from, limit, disk, from, limit);
    }

    private void drop(final int block)
    {
        if (isDirty(block))
        {
            dropped.put(block, Arrays.copyOfRange(
                cache, block * BLOCK_LENGTH, Math.min(length, (block + 1) * BLOCK_LENGTH)));
        }
    }

    private void write(final int block)
    {
        if (!isDropped(block))
        {
            dropped.remove(block);
            copyBlock(block);
        }
    }

    /** Whether a block's last fsync failed, and the block has not changed since. */
    private boolean isDropped(final int block)
    {
        final int from = block * BLOCK_LENGTH;
        final int limit = Math.min(length, from + BLOCK_LENGTH);
        final byte[] lost = dropped.get(block);
        return lost != null && Arrays.equals(lost, 0, limit - from, cache, from, limit);
    }

    private void copyBlock(final int block)
    {
        final int from = block * BLOCK_LENGTH;
        allocated.set(block, !holes.get(block));
        System.arraycopy(cache, from, disk, from, Math.min(BLOCK_LENGTH, length - from));
    }
}
