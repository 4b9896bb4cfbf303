// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongToIntFunction;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A log whose commands follow from their sequences, and the sources that read it. */
final class FakeLog implements CommandSource.Opener
{
    final List<Source> open = new CopyOnWriteArrayList<>();
    final AtomicInteger opened = new AtomicInteger();
    final AtomicInteger polls = new AtomicInteger();
    /** The threads that are waiting in a source. */
    final Set<Thread> waiting = ConcurrentHashMap.newKeySet();
    final AtomicLong end = new AtomicLong(1);
    volatile long first = 1;
    volatile long formation = 1;
    volatile boolean isDropped;
    volatile boolean isClosed;
    volatile boolean isDown;
    volatile Runnable onPoll = () -> {};
    volatile LongToIntFunction lengths = sequence -> 100;

    void append(final int count)
    {
        end.addAndGet(count);
        waiting.forEach(LockSupport::unpark);
        open.forEach(source -> source.onArrival.run());
    }

    /** Fails unless this is exactly the command of the log with that sequence. */
    void check(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        assertEquals(3 * sequence, timeNs);
        assertEquals(5 * sequence, sessionId);
        assertEquals(lengths.applyAsInt(sequence), length);
        assertEquals(offset + length, buffer.capacity());
        for (int i = 0; i < length; i += 1 + length / 8)
        {
            assertEquals((byte)sequence, buffer.getByte(offset + i));
        }
    }

    @Override
    public CommandSource open(final long fromSequence, final long expected, final CommandHandler handler)
    {
        if (isClosed)
        {
            throw new SynodException(Reason.CLOSED, "closed");
        }
        final Source source = new Source(fromSequence, expected == 0 ? formation : expected, handler);
        opened.incrementAndGet();
        open.add(source);
        return source;
    }

    final class Source extends CommandSource
    {
        private final long ownFormation;
        private final CommandHandler handler;
        final AtomicLong next;
        private volatile Runnable onArrival = () -> {};
        private boolean isPaused;

        Source(final long fromSequence, final long formation, final CommandHandler handler)
        {
            next = new AtomicLong(fromSequence);
            ownFormation = formation;
            this.handler = handler;
        }

        @Override
        public int poll(final int limit)
        {
            polls.incrementAndGet();
            onPoll.run();
            refuseIfFailed();
            if (ownFormation != formation)
            {
                throw new SynodException(Reason.CLUSTER_REPLACED, "replaced");
            }
            if (next.get() < first)
            {
                throw new LogTruncatedException(next.get(), first);
            }
            isPaused = false;
            final long before = next.get();
            final long until = Math.min(end.get(), before + limit);
            for (long sequence = before; sequence < until && !isPaused; sequence++)
            {
                final byte[] command = new byte[lengths.applyAsInt(sequence)];
                Arrays.fill(command, (byte)sequence);
                handler.onCommand(sequence, 3 * sequence, 5 * sequence, new UnsafeBuffer(command), 0, command.length);
                next.incrementAndGet();
            }
            return (int)(next.get() - before);
        }

        @Override
        public void await(final long maxNs)
        {
            waiting.add(Thread.currentThread());
            Subscription.awaitAny(List.of(this), Duration.ofNanos(maxNs));
            waiting.remove(Thread.currentThread());
        }

        @Override
        public long beginWait(final long nowNs)
        {
            return next.get() < end.get() ? 0 : TimeUnit.HOURS.toNanos(1);
        }

        @Override
        public long formation()
        {
            return ownFormation;
        }

        @Override
        public boolean hasEnded()
        {
            return ownFormation != formation;
        }

        @Override
        public void refuseIfFailed()
        {
            if (isDropped)
            {
                throw new IllegalStateException("dropped");
            }
        }

        @Override
        public void pause()
        {
            isPaused = true;
        }

        @Override
        public boolean isServed()
        {
            return !isDown;
        }

        @Override
        public void onArrival(final Runnable action)
        {
            onArrival = action;
        }

        @Override
        public long nextSequence()
        {
            return next.get();
        }

        @Override
        protected void releaseResources()
        {
            open.remove(this);
        }
    }
}
