// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

import org.agrona.ExpandableArrayBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * The most recent events of a service. Their positions are consecutive, and the same on all members. The capacity may
 * differ between members, because no command depends on it.
 */
public final class EventBuffer
{
    /** The maximum length of an event's JSON. */
    public static final int MAX_EVENT_LENGTH = 256 << 10;

    /** The heap that an event takes besides its key and JSON. */
    private static final int OVERHEAD = 64;
    private static final int PAGE_LENGTH = 64 << 10;
    private static final int BUCKETS = 1 << 14;
    private static final byte[] NO_PREFIX = {};

    /** {@code bucket} is the hash of the key, which is empty for an event to all listeners. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Kept(byte[] key, int bucket, byte[] json)
    {
        int size()
        {
            return OVERHEAD + key.length + json.length;
        }
    }

    private final ExpandableArrayBuffer page = new ExpandableArrayBuffer();
    private final BitSet wantedBuckets = new BitSet();
    private final Set<ByteBuffer> wantedKeys = new HashSet<>();
    private long capacity;
    private Kept[] ring = new Kept[16];
    private long floor;
    private long head;
    private long bytes;

    /** The position of the newest event in each bucket. It makes a waiting query cheap to repeat. */
    private long[] newest = {};
    private long newestToAll;

    public EventBuffer(final long capacity)
    {
        this.capacity = capacity;
    }

    public void capacity(final long newCapacity)
    {
        capacity = newCapacity;
    }

    /** The approximate heap usage. */
    public long bytes()
    {
        return bytes;
    }

    public long count()
    {
        return head - floor;
    }

    /** Adds an event, and drops the oldest ones beyond the capacity. The key is empty for an event to all. */
    public void add(final byte[] key, final byte[] json)
    {
        if (count() == ring.length)
        {
            final Kept[] larger = new Kept[2 * ring.length];
            for (long position = floor + 1; position <= head; position++)
            {
                larger[(int)position & larger.length - 1] = at(position);
            }
            ring = larger;
        }
        final Kept event = new Kept(key, bucketOf(key, 0, key.length), json);
        ring[(int)++head & ring.length - 1] = event;
        bytes += event.size();
        if (key.length == 0)
        {
            newestToAll = head;
        }
        else
        {
            newest = newest.length == 0 ? new long[BUCKETS] : newest;
            newest[event.bucket] = head;
        }
        while (bytes > capacity && count() > 1)
        {
            bytes -= at(++floor).size();
            ring[(int)floor & ring.length - 1] = null;
        }
    }

    /** Drops all events, and continues after a position that is higher than all earlier ones. */
    public void skipTo(final long position)
    {
        reset(Math.max(position, head + 1));
    }

    private void reset(final long position)
    {
        ring = new Kept[16];
        newest = new long[0];
        newestToAll = 0;
        floor = position;
        head = position;
        bytes = 0;
    }

    private Kept at(final long position)
    {
        return ring[(int)position & ring.length - 1];
    }

    private static int bucketOf(final byte[] key, final int from, final int limit)
    {
        int hash = 0;
        for (int i = from; i < limit; i++)
        {
            hash = 31 * hash + key[i];
        }
        return hash * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(BUCKETS - 1);
    }

    /** Answers an {@link EventQuery}, or defers it. Returns false if it is malformed. */
    public boolean answer(
        final byte[] query,
        final int length,
        final ReplicatedStateMachine.Query call,
        final ReplicatedStateMachine.Reply reply)
    {
        if (!EventQuery.isWithin(NO_PREFIX, query, length))
        {
            return false;
        }
        final long asked = ByteBuffer.wrap(query).getLong(1);
        final long after = asked == EventQuery.OLDEST ? floor : asked;
        final boolean isKept = after >= floor && after <= head;
        final boolean hasNews = isKept && (select(query, length, after) || newestToAll > after);
        // A waiting query keeps its position, so it must return before other keys' events push that out.
        final boolean isAtRisk = bytes > capacity / 4 && after - floor < head - after;
        if (isKept && !hasNews && !isAtRisk && call.waitForChange())
        {
            return true;
        }
        int end = EventPage.HEADER_LENGTH;
        long through = isKept && !hasNews ? head : after;
        while (hasNews && through < head && end < PAGE_LENGTH)
        {
            final Kept event = at(++through);
            if (event.key.length == 0 ||
                wantedBuckets.get(event.bucket) && wantedKeys.contains(ByteBuffer.wrap(event.key)))
            {
                end = put(end, through, event);
            }
        }
        page.putByte(0, EventQuery.MARK);
        page.putLong(1, floor, ByteOrder.BIG_ENDIAN);
        page.putLong(1 + Long.BYTES, head, ByteOrder.BIG_ENDIAN);
        page.putLong(1 + 2 * Long.BYTES, through, ByteOrder.BIG_ENDIAN);
        reply.reply(page, 0, end);
        return true;
    }

    /** Selects the keys of a query that may have events after a position. Returns whether there are any. */
    private boolean select(final byte[] query, final int length, final long after)
    {
        wantedKeys.clear();
        wantedBuckets.clear();
        int at = EventQuery.HEADER_LENGTH;
        while (at < length && newest.length > 0)
        {
            final int from = at + Short.BYTES;
            at = EventQuery.endOfKey(query, at);
            final int bucket = bucketOf(query, from, at);
            if (newest[bucket] > after)
            {
                wantedBuckets.set(bucket);
                wantedKeys.add(ByteBuffer.wrap(query, from, at - from));
            }
        }
        return !wantedKeys.isEmpty();
    }

    private int put(final int index, final long position, final Kept event)
    {
        final int keyIndex = index + Long.BYTES + Short.BYTES;
        final int jsonIndex = keyIndex + event.key.length + Integer.BYTES;
        page.putLong(index, position, ByteOrder.BIG_ENDIAN);
        page.putShort(index + Long.BYTES, (short)event.key.length, ByteOrder.BIG_ENDIAN);
        page.putBytes(keyIndex, event.key);
        page.putInt(jsonIndex - Integer.BYTES, event.json.length, ByteOrder.BIG_ENDIAN);
        page.putBytes(jsonIndex, event.json);
        return jsonIndex + event.json.length;
    }

    /** Returns a snapshot that later events do not change. */
    public ReplicatedStateMachine.Snapshot snapshot()
    {
        final long first = floor;
        final Kept[] events = new Kept[(int)count()];
        Arrays.setAll(events, index -> at(first + 1 + index));
        return stream ->
        {
            final DataOutputStream out = new DataOutputStream(stream);
            out.writeLong(first);
            out.writeInt(events.length);
            for (final Kept event : events)
            {
                Blocks.write(out, event.key);
                Blocks.write(out, event.json);
            }
        };
    }

    public void restore(final DataInputStream in) throws IOException
    {
        reset(in.readLong());
        for (int left = in.readInt(); left > 0; left--)
        {
            add(Blocks.read(in), Blocks.read(in));
        }
    }
}
