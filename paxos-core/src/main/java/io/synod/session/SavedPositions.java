// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.SubscriptionDescriptor;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Where each named subscription goes on: the sequence of the next command that it needs. A position only moves forward,
 * so whatever comes late or twice changes nothing; it is gone when its name is removed.
 */
public final class SavedPositions
{
    /** The most names. An entry with one more changes nothing, on any member. */
    public static final int MAX_NAMES = 1024;

    /** Returned by {@link #find} for a name that is not here. */
    public static final int NOT_FOUND = -1;

    /** The position of one name. Only names that come and go allocate. */
    private static final class Saved
    {
        private final UnsafeBuffer name;
        private long nextSequence;
        private long timeNs;

        private Saved(final DirectBuffer from, final int offset, final int length)
        {
            name = new UnsafeBuffer(new byte[length]);
            name.putBytes(0, from, offset, length);
        }
    }

    private Saved[] all = {};

    /** Takes the next decided entry of kind {@code SUBSCRIPTION}, which moves or removes a position. */
    public void onEntry(final Entry entry)
    {
        take(entry.buffer(), entry.offset(), entry.timeNs());
    }

    private void take(final DirectBuffer body, final int offset, final long timeNs)
    {
        final long nextSequence = SubscriptionDescriptor.nextSequence(body, offset);
        final int nameOffset = offset + SubscriptionDescriptor.HEADER_LENGTH;
        final int nameLength = SubscriptionDescriptor.nameLength(body, offset);
        int i = find(body, nameOffset, nameLength);
        if (nextSequence == SubscriptionDescriptor.REMOVED)
        {
            if (i != NOT_FOUND)
            {
                all = ArrayUtil.remove(all, i);
            }
            return;
        }
        if (i == NOT_FOUND)
        {
            if (isFull())
            {
                return;
            }
            i = all.length;
            all = ArrayUtil.add(all, new Saved(body, nameOffset, nameLength));
        }
        final Saved saved = all[i];
        saved.nextSequence = Math.max(saved.nextSequence, nextSequence);
        saved.timeNs = timeNs;
    }

    public int size()
    {
        return all.length;
    }

    public boolean isFull()
    {
        return all.length >= MAX_NAMES;
    }

    /** The index of a name, which holds until the next entry, or {@link #NOT_FOUND}. */
    public int find(final DirectBuffer name, final int offset, final int length)
    {
        for (int i = 0; i < all.length; i++)
        {
            final UnsafeBuffer known = all[i].name;
            if (known.capacity() == length && isEqual(known, name, offset))
            {
                return i;
            }
        }
        return NOT_FOUND;
    }

    private static boolean isEqual(final DirectBuffer known, final DirectBuffer name, final int offset)
    {
        // Names that belong together often differ at their end.
        int i = known.capacity() - 1;
        while (i >= 0 && known.getByte(i) == name.getByte(offset + i))
        {
            i--;
        }
        return i < 0;
    }

    /** As {@link #find}, for the next name in ascending order. The first one comes after the empty name. */
    public int findNext(final DirectBuffer after)
    {
        int found = NOT_FOUND;
        for (int i = 0; i < all.length; i++)
        {
            final UnsafeBuffer name = all[i].name;
            if (compare(name, after) > 0 && (found == NOT_FOUND || compare(name, all[found].name) < 0))
            {
                found = i;
            }
        }
        return found;
    }

    /** Byte order. {@code DirectBuffer.compareTo} is not: it compares whole words, and is not even transitive. */
    private static int compare(final DirectBuffer left, final DirectBuffer right)
    {
        for (int i = 0, common = Math.min(left.capacity(), right.capacity()); i < common; i++)
        {
            if (left.getByte(i) != right.getByte(i))
            {
                return Byte.compareUnsigned(left.getByte(i), right.getByte(i));
            }
        }
        return left.capacity() - right.capacity();
    }

    /** The bytes of the name at an index below {@link #size}. */
    public DirectBuffer name(final int i)
    {
        return all[i].name;
    }

    /** The sequence of the next command that a subscription needs; at least 1. */
    public long nextSequence(final int i)
    {
        return all[i].nextSequence;
    }

    /** Replicated time at which a position was saved last, in nanoseconds since 1970. */
    public long timeNs(final int i)
    {
        return all[i].timeNs;
    }

    /** The least position that is not below a sequence; {@code Long.MAX_VALUE} if there is none. */
    public long leastFrom(final long sequence)
    {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < all.length; i++)
        {
            final long position = all[i].nextSequence;
            if (position >= sequence)
            {
                least = Math.min(least, position);
            }
        }
        return least;
    }

    /**
     * A copy for a snapshot and for {@link #load}: of each position its time (8 bytes) and then a
     * {@link SubscriptionDescriptor}.
     */
    public DirectBuffer copy()
    {
        int length = 0;
        for (final Saved saved : all)
        {
            length += Long.BYTES + SubscriptionDescriptor.alignedLength(saved.name.capacity());
        }
        final UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(length));
        int at = 0;
        for (final Saved saved : all)
        {
            copy.putLong(at, saved.timeNs, LITTLE_ENDIAN);
            at += Long.BYTES;
            SubscriptionDescriptor.put(copy, at, saved.nextSequence, saved.name, 0, saved.name.capacity());
            at += SubscriptionDescriptor.alignedLength(saved.name.capacity());
        }
        return copy;
    }

    /** Replaces all positions by those of a copy. */
    public void load(final DirectBuffer copy)
    {
        all = new Saved[0];
        int at = 0;
        while (at < copy.capacity())
        {
            final long timeNs = copy.getLong(at, LITTLE_ENDIAN);
            at += Long.BYTES;
            take(copy, at, timeNs);
            at += SubscriptionDescriptor.alignedLength(SubscriptionDescriptor.nameLength(copy, at));
        }
    }

    /** A hash of the table, to compare members at the same slot. */
    public long digest()
    {
        long digest = all.length;
        for (final Saved saved : all)
        {
            digest = 31 * (31 * (31 * digest + saved.name.hashCode()) + saved.nextSequence) + saved.timeNs;
        }
        return digest;
    }
}
