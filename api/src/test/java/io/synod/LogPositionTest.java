// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.failure.Reason;
import io.synod.spi.UnnamedSubscription;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Positions, against a log whose commands are only their times. */
final class LogPositionTest
{
    private static final int ID = 3;
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final TimesLog log = new TimesLog();
    private final List<Long> seen = new ArrayList<>();

    private Subscription resume(final LogPosition position)
    {
        return log.subscribe(
            Start.position(position), (sequence, timeNs, sessionId, buffer, offset, length) -> seen.add(sequence));
    }

    private PositionException rejection(final LogPosition position)
    {
        try (Subscription subscription = resume(position))
        {
            final PositionException rejected = assertThrows(PositionException.class, () -> subscription.poll(9, WAIT));
            log.times.addAll(List.of(900L, 900L, 900L));
            assertThrows(PositionException.class, () -> subscription.poll(9), "also once the log is long enough");
            assertEquals(List.of(), seen);
            assertEquals(position, rejected.position());
            return rejected;
        }
    }

    @Test
    void aValidPositionResumesWithoutRepeatingItsLastCommand() throws InterruptedException
    {
        log.times.addAll(List.of(10L, 20L, 30L, 40L));
        final Subscription subscription = resume(LogPosition.after(ID, 2, 20));
        assertEquals(3, subscription.nextSequence());
        assertEquals(1, subscription.poll(1));
        assertEquals(1, resume(LogPosition.after(ID, 3, 30)).poll(1, WAIT));
        assertEquals(List.of(3L, 4L), seen);
    }

    @Test
    void aPositionOfAnotherLogResumesAtTheBeginning()
    {
        log.times.addAll(List.of(10L, 20L, 30L));
        assertEquals(Start.beginning(), rejection(LogPosition.after(ID - 1, 2, 20)).resumeAt());
    }

    @Test
    void aPositionThatARestoreHasLostResumesAtTheFirstNewCommand()
    {
        log.times.addAll(List.of(10L, 500L, 600L));
        assertEquals(Start.time(Instant.ofEpochSecond(0, 21)), rejection(LogPosition.after(ID, 2, 20)).resumeAt());
    }

    @Test
    void aPositionFromAnUnrelatedLogWithTheSameIdResumesAtTheBeginning()
    {
        log.times.addAll(List.of(10L, 11L, 12L));
        assertEquals(Start.beginning(), rejection(LogPosition.after(ID, 2, 20)).resumeAt());
    }

    @Test
    void aPositionBeyondTheEndIsRejectedWithoutWaitingForCommands()
    {
        log.times.add(10L);
        assertEquals(Start.time(Instant.ofEpochSecond(0, 21)), rejection(LogPosition.after(ID, 2, 20)).resumeAt());
    }

    @Test
    void aBareSequenceIsCheckedAgainstTheEnd() throws InterruptedException
    {
        log.times.add(10L);
        assertEquals(0, resume(LogPosition.ofSequence(2)).poll(1, Duration.ZERO));
        assertEquals(Start.beginning(), rejection(LogPosition.ofSequence(3)).resumeAt());
    }

    @Test
    void retentionMayDeleteTheLastCommandThatWasReadButNotTheNext()
    {
        log.times.addAll(List.of(10L, 20L, 30L, 40L));
        log.firstSequence = 3;
        assertEquals(2, resume(LogPosition.after(ID, 2, 20)).poll(9));
        assertEquals(2, assertThrows(LogTruncatedException.class, () -> resume(LogPosition.after(ID, 1, 10)).poll(9))
            .wantedSequence());
    }

    @Test
    void aLogThatDoesNotReportItsEndIsStillRead()
    {
        log.unanswered = CompletableFuture.failedFuture(new SynodException(Reason.UNSUPPORTED, "no end"));
        final Subscription subscription = resume(LogPosition.ofSequence(2));
        assertEquals(0, subscription.poll(1));
        log.times.addAll(List.of(10L, 20L));
        assertEquals(1, subscription.poll(1));
    }

    @Test
    void closingEndsTheLookupOfTheEnd()
    {
        log.unanswered = new CompletableFuture<>();
        try (Subscription subscription = resume(LogPosition.ofSequence(3)))
        {
            assertEquals(0, subscription.poll(1));
        }
        assertTrue(log.unanswered.isDone());
    }

    @Test
    void aListenerResumesAtThePositionOfAMessage() throws InterruptedException
    {
        log.times.addAll(List.of(10L, 20L, 30L));
        final List<LogPosition> positions = new ArrayList<>();
        final Start start = Start.position(new Message<>(1, 10, 0, "first").position(log));

        try (Listener listener = log.listen(start, Codec.bytes(), message -> positions.add(message.position(log))))
        {
            assertTrue(listener.awaitHandled(3, WAIT));
        }

        assertEquals(List.of(new LogPosition(ID, 3, 20), new LogPosition(ID, 4, 30)), positions);
    }

    @Test
    void anInvalidPositionStopsAListenerUnderEveryPolicyAndNothingCountsAsHandled()
    {
        log.times.addAll(List.of(10L, 500L, 600L));
        for (final LogPosition position :
            List.of(LogPosition.after(ID - 1, 2, 500), LogPosition.after(ID, 2, 20), LogPosition.after(ID, 7, 20)))
        {
            try (Listener listener = log.listen(
                Start.position(position), Codec.bytes(), ErrorPolicy.skip(), message -> seen.add(message.sequence())))
            {
                final Throwable cause =
                    assertThrows(SynodException.class, () -> listener.awaitHandled(1, WAIT)).getCause();
                assertEquals(position, assertInstanceOf(PositionException.class, cause).position());
                assertEquals(position.nextSequence(), listener.nextSequence());
            }
        }
        assertEquals(List.of(), seen);
    }

    @Test
    void aStartAtAPositionDiffersFromOneAtItsSequence()
    {
        final Start start = Start.position(LogPosition.after(ID, 1, 10));

        assertEquals(Start.position(LogPosition.parse("2@3/10")), start);
        assertNotEquals(Start.sequence(2), start);
        assertEquals("Start.position(2@3/10)", start.toString());
    }

    @Test
    void textIsReadBackOrRejected()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 10_000; i++)
        {
            final LogPosition position = new LogPosition((random.nextInt() >>> 1 + random.nextInt(31)) - 1,
                Math.max(1, random.nextLong() >>> 1 + random.nextInt(63)),
                random.nextLong() >>> 1 + random.nextInt(63));
            assertEquals(position, LogPosition.parse(position.toString()));
            assertTrue(position.toString().length() <= 50);
        }
        final LogPosition filtered = new LogPosition(Integer.MAX_VALUE, 999_999_999_999L, Long.MAX_VALUE, 1 << 30);
        assertEquals(filtered, LogPosition.parse(filtered.toString()));
        assertEquals(50, new LogPosition(Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 1).toString().length());
        for (final String text : List.of("", "0", "-1", "1@", "1@2", "1@2/", "1@-2/3", " 1", "9999999999999999999"))
        {
            assertThrows(IllegalArgumentException.class, () -> LogPosition.parse(text), text);
        }
    }

    private static final class TimesLog extends PartialLog
    {
        private final List<Long> times = new ArrayList<>();
        private long firstSequence = 1;
        private CompletableFuture<Long> unanswered;

        @Override
        public int logId()
        {
            return ID;
        }

        @Override
        public CompletableFuture<Long> endSequence()
        {
            return unanswered == null ? CompletableFuture.completedFuture(times.size() + 1L) : unanswered;
        }

        @Override
        public Subscription subscribe(final Start start, final CommandHandler handler)
        {
            return start.subscribeTo(this, handler, sequence -> subscribe(sequence, handler));
        }

        @Override
        public String logName()
        {
            return "times";
        }

        private Subscription subscribe(final long fromSequence, final CommandHandler handler)
        {
            return new UnnamedSubscription()
            {
                private long next = fromSequence;

                @Override
                public int poll(final int limit)
                {
                    if (next < firstSequence)
                    {
                        throw new LogTruncatedException(next, firstSequence);
                    }
                    int handed = 0;
                    for (; handed < limit && next <= times.size(); handed++, next++)
                    {
                        handler.onCommand(next, times.get((int)next - 1), 0, new UnsafeBuffer(), 0, 0);
                    }
                    return handed;
                }

                @Override
                public long nextSequence()
                {
                    return next;
                }

                @Override
                public void close()
                {
                    // It holds nothing.
                }
            };
        }

        @Override
        public void close()
        {
            // It holds nothing.
        }
    }
}
