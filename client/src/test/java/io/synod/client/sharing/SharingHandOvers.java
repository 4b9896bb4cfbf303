// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.I_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

import io.synod.CommandHandler;

/** Commands and wake-ups between the subscriptions that share one stream. */
final class SharingHandOvers
{
    private static final int ABSENT = 0;
    private static final int INTACT = 1;
    private static final int TORN = 2;
    /** A ring of this size holds two commands of {@link #LENGTH} bytes. Any longer command is a large one. */
    private static final int CAPACITY = 128;
    private static final int LENGTH = CAPACITY / 4;
    /** Only a lost wake-up lets a reader wait this long. */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(20);

    private SharingHandOvers()
    {
    }

    /** Adds a command whose time, session and bytes all equal its sequence. */
    private static void add(final CommandRing ring, final int length)
    {
        final long sequence = ring.end();
        final byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte)sequence);
        ring.add(sequence, sequence, new UnsafeBuffer(bytes), 0, length);
    }

    private static int readFirst(final CommandRing ring, final int expectedLength)
    {
        final CommandRing.Copy copy = new CommandRing.Copy();
        if (ring.end() == 1 || !ring.read(1, copy))
        {
            return ABSENT;
        }
        final AtomicBoolean isIntact = new AtomicBoolean();
        copy.handTo((sequence, timeNs, sessionId, buffer, offset, length) -> isIntact.set(
            timeNs == 1 && sessionId == 1 && length == expectedLength &&
            IntStream.range(offset, offset + length).allMatch(at -> buffer.getByte(at) == 1)), 1);
        return isIntact.get() ? INTACT : TORN;
    }

    /** Delivers one command in each poll, and lets its readers park. Its plain field needs one poller at a time. */
    private static final class CountingSource extends CommandSource
    {
        private final UnsafeBuffer command = new UnsafeBuffer(new byte[1]);
        private final CommandHandler handler;
        private long next = 1;

        private CountingSource(final CommandHandler handler)
        {
            this.handler = handler;
        }

        @Override
        public int poll(final int limit)
        {
            handler.onCommand(next, next, next, command, 0, 1);
            next++;
            return 1;
        }

        @Override
        public long nextSequence()
        {
            return next;
        }

        @Override
        public long beginWait(final long nowNs)
        {
            return WAIT_NS;
        }

        @Override
        public void onArrival(final Runnable action)
        {
            // Commands are there at each poll.
        }

        @Override
        public long formation()
        {
            return 0;
        }

        @Override
        public boolean hasEnded()
        {
            return false;
        }

        @Override
        public void refuseIfFailed()
        {
            // This source never fails.
        }

        @Override
        public void await(final long maxNs)
        {
            throw new UnsupportedOperationException("the readers park instead");
        }

        @Override
        public void pause()
        {
            throw new UnsupportedOperationException("the ring does not fill up");
        }

        @Override
        protected void releaseResources()
        {
            throw new UnsupportedOperationException("this source is never closed");
        }
    }

    private static SharedSource sharedBy(final Reader first, final Reader second)
    {
        final SharedSource shared =
            new SharedSource((from, formation, handler) -> new CountingSource(handler), 1, 0, null);
        shared.add(first);
        shared.add(second);
        shared.share(new RingBudget(0));
        return shared;
    }

    /** Waits as a blocking poll does. Returns false if only the timeout has ended a wait. */
    private static boolean isWoken(final SharedSource shared, final Reader reader)
    {
        long waitedNs;
        do
        {
            final long startNs = System.nanoTime();
            shared.await(reader, WAIT_NS);
            waitedNs = System.nanoTime() - startNs;
        }
        while (waitedNs < WAIT_NS && shared.ring().end() == 1 && !reader.isClosed);
        return waitedNs < WAIT_NS;
    }

    /** The command is a large one, which has its header in the ring and its bytes outside. */
    @JCStressTest
    @Outcome(id = { "0", "1" }, expect = Expect.ACCEPTABLE, desc = "not there yet, or intact")
    @Outcome(expect = Expect.FORBIDDEN, desc = "visible before it is complete")
    @State
    public static class AddAgainstRead
    {
        private final CommandRing ring = new CommandRing(CAPACITY, 1);

        @Actor
        public void filler()
        {
            add(ring, LENGTH + 1);
        }

        @Actor
        public void reader(final I_Result result)
        {
            result.r1 = readFirst(ring, LENGTH + 1);
        }
    }

    @JCStressTest
    @Outcome(id = { "0", "1" }, expect = Expect.ACCEPTABLE, desc = "reported as overwritten, or intact")
    @Outcome(expect = Expect.FORBIDDEN, desc = "delivered with parts of a later command")
    @State
    public static class OverwriteAgainstRead
    {
        private final CommandRing ring = new CommandRing(CAPACITY, 1);

        public OverwriteAgainstRead()
        {
            add(ring, LENGTH);
            add(ring, LENGTH);
        }

        @Actor
        public void filler()
        {
            add(ring, LENGTH);
        }

        @Actor
        public void reader(final I_Result result)
        {
            result.r1 = readFirst(ring, LENGTH);
        }
    }

    /** The result is how many commands the source has delivered, and how many the ring has. */
    @JCStressTest
    @Outcome(id = { "1, 1", "2, 2" }, expect = Expect.ACCEPTABLE, desc = "one reader fills, or one after the other")
    @Outcome(expect = Expect.FORBIDDEN, desc = "both fill at once, or neither does")
    @State
    public static class FillAgainstFill
    {
        private final Reader first = new Reader(1);
        private final Reader second = new Reader(1);
        private final SharedSource shared = sharedBy(first, second);

        @Actor
        public void firstReader()
        {
            shared.fill(first, 0);
        }

        @Actor
        public void secondReader()
        {
            shared.fill(second, 0);
        }

        @Arbiter
        public void count(final II_Result result)
        {
            result.r1 = (int)shared.source.nextSequence() - 1;
            result.r2 = (int)shared.ring().end() - 1;
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the reader sees the command, or is woken")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the reader sleeps although its command is in the ring")
    @State
    public static class FillAgainstWait
    {
        private final Reader filling = new Reader(1);
        private final Reader waiting = new Reader(1);
        private final SharedSource shared = sharedBy(filling, waiting);

        @Actor
        public void filler()
        {
            shared.fill(filling, 0);
        }

        @Actor
        public void waiter(final Z_Result result)
        {
            result.r1 = isWoken(shared, waiting);
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the reader sees the close, or is woken")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the reader sleeps although its subscription is closed")
    @State
    public static class CloseAgainstWait
    {
        private final Reader waiting = new Reader(1);
        private final SharedSource shared = sharedBy(new Reader(1), waiting);

        @Actor
        public void closer()
        {
            shared.onClosed(waiting);
        }

        @Actor
        public void waiter(final Z_Result result)
        {
            result.r1 = isWoken(shared, waiting);
        }
    }
}
