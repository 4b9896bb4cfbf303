// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;

/**
 * Buffers fetched entries that arrived out of order, like TCP's out-of-order queue. If they were dropped, each
 * reordered response would cost a timeout, and a member could fetch more slowly than the log grows. This class
 * allocates, but only when a link has reordered or lost an entry.
 */
public final class EarlyEntries
{
    private static final int MAX_BYTES = 256 << 10;
    /** The approximate heap size of an entry without its body. */
    private static final int OVERHEAD = 192;

    /** The entries by slot; null while there are none. */
    private Long2ObjectHashMap<Entry> entries;
    /** A lower bound on the slots in {@code entries}. */
    private long lowestSlot;
    private int bytes;

    /** Keeps a copy of an entry, unless the buffer is full. */
    public void add(final Entry entry)
    {
        if (entry.length() > MAX_BYTES - OVERHEAD - bytes || entries != null && entries.containsKey(entry.slot()))
        {
            return;
        }
        final byte[] body = new byte[entry.length()];
        entry.buffer().getBytes(entry.offset(), body);
        lowestSlot = entries == null ? entry.slot() : Math.min(lowestSlot, entry.slot());
        entries = entries == null ? new Long2ObjectHashMap<>() : entries;
        entries.put(entry.slot(), new Entry().slot(entry.slot()).ballot(entry.ballot())
            .originBallot(entry.originBallot()).firstSequence(entry.firstSequence()).timeNs(entry.timeNs())
            .epoch(entry.epoch()).commandCount(entry.commandCount()).checksum(entry.checksum()).kind(entry.kind())
            .body(new UnsafeBuffer(body), 0, body.length));
        bytes += OVERHEAD + body.length;
    }

    /** Removes the entries through {@code slot}, and returns that slot's entry; null if it was not buffered. */
    public Entry take(final long slot)
    {
        Entry taken = null;
        while (entries != null && lowestSlot <= slot)
        {
            taken = entries.remove(lowestSlot++);
            bytes -= taken == null ? 0 : OVERHEAD + taken.length();
            entries = entries.isEmpty() ? null : entries;
        }
        return taken != null && taken.slot() == slot ? taken : null;
    }

    public void clear()
    {
        entries = null;
        bytes = 0;
    }
}
