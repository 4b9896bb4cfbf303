// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.protocol.SubscriptionDescriptor;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The position of each named subscription: the sequence of the next command that it needs. A position only moves
 * forward, until the subscription is removed, so late or duplicate updates have no effect. A subscription may have an
 * owner; see {@link OwnerRecord}. A record of the same form, under a key that no name has, holds a start time that the
 * log had not reached. It is dropped when a position is saved at or after that time. Further such records identify the
 * subscription's newest reader, and its filter.
 */
public final class SavedPositions
{
    /** The maximum number of subscriptions. Every member ignores an entry that would exceed it. */
    public static final int MAX_NAMES = 1024;

    public static final int NOT_FOUND = -1;

    /** The filter id of a request that comes from no reader, and of a name whose filter is not known yet. */
    public static final long ANY_FILTER = 0;

    private static final int MAX_COPIED_LENGTH =
        Long.BYTES + SubscriptionDescriptor.alignedLength(SubscriptionDescriptor.MAX_NAME_LENGTH);

    private static final String FILTER = "filter ";
    private static final String READER = "reader ";

    private static final class Saved
    {
        private final UnsafeBuffer name;
        private long nextSequence;
        private long timeNs;
        private String owner = "";
        /** The name's hash for an {@link OwnerRecord}. Computed lazily, as only clusters with credentials use it. */
        private byte[] key;
        private long startTimeNs;
        /** Like {@link #key}, for the record with the start time. */
        private byte[] startKey;
        private long filterId;
        /** Like {@link #key}, for the record with the filter. */
        private byte[] filterKey;
        private long readerId;
        /** Like {@link #key}, for the record with the reader. */
        private byte[] readerKey;

        private Saved(final DirectBuffer from, final int offset, final int length)
        {
            name = new UnsafeBuffer(new byte[length]);
            name.putBytes(0, from, offset, length);
        }

        private byte[] key()
        {
            if (key == null)
            {
                key = OwnerRecord.keyOf(name.byteArray());
            }
            return key;
        }

        private byte[] startKey()
        {
            if (startKey == null)
            {
                startKey = keyOf("start ", name, 0, name.capacity());
            }
            return startKey;
        }

        private byte[] filterKey()
        {
            if (filterKey == null)
            {
                filterKey = keyOf(FILTER, name, 0, name.capacity());
            }
            return filterKey;
        }

        private byte[] readerKey()
        {
            if (readerKey == null)
            {
                readerKey = keyOf(READER, name, 0, name.capacity());
            }
            return readerKey;
        }

        private DirectBuffer startRecord(final long newStartTimeNs)
        {
            return OwnerRecord.of(startKey(), Long.toString(newStartTimeNs));
        }
    }

    private Saved[] all = {};

    private static byte[] keyOf(final String prefix, final DirectBuffer name, final int offset, final int length)
    {
        return OwnerRecord.keyOf((prefix + name.getStringWithoutLengthAscii(offset, length)).getBytes(US_ASCII));
    }

    /** Applies the next decided {@code SUBSCRIPTION} entry, which changes a position or an owner. */
    public void onEntry(final Entry entry)
    {
        apply(entry.buffer(), entry.offset(), entry.timeNs());
    }

    private void apply(final DirectBuffer body, final int offset, final long timeNs)
    {
        final long nextSequence = SubscriptionDescriptor.nextSequence(body, offset);
        final int nameOffset = offset + SubscriptionDescriptor.HEADER_LENGTH;
        final int nameLength = SubscriptionDescriptor.nameLength(body, offset);
        if (OwnerRecord.isIn(body, offset))
        {
            applyOwner(body, nameOffset, nameLength);
            return;
        }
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
        saved.startTimeNs = timeNs < saved.startTimeNs ? saved.startTimeNs : 0;
    }

    private void applyOwner(final DirectBuffer record, final int offset, final int length)
    {
        for (final Saved saved : all)
        {
            if (OwnerRecord.hasKey(record, offset, saved.key()))
            {
                saved.owner = OwnerRecord.owner(record, offset, length);
                return;
            }
            if (OwnerRecord.hasKey(record, offset, saved.startKey()))
            {
                saved.startTimeNs = Long.parseLong(OwnerRecord.owner(record, offset, length));
                return;
            }
            if (OwnerRecord.hasKey(record, offset, saved.filterKey()))
            {
                saved.filterId = Long.parseLong(OwnerRecord.owner(record, offset, length));
                return;
            }
            if (OwnerRecord.hasKey(record, offset, saved.readerKey()))
            {
                saved.readerId = Long.parseLong(OwnerRecord.owner(record, offset, length));
                return;
            }
        }
    }

    public int size()
    {
        return all.length;
    }

    public boolean isFull()
    {
        return all.length >= MAX_NAMES;
    }

    /** Returns a name's index, which is valid until the next entry is applied, or {@link #NOT_FOUND}. */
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
        // Compare backward, because related names often differ only at the end.
        int i = known.capacity() - 1;
        while (i >= 0 && known.getByte(i) == name.getByte(offset + i))
        {
            i--;
        }
        return i < 0;
    }

    /** Like {@link #find}, but finds the lowest name above {@code after}. Pass an empty name to get the first. */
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

    /**
     * Compares names by their unsigned bytes. {@code DirectBuffer.compareTo} is unsuitable: it compares whole words,
     * and is not even transitive.
     */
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

    /** The client that owns a name; empty if none does. */
    public String owner(final int i)
    {
        return all[i].owner;
    }

    /** Returns the {@link OwnerRecord} that assigns an owner to the name at index {@code i}. */
    public DirectBuffer ownerRecord(final int i, final String owner)
    {
        return OwnerRecord.of(all[i].key(), owner);
    }

    /** The time before which a subscription skips all commands, until its position reflects that; otherwise 0. */
    public long startTimeNs(final int i)
    {
        return all[i].startTimeNs;
    }

    /** Returns the record that sets the {@link #startTimeNs} of the name at index {@code i}. */
    public DirectBuffer startTimeRecord(final int i, final long timeNs)
    {
        return all[i].startRecord(timeNs);
    }

    /** Identifies the filter with which a subscription reads, or is {@link #ANY_FILTER}. */
    public long filterId(final int i)
    {
        return all[i].filterId;
    }

    /** Returns the record that sets the {@link #filterId} of a name, which may be in an undecided entry. */
    public static DirectBuffer filterRecord(
        final DirectBuffer name, final int offset, final int length, final long filterId)
    {
        return OwnerRecord.of(keyOf(FILTER, name, offset, length), Long.toString(filterId));
    }

    /** Identifies the newest reader of a subscription, or is {@link NameReader#NO_ID}. */
    public long readerId(final int i)
    {
        return all[i].readerId;
    }

    /** As {@link #filterRecord}, for the {@link #readerId}. */
    public static DirectBuffer readerRecord(
        final DirectBuffer name, final int offset, final int length, final long readerId)
    {
        return OwnerRecord.of(keyOf(READER, name, offset, length), Long.toString(readerId));
    }

    /** The lowest position at or above {@code sequence}; {@code Long.MAX_VALUE} if there is none. */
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
     * Serializes the table for a snapshot and for {@link #load}. Each position is its time (8 bytes) followed by a
     * {@link SubscriptionDescriptor}. Its other records follow in the same form.
     */
    public DirectBuffer copy()
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[5 * all.length * MAX_COPIED_LENGTH]);
        int at = 0;
        for (final Saved saved : all)
        {
            at = put(copy, at, saved.timeNs, saved.nextSequence, saved.name);
            if (!saved.owner.isEmpty())
            {
                at = put(copy, at, 0, OwnerRecord.NEXT_SEQUENCE, OwnerRecord.of(saved.key(), saved.owner));
            }
            if (saved.startTimeNs != 0)
            {
                at = put(copy, at, 0, OwnerRecord.NEXT_SEQUENCE, saved.startRecord(saved.startTimeNs));
            }
            if (saved.filterId != ANY_FILTER)
            {
                at = put(copy, at, 0, OwnerRecord.NEXT_SEQUENCE,
                    OwnerRecord.of(saved.filterKey(), Long.toString(saved.filterId)));
            }
            if (saved.readerId != NameReader.NO_ID)
            {
                at = put(copy, at, 0, OwnerRecord.NEXT_SEQUENCE,
                    OwnerRecord.of(saved.readerKey(), Long.toString(saved.readerId)));
            }
        }
        return new UnsafeBuffer(copy, 0, at);
    }

    private static int put(
        final UnsafeBuffer copy, final int at, final long timeNs, final long nextSequence, final DirectBuffer name)
    {
        copy.putLong(at, timeNs, LITTLE_ENDIAN);
        SubscriptionDescriptor.put(copy, at + Long.BYTES, nextSequence, name, 0, name.capacity());
        return at + Long.BYTES + SubscriptionDescriptor.alignedLength(name.capacity());
    }

    /** Replaces all positions with the contents of a {@link #copy}. */
    public void load(final DirectBuffer copy)
    {
        all = new Saved[0];
        int at = 0;
        while (at < copy.capacity())
        {
            final long timeNs = copy.getLong(at, LITTLE_ENDIAN);
            at += Long.BYTES;
            apply(copy, at, timeNs);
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
            digest += saved.owner.hashCode() + saved.startTimeNs + saved.filterId + saved.readerId;
        }
        return digest;
    }
}
