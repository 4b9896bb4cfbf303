// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;

import io.synod.ReplicatedStateMachine;
import io.synod.support.TemporaryFiles;

/**
 * The most recent events of a service. Their positions are consecutive, and the same on all members. The capacity may
 * differ between members, because no command depends on it. Older events move to an {@link EventOverflow}.
 */
public final class EventBuffer
{
    /** The maximum length of an event's JSON. */
    public static final int MAX_EVENT_LENGTH = 256 << 10;

    /** The heap that an event takes besides its key and JSON. */
    private static final int OVERHEAD = 64;
    private static final byte[] NO_PREFIX = {};

    /** A {@link StoredEvent}, and the hash of its key. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Kept(long hash, byte[] bytes)
    {
        int size()
        {
            return OVERHEAD + bytes.length - StoredEvent.FRAMING;
        }
    }

    private final PageWriter page = new PageWriter();
    private final Supplier<Path> directory;
    private long capacity;
    private Kept[] ring = new Kept[16];
    private long bytes;

    /** This member has seen all events after {@code origin}. The ring has those after {@code floor}. */
    private long origin;
    private long floor;
    private long head;

    /** All events after the origin; null until there is one. It makes a waiting query cheap to repeat. */
    private KeyPositions newest;

    /** The events between the origin and the floor; null until there is one. */
    private EventOverflow overflow;

    public EventBuffer(final long capacity)
    {
        this(capacity, TemporaryFiles::directory);
    }

    EventBuffer(final long capacity, final Supplier<Path> directory)
    {
        this.capacity = capacity;
        this.directory = directory;
    }

    public void capacity(final long newCapacity)
    {
        capacity = newCapacity;
    }

    /** The approximate heap usage. */
    public long bytes()
    {
        return bytes + (overflow == null ? 0 : overflow.heapBytes());
    }

    public long count()
    {
        return head - floor;
    }

    /** Adds an event, and evicts the oldest ones beyond the capacity. The key is empty for an event to all. */
    public void add(final byte[] key, final byte[] json, final long timeNs)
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
        final Kept event = new Kept(KeyPositions.hashOf(key, 0, key.length), StoredEvent.encode(key, json));
        ring[(int)++head & ring.length - 1] = event;
        bytes += event.size();
        newest = newest == null ? new KeyPositions() : newest;
        newest.add(event.hash, head);
        while (bytes > capacity && count() > 1)
        {
            evictOldest(timeNs);
        }
    }

    private void evictOldest(final long timeNs)
    {
        overflow = overflow == null ? new EventOverflow(directory.get(), floor) : overflow;
        final Kept oldest = at(++floor);
        ring[(int)floor & ring.length - 1] = null;
        bytes -= oldest.size();
        overflow.onTime(timeNs);
        overflow.add(oldest.hash, oldest.bytes, capacity);
    }

    /** Drops all events, and continues after a position that is higher than all earlier ones. */
    public void skipTo(final long position)
    {
        reset(Math.max(position, head + 1));
    }

    private void reset(final long position)
    {
        if (overflow != null)
        {
            overflow.deleteAll();
        }
        overflow = null;
        ring = new Kept[16];
        newest = null;
        origin = position;
        floor = position;
        head = position;
        bytes = 0;
    }

    private Kept at(final long position)
    {
        return ring[(int)position & ring.length - 1];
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
        page.begin(after);
        if (after < origin || after > head)
        {
            page.send(origin, head, reply);
            return true;
        }
        if (newest != null)
        {
            page.select(query, length, newest);
        }
        // A waiting query keeps its position. That must stay in the ring, which is all that a restarted member has.
        final boolean isAtRisk = after < floor || bytes > capacity / 4 && after - floor < head - after;
        if (page.hasKeys() || isAtRisk || !call.waitForChange())
        {
            sendPage(call.timeNs(), reply);
        }
        return true;
    }

    private void sendPage(final long timeNs, final ReplicatedStateMachine.Reply reply)
    {
        if (overflow != null)
        {
            overflow.onTime(timeNs);
        }
        final long floorOfKeys = page.through() < floor ? Math.max(origin, overflow.floorOf(page)) : floor;
        if (!page.hasKeys())
        {
            page.skipThrough(head);
        }
        else if (page.through() >= floorOfKeys)
        {
            fillPage();
        }
        page.send(floorOfKeys, head, reply);
    }

    private void fillPage()
    {
        if (page.through() < floor)
        {
            overflow.onListenerBehind();
            overflow.read(page);
        }
        while (page.through() >= floor && page.through() < head && !page.isFull())
        {
            final Kept event = at(page.through() + 1);
            page.offer(event.hash, event.bytes, 0);
        }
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
                StoredEvent.writeTo(out, event.bytes);
            }
        };
    }

    public void restore(final DataInputStream in) throws IOException
    {
        reset(in.readLong());
        for (int left = in.readInt(); left > 0; left--)
        {
            final byte[] key = Blocks.read(in);
            if (key.length > EventQuery.MAX_KEY_LENGTH)
            {
                throw new IOException("the service's snapshot has an event with a key of " + key.length + " bytes");
            }
            add(key, Blocks.read(in), 0);
        }
    }
}
