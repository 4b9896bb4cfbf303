// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The queue of unacknowledged messages to one target log. Messages are numbered from 1. The state machine's thread
 * changes the queue, and the {@link Courier} reads it without a lock.
 */
final class OutboxQueue
{
    /** The approximate heap overhead of a message. */
    private static final int OVERHEAD = 48;

    static final class Item
    {
        final long number;
        final byte[] message;
        volatile Item next;

        private Item(final long number, final byte[] message)
        {
            this.number = number;
            this.message = message;
        }
    }

    final String target;
    /** The last acknowledged message, which is no longer part of the queue. */
    private volatile Item head;
    /** The number of the last message that the courier may send. It lags behind {@link #tail} only during a pause. */
    private volatile long releasedThrough;
    private Item tail;
    private long bytes;

    OutboxQueue(final String target, final long acknowledged)
    {
        this.target = target;
        tail = new Item(acknowledged, null);
        head = tail;
        releasedThrough = acknowledged;
    }

    void add(final byte[] message)
    {
        final Item item = new Item(tail.number + 1, message);
        tail.next = item;
        tail = item;
        bytes += OVERHEAD + message.length;
    }

    void release()
    {
        releasedThrough = tail.number;
    }

    void acknowledge(final long through)
    {
        Item last = head;
        while (last.number < through && last.next != null)
        {
            last = last.next;
            bytes -= OVERHEAD + last.message.length;
        }
        head = last;
    }

    Item head()
    {
        return head;
    }

    long lastNumber()
    {
        return tail.number;
    }

    long releasedThrough()
    {
        return releasedThrough;
    }

    long bytes()
    {
        return bytes;
    }

    void write(final FieldWriter out)
    {
        final List<byte[]> messages = new ArrayList<>();
        for (Item item = head.next; item != null; item = item.next)
        {
            messages.add(item.message);
        }
        out.writeText(target).writeLong(head.number).writeLong(releasedThrough)
            .writeAll(messages, (message, to) -> to.writeBytes(message));
    }

    static OutboxQueue read(final FieldReader in)
    {
        final OutboxQueue queue = new OutboxQueue(in.readText(), in.readLong());
        queue.releasedThrough = in.readLong();
        in.readAll(FieldReader::readBytes).forEach(queue::add);
        return queue;
    }
}
