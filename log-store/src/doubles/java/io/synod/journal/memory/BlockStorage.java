// SPDX-License-Identifier: Apache-2.0
package io.synod.journal.memory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.Storage;
import io.synod.journal.StorageFault;

/**
 * An in-memory directory that simulates disk failures. A power failure loses any subset of the unsynced blocks, and a
 * suffix of the unsynced directory changes. An fsync can fail, after which its pages are considered clean. The disk can
 * fill up, and blocks can be corrupted. A process crash loses nothing. Not thread-safe.
 */
public final class BlockStorage implements Storage
{
    /** The number of bytes that reach the disk atomically. */
    public static final int BLOCK_LENGTH = 512;

    /** Decides which unsynced blocks survive a power failure. */
    public interface Selection
    {
        /** Returns whether an unsynced block, numbered from 0 in its file, has reached the disk. */
        boolean isKept(String name, int block);
    }

    private final Map<String, Blocks> names = new TreeMap<>();
    private final Map<String, Blocks> durableNames = new TreeMap<>();
    private final Deque<Runnable> nameChanges = new ArrayDeque<>();
    private final Runnable beforeOperation;
    private long capacity = Long.MAX_VALUE;
    private boolean isSpaceReported;
    private boolean isSmall;
    private long maxUnsynced;
    private int nameLimit = Integer.MAX_VALUE;
    private long bootId = 1;
    private boolean isForceFailing;
    private Runnable whileForcing = () -> {};
    private int mapped;
    private int mostMapped;
    private int allocations;

    /** The pages of the scratch file, by page number. */
    private final Map<Integer, UnsafeBuffer> scratch = new HashMap<>();

    public BlockStorage()
    {
        this(() -> {});
    }

    /**
     * Creates an empty directory. The hook runs before each file operation, and may throw to simulate a process crash
     * at that point.
     */
    public BlockStorage(final Runnable beforeOperation)
    {
        this.beforeOperation = beforeOperation;
    }

    /**
     * Copies the directory, so that another crash can be tried from the same state. The copy shares no state with the
     * original, and has a separate hook.
     */
    public BlockStorage copy(final Runnable newBeforeOperation)
    {
        final BlockStorage copy = new BlockStorage(newBeforeOperation);
        final IdentityHashMap<Blocks, Blocks> files = new IdentityHashMap<>();
        names.forEach((name, file) -> copy.names.put(name, files.computeIfAbsent(file, f -> f.copyFor(copy))));
        durableNames.forEach(
            (name, file) -> copy.durableNames.put(name, files.computeIfAbsent(file, f -> f.copyFor(copy))));
        if (!nameChanges.isEmpty())
        {
            throw new IllegalStateException("names are not durable: copy before they change, or after forceDirectory");
        }
        copy.capacity = capacity;
        copy.isSpaceReported = isSpaceReported;
        copy.isSmall = isSmall;
        copy.maxUnsynced = maxUnsynced;
        copy.nameLimit = nameLimit;
        copy.bootId = bootId;
        return copy;
    }

    // The following methods are called by the journal.

    @Override
    public List<String> list()
    {
        beforeOperation.run();
        return List.copyOf(names.keySet());
    }

    @Override
    public NewFile create(final String name, final int length, final int pieceLength)
    {
        beforeOperation.run();
        final boolean hasName = hasSpaceFor(name);
        final Blocks file = new Blocks(this, name, hasName ? length : Blocks.WITHOUT_NAME);
        if (hasName)
        {
            names.put(name, file);
            nameChanges.add(() -> durableNames.put(name, file));
        }
        return file;
    }

    @Override
    public NewFile reuse(final String name, final int length, final int pieceLength)
    {
        beforeOperation.run();
        return names.get(name).reuse();
    }

    @Override
    public MappedFile open(final String name)
    {
        beforeOperation.run();
        final Blocks file = names.get(name);
        if (file == null)
        {
            throw new StorageFault(name, "cannot be opened: it is not there");
        }
        mostMapped = Math.max(mostMapped, ++mapped);
        return new MappedBlocks(file, file.size(), () -> mapped--);
    }

    @Override
    public MappedFile openGrowing(final String name, final int length)
    {
        final Blocks file = names.get(name);
        if (file == null)
        {
            return open(name);
        }
        file.mapBeyondEnd(length);
        return new MappedBlocks(file, length, () -> {});
    }

    @Override
    public boolean isSmall()
    {
        return isSmall;
    }

    /** Makes this the directory of a {@linkplain #isSmall small} journal. */
    public BlockStorage small()
    {
        isSmall = true;
        return this;
    }

    @Override
    public boolean fill(final String name, final int offset, final int length, final int pieceLength)
    {
        beforeOperation.run();
        return names.get(name).fill(offset, length);
    }

    @Override
    public boolean rename(final String from, final String to)
    {
        beforeOperation.run();
        if (!hasSpaceFor(to))
        {
            return false;
        }
        final Blocks file = names.remove(from);
        file.rename(to);
        names.put(to, file);
        nameChanges.add(() ->
        {
            durableNames.remove(from);
            durableNames.put(to, file);
        });
        return true;
    }

    /**
     * Returns true regardless of free space, unless {@link #reportSpace} was called. By default, a full disk is
     * therefore noticed only when a file is filled.
     */
    @Override
    public boolean hasSpaceFor(final long length)
    {
        return !isSpaceReported || hasSpace(length);
    }

    @Override
    public boolean mayLeaveUnsynced(final long length)
    {
        return length <= maxUnsynced;
    }

    /** Allows this many unsynced zeros. A power failure then leaves holes where no block has reached the disk. */
    public BlockStorage delayAllocation(final long newMaxUnsynced)
    {
        maxUnsynced = newMaxUnsynced;
        return this;
    }

    /** Returns how many bytes of the segments have their space reserved, but have never reached the disk. */
    public long delayedBytes()
    {
        return namesEnding(".segment").stream().map(names::get).mapToLong(Blocks::delayedBytes).sum();
    }

    @Override
    public String refusal()
    {
        return "no space left on device";
    }

    @Override
    public boolean exists(final String name)
    {
        return names.containsKey(name);
    }

    @Override
    public void delete(final String name)
    {
        beforeOperation.run();
        remove(name);
    }

    @Override
    public void forceDirectory()
    {
        beforeOperation.run();
        failForceIfDue("the directory");
        nameChanges.forEach(Runnable::run);
        nameChanges.clear();
    }

    @Override
    public long bootId()
    {
        return bootId;
    }

    @Override
    public UnsafeBuffer memory(final int length)
    {
        allocations++;
        return new UnsafeBuffer(new byte[length]);
    }

    /** Returns an empty scratch file. It does not count as used space, but its writes fail while the disk is full. */
    @Override
    public ScratchFile scratch(final int pageLength)
    {
        scratch.clear();
        return (place, page) ->
        {
            beforeOperation.run();
            if (!hasSpace())
            {
                return null;
            }
            final UnsafeBuffer inFile = scratch.computeIfAbsent(place, p -> new UnsafeBuffer(new byte[pageLength]));
            inFile.putBytes(0, page, 0, pageLength);
            return new UnsafeBuffer(inFile);
        };
    }

    @Override
    public void close()
    {
        // The contents stay, so that the directory can be opened again.
    }

    // The following methods simulate disk failures.

    /**
     * Simulates a power failure. The selection decides which unsynced blocks survive. {@code keptNameChanges} gets the
     * number of unsynced directory changes, and returns how many of them survive.
     */
    public void losePower(final Selection selection, final IntUnaryOperator keptNameChanges)
    {
        for (int kept = keptNameChanges.applyAsInt(nameChanges.size()); kept > 0; kept--)
        {
            nameChanges.remove().run();
        }
        nameChanges.clear();
        names.clear();
        names.putAll(durableNames);
        names.forEach((name, file) -> file.losePower(name, selection));
        bootId++;
        isForceFailing = false;
    }

    /** Makes the next fsync fail. Its pages are then considered clean, although they are not on the disk. */
    public void failNextForce()
    {
        isForceFailing = true;
    }

    /** Limits the bytes that all files may take together. */
    public void capacity(final long newCapacity)
    {
        capacity = newCapacity;
    }

    /** Makes {@link #hasSpaceFor(long)} report the real free space from now on. */
    public void reportSpace()
    {
        isSpaceReported = true;
    }

    /** Limits the number of names in the directory. A rename needs a free entry for the new name. */
    public void nameLimit(final int newNameLimit)
    {
        nameLimit = newNameLimit;
    }

    /** Makes a sector unreadable. */
    public void loseSector(final String name, final int offset)
    {
        names.get(name).loseSector(offset);
    }

    /** Sets code to run during each fsync. Changes that the code makes are not covered by that fsync. */
    public void whileForcing(final Runnable newWhileForcing)
    {
        whileForcing = newWhileForcing;
    }

    /** Returns whether the current contents of a range are on the disk, and so would survive a power failure. */
    public boolean isForced(final String name, final int offset, final int length)
    {
        return names.get(name).isForced(offset, length);
    }

    /** How many bytes from the start of a file have disk blocks. */
    public int filledLength(final String name)
    {
        return names.get(name).filledLength();
    }

    /** Simulates a machine crash that leaves a sparse file, in which only this many bytes have blocks. */
    public void loseBlocks(final String name, final int filledLength)
    {
        names.get(name).loseBlocks(filledLength);
    }

    /** The greatest number of files that were mapped at the same time. */
    public int mostMapped()
    {
        return mostMapped;
    }

    /** How many times {@link #memory} was called. */
    public int allocations()
    {
        return allocations;
    }

    /** The pages of the scratch file, for tests that damage them. */
    public Map<Integer, UnsafeBuffer> scratchPages()
    {
        return scratch;
    }

    /** Makes the disk full. */
    public void fillUp()
    {
        capacity = used();
    }

    /** The bytes of a file on the disk, for tests that damage them. Mappings of the file show changes at once. */
    public UnsafeBuffer bytes(final String name)
    {
        return names.get(name).buffer();
    }

    /** Damages a byte on the disk by inverting some of its bits. */
    public void flip(final String name, final int offset, final int bits)
    {
        names.get(name).flip(offset, bits);
    }

    /** Marks changes made through {@link #bytes} as synced. */
    public void makeDurable(final String name)
    {
        names.get(name).copyToDisk();
    }

    /** Finds files by the end of their names. */
    public List<String> namesEnding(final String suffix)
    {
        return names.keySet().stream().filter(name -> name.endsWith(suffix)).toList();
    }

    /** The blocks that a power failure could lose now. */
    public List<Map.Entry<String, Integer>> unforcedBlocks()
    {
        final List<Map.Entry<String, Integer>> found = new ArrayList<>();
        names.forEach((name, file) -> file.unforced().forEach(block -> found.add(Map.entry(name, block))));
        return found;
    }

    /** Bytes that all files take together. */
    public long used()
    {
        return names.values().stream().mapToLong(Blocks::usedBytes).sum();
    }

    /** Whether the disk is not full. */
    public boolean hasSpace()
    {
        return used() < capacity;
    }

    /** Revokes {@link #failNextForce}. */
    public void healForce()
    {
        isForceFailing = false;
    }

    boolean hasSpace(final long more)
    {
        return used() + more <= capacity;
    }

    void onForcing()
    {
        whileForcing.run();
    }

    void onOperation()
    {
        beforeOperation.run();
    }

    /** Whether the next fsync will fail. */
    public boolean isForceFailing()
    {
        return isForceFailing;
    }

    /** Returns the minimum, so that tests unmap segments as often as possible. */
    @Override
    public int mappedSegments()
    {
        return 1;
    }

    void failForceIfDue(final String what)
    {
        if (isForceFailing)
        {
            isForceFailing = false;
            throw new StorageFault(what, "could not be forced: input/output error");
        }
    }

    void remove(final String name)
    {
        names.remove(name);
        nameChanges.add(() -> durableNames.remove(name));
    }

    private boolean hasSpaceFor(final String name)
    {
        return names.size() < nameLimit || names.containsKey(name);
    }
}
