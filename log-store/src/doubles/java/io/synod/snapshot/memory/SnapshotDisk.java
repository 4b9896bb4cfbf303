// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot.memory;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import io.synod.snapshot.SnapshotDiskFull;
import io.synod.snapshot.SnapshotStorage;

/**
 * An in-memory snapshot directory that simulates disk failures. A power failure loses any subset of the unsynced
 * blocks. It also loses the unsynced changes to the directory, from a random change onwards. An fsync can fail, and
 * later fsyncs do not write its blocks again. The disk can fill up, and bytes can be corrupted. A process crash loses
 * nothing. The results are deterministic for the same random numbers and calls. Not thread-safe.
 */
public final class SnapshotDisk implements SnapshotStorage
{
    /** The number of bytes that reach the disk atomically. */
    public static final int BLOCK_LENGTH = 512;

    private static final long MS_IN_NS = 1_000_000;

    private final Map<String, SnapshotBlocks> names = new TreeMap<>();
    private final Map<String, SnapshotBlocks> durableNames = new TreeMap<>();
    private final Deque<Runnable> nameChanges = new ArrayDeque<>();
    private final Set<SnapshotBlocks> reopened = new HashSet<>();
    private final RandomGenerator random;
    private final Runnable beforeOperation;
    private long capacity = Long.MAX_VALUE;
    private boolean isForceFailing;
    private long nowNs;

    /**
     * Creates an empty disk. The hook runs before each operation. It may throw to simulate a process crash, and must
     * then keep throwing until the process restarts.
     */
    public SnapshotDisk(final RandomGenerator random, final Runnable beforeOperation)
    {
        this.random = random;
        this.beforeOperation = beforeOperation;
    }

    // The following methods are called by the snapshot store.

    @Override
    public void makeDirectory()
    {
        beforeOperation.run();
    }

    @Override
    public List<String> list()
    {
        beforeOperation.run();
        return List.copyOf(names.keySet());
    }

    @Override
    public SnapshotFile create(final String name)
    {
        beforeOperation.run();
        final SnapshotBlocks file = new SnapshotBlocks(this, name);
        names.put(name, file);
        nameChanges.add(() -> durableNames.put(name, file));
        return file;
    }

    @Override
    public SnapshotFile open(final String name) throws IOException
    {
        beforeOperation.run();
        reopened.add(find(name));
        return find(name);
    }

    @Override
    public SnapshotFile openForWriting(final String name) throws IOException
    {
        return open(name);
    }

    @Override
    public void rename(final String from, final String to) throws IOException
    {
        beforeOperation.run();
        final SnapshotBlocks file = find(from);
        names.remove(from);
        names.put(to, file);
        nameChanges.add(() ->
        {
            durableNames.remove(from);
            durableNames.put(to, file);
        });
    }

    @Override
    public void delete(final String name)
    {
        beforeOperation.run();
        if (names.remove(name) != null)
        {
            nameChanges.add(() -> durableNames.remove(name));
        }
    }

    @Override
    public void forceDirectory() throws IOException
    {
        beforeOperation.run();
        if (takeForceFailure())
        {
            keepNameChanges(random.nextInt(nameChanges.size() + 1));
            throw new IOException("input/output error");
        }
        keepNameChanges(nameChanges.size());
    }

    private void keepNameChanges(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            nameChanges.remove().run();
        }
    }

    @Override
    public long freeBytes()
    {
        return capacity == Long.MAX_VALUE ? SnapshotDiskFull.UNKNOWN : Math.max(0, capacity - used());
    }

    @Override
    public long timeMs()
    {
        return nowNs / MS_IN_NS;
    }

    @Override
    public long nanoTime()
    {
        return nowNs;
    }

    @Override
    public void pause(final long nanos)
    {
        nowNs += nanos;
    }

    // The following methods simulate disk failures.

    public void losePower()
    {
        final double kept = random.nextInt(4) / 3.0;
        keepNameChanges(random.nextInt(nameChanges.size() + 1));
        nameChanges.clear();
        names.clear();
        names.putAll(durableNames);
        names.values().forEach(file -> file.losePower(random, kept));
        isForceFailing = false;
    }

    /** Like {@link #losePower}, on a file system that may keep any subset of the directory's unsynced changes. */
    public void losePowerOutOfOrder()
    {
        nameChanges.removeIf(change -> random.nextBoolean());
        keepNameChanges(nameChanges.size());
        losePower();
    }

    /** Makes the next fsync fail. Its blocks are then considered clean, although some of them are not on the disk. */
    public void failNextForce()
    {
        isForceFailing = true;
    }

    /** Revokes {@link #failNextForce}. */
    public void healForce()
    {
        isForceFailing = false;
    }

    /** Limits the bytes that all files may take together. */
    public void capacity(final long newCapacity)
    {
        capacity = newCapacity;
    }

    /**
     * Sets the time, in epoch nanoseconds, for both {@link #timeMs} and {@link #nanoTime}. Apart from this method, only
     * {@link #pause} advances the time.
     */
    public void time(final long newNowNs)
    {
        nowNs = newNowNs;
    }

    /** Damages a byte by inverting some of its bits. */
    public void flip(final String name, final int offset, final int bits)
    {
        names.get(name).flip(offset, bits);
    }

    /** Whether {@link #flip} has damaged a file; false if the file no longer exists. */
    public boolean isFlipped(final String name)
    {
        return names.containsKey(name) && names.get(name).isFlipped();
    }

    /** Whether a file has been opened again since it was created. */
    public boolean isReopened(final String name)
    {
        return reopened.contains(names.get(name));
    }

    /** Whether {@link #flip} has damaged any existing file. */
    public boolean hasFlipped()
    {
        return names.values().stream().anyMatch(SnapshotBlocks::isFlipped);
    }

    /** Truncates a file. */
    public void cut(final String name, final int length)
    {
        names.get(name).cut(length);
    }

    /** Bytes that all files take together. */
    public long used()
    {
        return names.values().stream().mapToLong(SnapshotBlocks::size).sum();
    }

    private SnapshotBlocks find(final String name) throws NoSuchFileException
    {
        final SnapshotBlocks file = names.get(name);
        if (file == null)
        {
            throw new NoSuchFileException(name);
        }
        return file;
    }

    void onOperation()
    {
        beforeOperation.run();
    }

    RandomGenerator random()
    {
        return random;
    }

    boolean takeForceFailure()
    {
        final boolean isFailing = isForceFailing;
        isForceFailing = false;
        return isFailing;
    }
}
