// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.Set;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongHashSet;

import io.synod.ReplicatedStateMachine;

/** Selects the events that one {@link EventQuery} asks for, and writes them as an {@link EventPage}. */
final class PageWriter
{
    private static final int PAGE_LENGTH = 64 << 10;
    private static final byte[] TO_ALL = {};

    private final ExpandableArrayBuffer page = new ExpandableArrayBuffer();
    private final LongHashSet hashes = new LongHashSet();
    private final Set<ByteBuffer> keys = new HashSet<>();
    private int end;
    private long through;

    /** Starts an empty page after a position. */
    void begin(final long after)
    {
        hashes.clear();
        keys.clear();
        end = EventPage.HEADER_LENGTH;
        through = after;
    }

    /** Selects those keys of a query that may have newer events. The array must not change until {@link #send}. */
    void select(final byte[] query, final int length, final KeyPositions events)
    {
        selectKey(TO_ALL, 0, 0, events);
        int at = EventQuery.HEADER_LENGTH;
        while (at < length)
        {
            final int from = at + Short.BYTES;
            at = EventQuery.endOfKey(query, at);
            selectKey(query, from, at, events);
        }
    }

    private void selectKey(final byte[] key, final int from, final int limit, final KeyPositions events)
    {
        final long hash = KeyPositions.hashOf(key, from, limit);
        if (events.newestOf(hash) > through)
        {
            hashes.add(hash);
            keys.add(ByteBuffer.wrap(key, from, limit - from));
        }
    }

    boolean hasKeys()
    {
        return !keys.isEmpty();
    }

    /** Returns a position after which none of some events has a selected key. */
    long newestIn(final KeyPositions events)
    {
        long newest = 0;
        for (final LongHashSet.LongIterator each = hashes.iterator(); each.hasNext();)
        {
            newest = Math.max(newest, events.newestOf(each.nextValue()));
        }
        return newest;
    }

    /** The position through which the page has all events of its keys. */
    long through()
    {
        return through;
    }

    /** Records that no further event through a position has a selected key. */
    void skipThrough(final long position)
    {
        through = Math.max(through, position);
    }

    boolean isFull()
    {
        return end >= PAGE_LENGTH;
    }

    /** Takes the event that follows {@link #through}, as a {@link StoredEvent} at an index. */
    void offer(final long hash, final byte[] event, final int index)
    {
        through++;
        if (hashes.contains(hash) && keys.contains(StoredEvent.keyOf(event, index)))
        {
            final int length = StoredEvent.endOf(event, index) - index;
            page.putLong(end, through, ByteOrder.BIG_ENDIAN);
            page.putBytes(end + Long.BYTES, event, index, length);
            end += Long.BYTES + length;
        }
    }

    void send(final long floor, final long head, final ReplicatedStateMachine.Reply reply)
    {
        page.putByte(0, EventQuery.MARK);
        page.putLong(1, floor, ByteOrder.BIG_ENDIAN);
        page.putLong(1 + Long.BYTES, head, ByteOrder.BIG_ENDIAN);
        page.putLong(1 + 2 * Long.BYTES, through, ByteOrder.BIG_ENDIAN);
        reply.reply(page, 0, end);
    }
}
