// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A queue of records from one thread, the <i>producer</i>, to another, the <i>consumer</i>. It neither locks nor
 * allocates, except that its buffer starts empty and grows as needed. The producer limits its size.
 *
 * <pre>
 *   head                          tail
 *   v                             v
 *   | length, type | bytes ... |  | ... free ... | padding |
 * </pre>
 * Positions only grow, and wrap around the buffer. A record is never split. To grow, the producer copies the waiting
 * records to the same positions in a larger buffer, and never writes the old one again. So the consumer may read a
 * record from either.
 */
public final class RecordRing
{
    private static final int HEADER_LENGTH = 2 * Integer.BYTES;
    private static final int PADDING = -1;
    private static final int MIN_CAPACITY = 256;
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final AtomicLong head = new AtomicLong();
    private final AtomicLong tail = new AtomicLong();
    private volatile UnsafeBuffer records = EMPTY;
    private final Reader reader = new Reader();

    // These belong to the producer.
    private long claimedTo;
    private long idlePosition;
    private long idleSinceNs;

    /** The consumer's state. A separate object is less likely to share a cache line with the producer's. */
    private static final class Reader
    {
        private UnsafeBuffer records = EMPTY;
        private long position;
        private long limit;
        private int index;
    }

    // Called by the producer.

    /** Adds a record, and returns the offset in {@link #claimed} of its bytes. The type must not be negative. */
    public int claim(final int type, final int length)
    {
        final int size = sizeOf(length);
        if (!fits(records.capacity(), size))
        {
            grow(size);
        }
        final UnsafeBuffer buffer = records;
        final int padding = paddingBefore(buffer.capacity(), size);
        if (padding > 0)
        {
            putHeader(buffer, PADDING, padding - HEADER_LENGTH);
        }
        return putHeader(buffer, type, length);
    }

    /** The buffer for the record that was claimed last. */
    public MutableDirectBuffer claimed()
    {
        return records;
    }

    private int putHeader(final UnsafeBuffer buffer, final int type, final int length)
    {
        final int index = indexOf(claimedTo, buffer.capacity());
        buffer.putInt(index, length);
        buffer.putInt(index + Integer.BYTES, type);
        claimedTo += sizeOf(length);
        return index + HEADER_LENGTH;
    }

    private boolean fits(final int capacity, final int size)
    {
        return size <= capacity && waitingBytes() + paddingBefore(capacity, size) + size <= capacity;
    }

    private int paddingBefore(final int capacity, final int size)
    {
        final int left = capacity - indexOf(claimedTo, capacity);
        return size <= left ? 0 : left;
    }

    private void grow(final int size)
    {
        final UnsafeBuffer old = records;
        int capacity = Math.max(MIN_CAPACITY, 2 * old.capacity());
        while (!fits(capacity, size))
        {
            capacity *= 2;
        }
        final UnsafeBuffer larger = new UnsafeBuffer(new byte[capacity]);
        for (long position = head.get(); position < claimedTo;)
        {
            final int from = indexOf(position, old.capacity());
            final int length = (int)Math.min(claimedTo - position, old.capacity() - from);
            larger.putBytes(indexOf(position, capacity), old, from, length);
            position += length;
        }
        records = larger;
    }

    /** Makes the claimed records visible to the consumer. Returns whether there were any. */
    public boolean publish()
    {
        final boolean hasNew = tail.getPlain() != claimedTo;
        if (hasNew)
        {
            tail.setRelease(claimedTo);
        }
        return hasNew;
    }

    /** The bytes of all records that the consumer has not released. */
    public long waitingBytes()
    {
        return claimedTo - head.get();
    }

    /** Frees the buffer if the ring is empty, and nothing was added for a second. Call this regularly. */
    void trimIfIdle(final long nowNs)
    {
        if (idlePosition != claimedTo)
        {
            idlePosition = claimedTo;
            idleSinceNs = nowNs;
        }
        else if (nowNs - idleSinceNs >= IDLE_NS && isGrown() && waitingBytes() == 0)
        {
            records = EMPTY;
        }
    }

    /** Drops all records, and frees the buffer. Any thread may call this once the other side has stopped for good. */
    void clear()
    {
        tail.set(claimedTo);
        head.set(claimedTo);
        records = EMPTY;
    }

    // Called by the consumer.

    /** Whether there is a record, which the next four methods then describe. */
    public boolean hasNext()
    {
        while (reader.position < reader.limit || refresh())
        {
            reader.index = indexOf(reader.position, reader.records.capacity());
            if (type() != PADDING)
            {
                return true;
            }
            next();
        }
        return false;
    }

    private boolean refresh()
    {
        // Read the tail first. Any buffer that is read after it has all records before that tail.
        final long limit = tail.get();
        if (limit == reader.position)
        {
            return false;
        }
        reader.limit = limit;
        reader.records = records;
        return true;
    }

    public int type()
    {
        return reader.records.getInt(reader.index + Integer.BYTES);
    }

    public DirectBuffer buffer()
    {
        return reader.records;
    }

    public int offset()
    {
        return reader.index + HEADER_LENGTH;
    }

    public int length()
    {
        return reader.records.getInt(reader.index);
    }

    /** Passes the current record. It stays readable until the next {@link #hasNext} or {@link #release}. */
    public void next()
    {
        reader.position += sizeOf(length());
    }

    /** Lets the producer reuse the space of the records that were passed. */
    public void release()
    {
        if (reader.limit != head.getPlain())
        {
            reader.records = EMPTY;
            reader.limit = reader.position;
            head.set(reader.position);
        }
    }

    // Called by any thread.

    /** The bytes of the published records that the consumer has not released. */
    long publishedBytes()
    {
        final long released = head.get();
        return tail.get() - released;
    }

    boolean isEmpty()
    {
        return publishedBytes() == 0;
    }

    /** Whether {@link #trimIfIdle} could free memory. */
    boolean isGrown()
    {
        return records.capacity() > MIN_CAPACITY;
    }

    private static int sizeOf(final int length)
    {
        return HEADER_LENGTH + BitUtil.align(length, HEADER_LENGTH);
    }

    private static int indexOf(final long position, final int capacity)
    {
        return (int)position & capacity - 1;
    }
}
