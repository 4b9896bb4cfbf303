// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The store's history: a first-in, first-out queue of key versions in creation order. */
final class Changes
{
    private static final int CHUNK_LENGTH = 1 << 10;

    /** The first chunk grows from this length, because a node may have thousands of small stores. */
    private static final int FIRST_LENGTH = 16;

    /**
     * A run of consecutive versions. Their revisions and sizes are duplicated in arrays to avoid cache misses: each
     * commit reads these numbers for old versions, which are not in the CPU cache.
     */
    private static final class Chunk
    {
        private final Version[] versions;
        private final long[] revisions;
        private final long[] bytes;
        /**
         * Whether a frozen view shares this chunk. If so, the chunk must be copied before an entry is removed.
         * Appending is safe, because the view ignores new entries.
         */
        private boolean isShared;

        private Chunk(final Version[] versions, final long[] revisions, final long[] bytes)
        {
            this.versions = versions;
            this.revisions = revisions;
            this.bytes = bytes;
        }
    }

    private final List<Chunk> chunks = new ArrayList<>();
    /** Index of the oldest version, in the first chunk. */
    private int first;
    private long size;

    /** Returns a view of the versions from an index on, which another thread may read while this queue changes. */
    Changes freeze(final long index)
    {
        final long position = first + index;
        final Changes frozen = new Changes();
        frozen.chunks.addAll(chunks.subList((int)(position / CHUNK_LENGTH), chunks.size()));
        frozen.chunks.forEach(chunk -> chunk.isShared = true);
        frozen.first = (int)(position % CHUNK_LENGTH);
        frozen.size = size - index;
        return frozen;
    }

    long size()
    {
        return size;
    }

    Version get(final long index)
    {
        final long position = first + index;
        return chunks.get((int)(position / CHUNK_LENGTH)).versions[(int)(position % CHUNK_LENGTH)];
    }

    long revision(final long index)
    {
        final long position = first + index;
        return chunks.get((int)(position / CHUNK_LENGTH)).revisions[(int)(position % CHUNK_LENGTH)];
    }

    /** The size with which the version at an index was added. */
    long bytes(final long index)
    {
        final long position = first + index;
        return chunks.get((int)(position / CHUNK_LENGTH)).bytes[(int)(position % CHUNK_LENGTH)];
    }

    void add(final Version version, final long bytes)
    {
        final long position = first + size;
        if (position / CHUNK_LENGTH == chunks.size())
        {
            final int length = chunks.isEmpty() ? FIRST_LENGTH : CHUNK_LENGTH;
            chunks.add(new Chunk(new Version[length], new long[length], new long[length]));
        }
        else if (position < CHUNK_LENGTH && position == chunks.get(0).versions.length)
        {
            final Chunk old = chunks.get(0);
            final int length = 2 * old.versions.length;
            chunks.set(0, new Chunk(Arrays.copyOf(old.versions, length), Arrays.copyOf(old.revisions, length),
                Arrays.copyOf(old.bytes, length)));
        }
        final Chunk chunk = chunks.get((int)(position / CHUNK_LENGTH));
        final int at = (int)(position % CHUNK_LENGTH);
        chunk.versions[at] = version;
        chunk.revisions[at] = version.revision();
        chunk.bytes[at] = bytes;
        size++;
    }

    Version removeOldest()
    {
        final Version oldest = get(0);
        final Chunk chunk = chunks.get(0);
        if (chunk.isShared)
        {
            chunks.set(0, new Chunk(chunk.versions.clone(), chunk.revisions, chunk.bytes));
        }
        chunks.get(0).versions[first] = null;
        first++;
        size--;
        if (first == CHUNK_LENGTH)
        {
            chunks.remove(0);
            first = 0;
        }
        return oldest;
    }

    /** The index of the first version at or after a revision and {@link Version#part}; the size if there is none. */
    long indexOf(final long revision, final int part)
    {
        long low = 0;
        long high = size;
        while (low < high)
        {
            final long middle = (low + high) >>> 1;
            final Version version = get(middle);
            if (version.revision() < revision || version.revision() == revision && version.part() < part)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }
}
