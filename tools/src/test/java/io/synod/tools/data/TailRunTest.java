// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.spi.UnnamedSubscription;
import io.synod.testkit.PartialLog;
import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Prints a log of 20 commands, of which the first ones are truncated. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class TailRunTest
{
    private static final long LAST = 20;

    private final List<Long> printed = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();
    private final Log log = new Log();

    /** A log in memory. */
    private static final class Log extends PartialLog
    {
        private long first = 1;
        /** The log is truncated when this command was read. */
        private long cutAfter;
        /** As with a filter, only the multiples of this are delivered. */
        private int stride = 1;
        private final Semaphore lookups = new Semaphore(0);
        private Reader named;

        @Override
        public Subscription subscribe(final Start start, final CommandHandler handler)
        {
            if (start.kind() == Start.Kind.SEQUENCE)
            {
                return subscribe(start.sequence(), handler);
            }
            lookups.acquireUninterruptibly();
            return subscribe(1, handler);
        }

        @Override
        public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
        {
            named = new Reader(this, fromSequence, handler);
            return named;
        }

        @Override
        public Subscription subscribe(final long fromSequence, final CommandHandler handler)
        {
            return new Reader(this, fromSequence, handler);
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }

    /** Hands over one command in each poll. */
    private static final class Reader implements UnnamedSubscription
    {
        private final Log log;
        private final CommandHandler handler;
        private long next;

        private Reader(final Log log, final long fromSequence, final CommandHandler handler)
        {
            this.log = log;
            this.handler = handler;
            next = fromSequence;
        }

        @Override
        public int poll(final int limit)
        {
            if (next < log.first)
            {
                throw new LogTruncatedException(next, log.first);
            }
            if (next > LAST)
            {
                return 0;
            }
            next += Math.floorMod(-next, log.stride);
            handler.onCommand(next, 0, 1, new UnsafeBuffer(new byte[0]), 0, 0);
            log.first = next == log.cutAfter ? next + 5 : log.first;
            next++;
            return 1;
        }

        @Override
        public long nextSequence()
        {
            return next;
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }

    private int run(final long fromSequence, final long limit) throws InterruptedException
    {
        return new TailRun(log, (sequence, timeNs, sessionId, buffer, offset, length) -> printed.add(sequence),
            new PrintWriter(new StringWriter()), complaints::add, () -> false, 1_000_000_000L, false)
            .run(fromSequence, limit, LAST);
    }

    @Test
    void beginsWithTheFirstCommandThatIsKept() throws InterruptedException
    {
        log.first = 12;

        assertEquals(Exit.OK, run(TailRun.FIRST_KEPT, 3));
        assertEquals(List.of(12L, 13L, 14L), printed);
        assertEquals(List.of("the log begins with command 12: earlier commands were truncated"), complaints);
    }

    @Test
    void aNameDoesNotMovePastACommandThatCouldNotBeWritten() throws InterruptedException
    {
        final PrintWriter out = new PrintWriter(new StringWriter())
        {
            @Override
            public boolean checkError()
            {
                return printed.size() >= 3;
            }
        };
        new TailRun(log, (sequence, timeNs, sessionId, buffer, offset, length) -> printed.add(sequence),
            out, complaints::add, () -> false, 30_000_000_000L, false).runNamed("a", null, 1, LAST, LAST);

        assertEquals(3, log.named.nextSequence());
    }

    @Test
    void theTimeoutAppliesToTheLookupOfAStart() throws InterruptedException
    {
        final TailRun run = new TailRun(log, (sequence, timeNs, sessionId, buffer, offset, length) -> {},
            new PrintWriter(new StringWriter()), complaints::add, () -> false, 10_000_000L, false);

        assertEquals(Exit.FINDING, run.runFrom(Start.now(), 1, LAST));
        assertEquals(List.of("the cluster did not find the start within 10 ms; run 'synod doctor' to find the cause"),
            complaints);
        log.lookups.release();
    }

    @Test
    void aFilterDoesNotLeadPastTheEnd() throws InterruptedException
    {
        log.stride = 7;

        assertEquals(Exit.OK, run(1, Long.MAX_VALUE));

        assertEquals(List.of(7L, 14L), printed);
    }

    @Test
    void aWholeLogBeginsWithOne() throws InterruptedException
    {
        assertEquals(Exit.OK, run(TailRun.FIRST_KEPT, 2));
        assertEquals(List.of(1L, 2L), printed);
        assertEquals(List.of(), complaints);
    }

    @Test
    void aTruncatedCommandThatWasAskedForIsAFinding() throws InterruptedException
    {
        log.first = 12;

        assertEquals(Exit.FINDING, run(11, Long.MAX_VALUE));
        assertEquals(List.of(), printed);
        assertEquals(
            List.of("command 11 is no longer in the log, which begins with 12: use --from 12"), complaints);
    }

    @Test
    void skipsNothingWhenTheLogIsTruncatedWhileItIsPrinted() throws InterruptedException
    {
        log.cutAfter = 3;

        assertEquals(Exit.FINDING, run(TailRun.FIRST_KEPT, Long.MAX_VALUE));
        assertEquals(List.of(1L, 2L, 3L), printed);
        assertEquals(List.of("command 4 is no longer in the log, which begins with 8: use --from 8"), complaints);
    }
}
