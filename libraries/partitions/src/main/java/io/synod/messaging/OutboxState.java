// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** The replicated state of an outbox: a queue per target, and whether a {@link ConsistentCut} has paused it. */
final class OutboxState implements MessageOutbox
{
    /** The maximum duration of a pause. It expires because the client that takes the cut may die. */
    private static final long PAUSE_NS = 2_000_000_000L;
    private static final long NOT_PAUSED = 0;

    /** The queues by target. An empty queue is kept, because the numbering of its target's messages must continue. */
    private final Map<String, OutboxQueue> byTarget = new LinkedHashMap<>();
    private volatile List<OutboxQueue> queues = List.of();
    private volatile long pausedBy = NOT_PAUSED;
    private volatile long bytes;
    private long pausedUntilNs;
    private long digest;
    private boolean isApplying;
    private boolean hasCourierWork;

    @Override
    public boolean hasRoom(final String target)
    {
        final OutboxQueue queue = byTarget.get(target);
        return queue == null || queue.bytes() < CAPACITY;
    }

    @Override
    public void send(final String target, final byte[] message)
    {
        if (!isApplying)
        {
            throw new SynodException(Reason.MISUSE, "send only while a command, a message or a timer is applied");
        }
        if (message.length > MAX_MESSAGE_LENGTH)
        {
            throw new IllegalArgumentException("a message has " + message.length + " bytes, and the limit is " +
                MAX_MESSAGE_LENGTH + ": send it in parts");
        }
        final OutboxQueue queue = queueOf(target);
        final long before = queue.bytes();
        queue.add(message.clone());
        addBytes(queue.bytes() - before);
        digest = digest * 31 + target.hashCode() + message.length;
        if (!isPaused())
        {
            queue.release();
            hasCourierWork = true;
        }
    }

    private OutboxQueue queueOf(final String target)
    {
        OutboxQueue queue = byTarget.get(target);
        if (queue == null)
        {
            if (!MessageOutbox.isName(target))
            {
                throw new IllegalArgumentException("the target of a message must be a valid name for a log");
            }
            queue = new OutboxQueue(target, 0);
            byTarget.put(target, queue);
            queues = List.copyOf(byTarget.values());
        }
        return queue;
    }

    @Override
    public boolean isPaused()
    {
        return pausedBy != NOT_PAUSED;
    }

    /** Returns the queues of all targets. Any thread may call this. */
    List<OutboxQueue> queues()
    {
        return queues;
    }

    /** Returns the heap size of all undelivered messages. Any thread may call this. */
    long bytes()
    {
        return bytes;
    }

    /** Only the state machine's thread writes {@link #bytes}, so the update need not be atomic. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void addBytes(final long more)
    {
        bytes += more;
    }

    void beginStep(final long timeNs)
    {
        isApplying = true;
        if (isPaused() && timeNs >= pausedUntilNs)
        {
            endPause();
        }
    }

    /** Ends the application of a command or timer. Returns whether the {@link Courier} has new work. */
    boolean endStep()
    {
        final boolean hadCourierWork = hasCourierWork;
        isApplying = false;
        hasCourierWork = false;
        return hadCourierWork;
    }

    /**
     * Removes delivered messages, unless the outbox is paused. During a pause they are kept, because the target's
     * backup may not include them. After a restore, the outbox must then deliver them again.
     */
    void acknowledge(final String target, final long through)
    {
        final OutboxQueue queue = byTarget.get(target);
        if (queue != null && !isPaused())
        {
            final long before = queue.bytes();
            queue.acknowledge(through);
            addBytes(queue.bytes() - before);
        }
    }

    /**
     * Discards the messages up to {@code discardedThrough}, and renumbers the others from {@code last + 1}. The queue
     * is replaced, so that the courier forgets the old numbers too. Returns the number of the last message.
     */
    long renumber(final String target, final long discardedThrough, final long last)
    {
        final OutboxQueue old = queueOf(target);
        final OutboxQueue queue = new OutboxQueue(target, last);
        for (OutboxQueue.Item item = old.head().next; item != null; item = item.next)
        {
            if (item.number > discardedThrough)
            {
                queue.add(item.message);
            }
        }
        byTarget.put(target, queue);
        queues = List.copyOf(byTarget.values());
        addBytes(queue.bytes() - old.bytes());
        if (!isPaused())
        {
            queue.release();
            hasCourierWork = true;
        }
        return queue.lastNumber();
    }

    /** Returns the number of the last message to a target that has a queue. */
    long lastNumber(final String target)
    {
        return byTarget.get(target).lastNumber();
    }

    long pausedBy()
    {
        return pausedBy;
    }

    boolean pause(final long token, final long timeNs)
    {
        if (isPaused() || token == NOT_PAUSED)
        {
            return false;
        }
        pausedBy = token;
        pausedUntilNs = timeNs + PAUSE_NS;
        hasCourierWork = true;
        return true;
    }

    boolean release(final long token)
    {
        final boolean isPausedByToken = isPaused() && pausedBy == token;
        if (isPausedByToken)
        {
            endPause();
        }
        return isPausedByToken;
    }

    void endPause()
    {
        pausedBy = NOT_PAUSED;
        queues.forEach(OutboxQueue::release);
        hasCourierWork = true;
    }

    long digest()
    {
        return digest + pausedBy;
    }

    void write(final FieldWriter out)
    {
        out.writeLong(pausedBy).writeLong(pausedUntilNs).writeLong(digest).writeAll(queues, OutboxQueue::write);
    }

    void read(final FieldReader in)
    {
        pausedBy = in.readLong();
        pausedUntilNs = in.readLong();
        digest = in.readLong();
        byTarget.clear();
        in.readAll(OutboxQueue::read).forEach(queue -> byTarget.put(queue.target, queue));
        queues = List.copyOf(byTarget.values());
        bytes = queues.stream().mapToLong(OutboxQueue::bytes).sum();
    }
}
