// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import net.openhft.chronicle.algo.hashing.LongHashFunction;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ExternalMapQueryContext;
import net.openhft.chronicle.map.MapEntry;
import net.openhft.chronicle.map.MapSegmentContext;

/**
 * Stores the entries of a {@link MapMachine} in a Chronicle Map. Keys are hashed to segments. A segment starts with one
 * block of memory, called a tier. When that is full, the segment gets another tier and becomes slightly slower.
 * <p>
 * A snapshot is written segment by segment while the state machine keeps running. If a key changes before the snapshot
 * has reached its segment, the old value is stored next to the new one ({@link Versions}). Old values are thus off the
 * heap too, and a command waits for at most one segment to be copied, about 2 ms. Blocking commands for the whole
 * snapshot would be simpler, but takes a second per million entries.
 */
final class Table implements AutoCloseable
{
    /** The table has one segment per this many bytes of the map's limit. */
    private static final int SEGMENT_SHARE = 2 << 20;
    private static final int MIN_SEGMENTS = 4;
    private static final int MAX_SEGMENTS = 1 << 16;
    /**
     * A tier's length in bytes: enough for the largest entry, which is a key with an old and a new value, all of
     * maximum length. Unused pages cost no memory.
     */
    private static final int TIER_LENGTH = 9 << 18;
    private static final int TIER_ENTRIES = 2 << 10;
    private static final int CHUNK_LENGTH = 32;
    /**
     * The most tiers per segment that Chronicle Map allows. A full map needs about ten, even with skewed keys and with
     * fragmentation by short entries.
     */
    private static final double MAX_TIERS = 1_000;
    private static final LongHashFunction HASH = LongHashFunction.xx_r39();
    private static final long PRIME = 0x9E3779B97F4A7C15L;

    private final ChronicleMap<byte[], byte[]> map;
    final int segments;
    /** The first segment that the current snapshot has not yet written; {@link #segments} if there is no snapshot. */
    private int firstFrozen;
    private boolean isClosed;

    private Table(final int segments)
    {
        this.segments = segments;
        firstFrozen = segments;
        // Skip the JVM exit hook, which would close the map while commands are still being applied.
        map = ChronicleMap.of(byte[].class, byte[].class)
            .entries((long)segments * TIER_ENTRIES)
            .actualSegments(segments)
            .entriesPerSegment(TIER_ENTRIES)
            .actualChunkSize(CHUNK_LENGTH)
            .actualChunksPerSegmentTier(TIER_LENGTH / CHUNK_LENGTH)
            .maxBloatFactor(MAX_TIERS)
            .skipCloseOnExitHook(true)
            .create();
    }

    /** Creates a table sized for this limit, or a smaller one if the OS refuses that much memory. */
    static Table forLimit(final long limit)
    {
        int segments = segmentsFor(limit);
        while (true)
        {
            try
            {
                return new Table(segments);
            }
            catch (final OutOfMemoryError ex)
            {
                if (segments == MIN_SEGMENTS)
                {
                    throw ex;
                }
                segments /= 2;
            }
        }
    }

    static int segmentsFor(final long limit)
    {
        int segments = MIN_SEGMENTS;
        while (segments < MAX_SEGMENTS && (long)segments * SEGMENT_SHARE < limit)
        {
            segments *= 2;
        }
        return segments;
    }

    /** The value of a key; null if there is none. */
    synchronized byte[] get(final byte[] key)
    {
        return Versions.valueOf(map.get(key));
    }

    /** Sets a key, or removes it if the value is null. Returns the previous value; null if there was none. */
    synchronized byte[] put(final byte[] key, final byte[] value)
    {
        try (ExternalMapQueryContext<byte[], byte[], ?> context = map.queryContext(key))
        {
            context.updateLock().lock();
            final MapEntry<byte[], byte[]> entry = context.entry();
            final byte[] stored = entry == null ? null : entry.value().getUsing(null);
            final byte[] next = context.segmentIndex() < firstFrozen ?
                Versions.single(value) : Versions.both(Versions.frozenOf(stored), value);
            if (next == null)
            {
                if (entry != null)
                {
                    entry.doRemove();
                }
            }
            else if (entry == null)
            {
                context.absentEntry().doInsert(context.wrapValueAsData(next));
            }
            else
            {
                entry.doReplaceValue(context.wrapValueAsData(next));
            }
            return Versions.valueOf(stored);
        }
    }

    void forEach(final BiConsumer<byte[], byte[]> action)
    {
        for (int segment = 0; segment < segments; segment++)
        {
            for (final Map.Entry<byte[], byte[]> entry : read(segment))
            {
                final byte[] value = Versions.valueOf(entry.getValue());
                if (value != null)
                {
                    action.accept(entry.getKey(), value);
                }
            }
        }
    }

    private synchronized List<Map.Entry<byte[], byte[]>> read(final int segment)
    {
        final List<Map.Entry<byte[], byte[]>> stored = new ArrayList<>();
        try (MapSegmentContext<byte[], byte[], ?> context = map.segmentContext(segment))
        {
            context.forEachSegmentEntry(entry ->
                stored.add(Map.entry(entry.key().getUsing(null), entry.value().getUsing(null))));
        }
        return stored;
    }

    /** Begins a snapshot of the current contents. */
    synchronized void freeze()
    {
        if (firstFrozen < segments)
        {
            throw new IllegalStateException("another snapshot of the map is being written");
        }
        firstFrozen = 0;
    }

    /**
     * Returns the entries that the next segment had when the snapshot began, unordered; null after the last segment.
     * Drops that segment's old values.
     */
    synchronized List<Map.Entry<byte[], byte[]>> thaw()
    {
        if (firstFrozen == segments)
        {
            return null;
        }
        final List<Map.Entry<byte[], byte[]>> stored = read(firstFrozen);
        firstFrozen++;
        final List<Map.Entry<byte[], byte[]>> frozen = new ArrayList<>(stored.size());
        for (final Map.Entry<byte[], byte[]> entry : stored)
        {
            final byte[] value = Versions.frozenOf(entry.getValue());
            if (value != null)
            {
                frozen.add(Map.entry(entry.getKey(), value));
            }
            if (!Versions.isSingle(entry.getValue()))
            {
                put(entry.getKey(), Versions.valueOf(entry.getValue()));
            }
        }
        return frozen;
    }

    /** Ends a snapshot, whether it was completed or abandoned. */
    void endSnapshot()
    {
        boolean isMore = true;
        while (isMore)
        {
            synchronized (this)
            {
                isMore = !isClosed && thaw() != null;
            }
        }
        synchronized (this)
        {
            firstFrozen = segments;
            if (isClosed)
            {
                map.close();
            }
        }
    }

    /** Frees the memory. If a snapshot is being written, the memory is freed when the snapshot ends. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
        if (firstFrozen == segments)
        {
            map.close();
        }
    }

    /** One entry's part of the digest. */
    static long hash(final byte[] key, final byte[] value)
    {
        final long both = (HASH.hashBytes(key) * PRIME + HASH.hashBytes(value)) * PRIME;
        return (both ^ both >>> 32) * PRIME;
    }
}
