// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

import org.agrona.collections.Long2ObjectHashMap;

import io.synod.ReplicatedStateMachine;
import io.synod.services.events.Blocks;

/** Timers with names and payloads, on top of the log's numbered timers. */
final class NamedTimers
{
    /** A pending timer. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Timer(long id, String name, long deadlineNs, byte[] payload)
    {
    }

    private final Map<String, Timer> byName = new LinkedHashMap<>();
    private final Long2ObjectHashMap<Timer> byId = new Long2ObjectHashMap<>();
    private final long firstId;
    private ReplicatedStateMachine.Timers timers;
    private long lastId;

    /** Uses every second id from {@code firstId} on, so that two instances can share the log's timers. */
    NamedTimers(final int firstId)
    {
        this.firstId = firstId;
    }

    void start(final ReplicatedStateMachine.Timers logTimers)
    {
        timers = logTimers;
    }

    Collection<Timer> all()
    {
        return byName.values();
    }

    /** Returns null if there is no such timer. */
    Timer get(final String name)
    {
        return byName.get(name);
    }

    void schedule(final String name, final long deadlineNs, final byte[] payload)
    {
        final Timer old = byName.get(name);
        final Timer timer = new Timer(old == null ? firstId + 2 * lastId++ : old.id, name, deadlineNs, payload);
        timers.schedule(timer.id, deadlineNs);
        put(timer);
    }

    void replacePayload(final Timer timer, final byte[] payload)
    {
        put(new Timer(timer.id, timer.name, timer.deadlineNs, payload));
    }

    private void put(final Timer timer)
    {
        byName.put(timer.name, timer);
        byId.put(timer.id, timer);
    }

    /** Returns false if there is no such timer. */
    boolean cancel(final String name)
    {
        final Timer timer = byName.get(name);
        if (timer != null)
        {
            timers.cancel(timer.id);
            take(timer.id);
        }
        return timer != null;
    }

    /** Removes and returns a timer that has fired; null if the id is not one of these. */
    Timer take(final long id)
    {
        final Timer timer = byId.remove(id);
        if (timer != null)
        {
            byName.remove(timer.name);
        }
        return timer;
    }

    void writeTo(final DataOutputStream out) throws IOException
    {
        out.writeLong(lastId);
        out.writeInt(byName.size());
        for (final Timer timer : byName.values())
        {
            out.writeLong(timer.id);
            // UTF-8 would lose an unpaired surrogate.
            final ByteBuffer name = ByteBuffer.allocate(Character.BYTES * timer.name.length());
            name.asCharBuffer().put(timer.name);
            Blocks.write(out, name.array());
            out.writeLong(timer.deadlineNs);
            Blocks.write(out, timer.payload);
        }
    }

    /** Synod restores the log's timers itself. */
    void restore(final DataInputStream in) throws IOException
    {
        byName.clear();
        byId.clear();
        lastId = in.readLong();
        require(lastId >= 0 && lastId <= Long.MAX_VALUE / 4);
        for (int left = in.readInt(); left > 0; left--)
        {
            final long id = in.readLong();
            final String name = ByteBuffer.wrap(Blocks.read(in)).asCharBuffer().toString();
            require(id >= 0 && id % 2 == firstId && id / 2 < lastId);
            require(!byId.containsKey(id) && !byName.containsKey(name));
            put(new Timer(id, name, in.readLong(), Blocks.read(in)));
        }
    }

    static void require(final boolean isValid) throws IOException
    {
        if (!isValid)
        {
            throw new IOException("the service's snapshot has a malformed timer or presence");
        }
    }
}
