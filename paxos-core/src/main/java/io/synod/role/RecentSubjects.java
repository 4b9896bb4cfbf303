// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;

/**
 * The last sequence of each recent subject, for one leadership. It knows every subject of the commands after
 * {@link #knownAfter}.
 * <p>
 * It has two generations, and drops the older one whenever the newer one is full. Subjects are stored as seeded hashes
 * of 64 bits. A collision can only cause a needless conflict, which ends when the writer has read the other command.
 */
public final class RecentSubjects
{
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final int capacity;
    private final long seed;
    private Long2LongHashMap newer = new Long2LongHashMap(0);
    private Long2LongHashMap older = new Long2LongHashMap(0);
    /** The newer generation has the subjects of all commands after this one. */
    private long newerAfter;
    private long knownAfter;

    /**
     * Creates an empty table for a log that ends at {@code lastSequence}. A generation has {@code capacity} subjects.
     */
    public RecentSubjects(final int capacity, final long seed, final long lastSequence)
    {
        this.capacity = capacity;
        this.seed = seed;
        newerAfter = lastSequence;
        knownAfter = lastSequence;
    }

    public long knownAfter()
    {
        return knownAfter;
    }

    /**
     * The sequence of a command with this subject, which is its last one if that is after {@link #knownAfter}; 0 if
     * none is known.
     */
    public long lastOf(final DirectBuffer subject, final int offset, final int length)
    {
        final long hash = hash(subject, offset, length);
        final long sequence = newer.get(hash);
        return sequence != 0 ? sequence : older.get(hash);
    }

    /** Records the log's next command that has a subject. */
    public void add(final DirectBuffer subject, final int offset, final int length, final long sequence)
    {
        newer.put(hash(subject, offset, length), sequence);
        if (newer.size() > capacity)
        {
            final Long2LongHashMap dropped = older;
            older = newer;
            newer = dropped;
            newer.clear();
            knownAfter = newerAfter;
            newerAfter = sequence;
        }
    }

    /** Extends the table backward, by the entry that ends at {@link #knownAfter}. Returns false if it cannot. */
    public boolean addEarlier(final Entry entry)
    {
        if (!older.isEmpty() || entry.nextSequence() - 1 != knownAfter)
        {
            return false;
        }
        final DirectBuffer body = entry.buffer();
        final int count = BatchDescriptor.hasSubjects(entry) ? entry.commandCount() : 0;
        int at = entry.offset();
        for (int i = 0; i < count; i++)
        {
            final int length = BatchDescriptor.subjectLength(body, at);
            final int offset = at + BatchDescriptor.HEADER_LENGTH + BatchDescriptor.length(body, at);
            if (length > 0 && !addEarlier(hash(body, offset, length), entry.firstSequence() + i))
            {
                return false;
            }
            at += BatchDescriptor.storedLength(body, at);
        }
        knownAfter = entry.firstSequence() - 1;
        newerAfter = knownAfter;
        return true;
    }

    private boolean addEarlier(final long hash, final long sequence)
    {
        final long known = newer.get(hash);
        if (known == 0 && newer.size() >= capacity)
        {
            return false;
        }
        newer.put(hash, Math.max(known, sequence));
        return true;
    }

    private long hash(final DirectBuffer subject, final int offset, final int length)
    {
        long hash = mix(seed + length);
        int at = offset;
        for (; at + Long.BYTES <= offset + length; at += Long.BYTES)
        {
            hash = mix(hash ^ subject.getLong(at));
        }
        long rest = 0;
        for (; at < offset + length; at++)
        {
            rest = rest << Byte.SIZE | subject.getByte(at) & 0xff;
        }
        return mix(hash ^ rest);
    }

    /** A permutation in which each input bit influences all output bits. */
    private static long mix(final long value)
    {
        final long once = (value ^ value >>> 32) * MULTIPLIER;
        final long twice = (once ^ once >>> 29) * MULTIPLIER;
        return twice ^ twice >>> 32;
    }
}
