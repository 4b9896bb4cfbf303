// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.InvariantViolation;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of shared streams. It is in this module because its mutants are. */
public final class SharedSourcesTest
{
    private static final int MANY = 1_000_000;
    /** More commands than a ring of the smallest size holds. */
    private static final int RING_FULL = 2_000;

    private final FakeLog log = new FakeLog();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final SharedSources sources = new SharedSources(log, new RingBudget(0), clock);

    /** A subscriber that fails unless it gets each command once, in order and intact. */
    private final class Checked implements CommandHandler
    {
        private final Subscription subscription;
        private long expected;
        private Runnable action = () -> {};

        Checked(final long fromSequence)
        {
            expected = fromSequence;
            subscription = sources.subscribe(fromSequence, this, closed -> {});
        }

        @Override
        public void onCommand(
            final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
            final int length)
        {
            assertEquals(expected, sequence);
            assertEquals(sequence, subscription.nextSequence());
            action.run();
            log.check(sequence, timeNs, sessionId, buffer, offset, length);
            expected++;
        }

        int poll(final int limit)
        {
            clock.advance(SharingSubscription.REGROUP_NS);
            final long before = expected;
            final int delivered = subscription.poll(limit);
            assertEquals(expected - before, delivered);
            assertEquals(expected, subscription.nextSequence());
            assertTrue(delivered <= limit);
            return delivered;
        }

        void drain()
        {
            for (int polls = 0; expected < log.end.get(); polls++)
            {
                assertTrue(polls < 10_000, "it is stuck at " + expected);
                poll(MANY);
            }
        }
    }

    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(SharedSourcesTest.class);
    }

    private List<Checked> sharing(final int count)
    {
        final List<Checked> all = Stream.generate(() -> new Checked(1)).limit(count).toList();
        log.append(10);
        all.get(count - 1).drain();
        all.forEach(Checked::drain);
        assertEquals(1, log.open.size());
        return all;
    }

    @Test
    void subscriptionsFromOneSequenceShareASourceAndTheLastClosesIt()
    {
        final List<Checked> all = sharing(100);
        assertEquals(2, log.opened.get());

        all.forEach(one ->
        {
            assertEquals(1, log.open.size());
            one.subscription.close();
        });
        assertEquals(List.of(), log.open);
    }

    @Test
    void aPassOverManySubscriptionsPollsTheSourceOnce()
    {
        final List<Checked> all = sharing(100);
        clock.advance(SharingSubscription.REGROUP_NS);
        log.polls.set(0);
        for (int pass = 0; pass < 5; pass++)
        {
            log.append(1);
            clock.advance(1);
            all.forEach(one -> assertEquals(1, one.subscription.poll(10)));
        }
        assertEquals(5, log.polls.get());
    }

    @Test
    void aBlockedHandlerDelaysNoOtherAndKeepsItsCommand()
    {
        final List<Checked> all = sharing(2);
        log.append(1);
        all.get(0).action = () ->
        {
            all.get(0).action = () -> {};
            log.append(RING_FULL);
            all.get(1).drain();
        };
        all.get(0).drain();
        assertEquals(2, log.open.size());
    }

    @Test
    void aSubscriptionThatFellOutReturnsLaterEachTime()
    {
        final List<Checked> all = sharing(2);
        for (int absences = 1; absences <= 4; absences *= 2)
        {
            log.append(RING_FULL);
            all.get(1).drain();
            all.get(0).drain();
            final long fellOutNs = clock.nanoTime();
            while (log.open.size() > 1)
            {
                assertTrue(clock.nanoTime() - fellOutNs < 2L * absences * SharingSubscription.FIRST_ABSENCE_NS);
                log.append(1);
                all.forEach(Checked::drain);
            }
            assertTrue(clock.nanoTime() - fellOutNs > absences * SharingSubscription.FIRST_ABSENCE_NS * 9 / 10);
        }
    }

    @Test
    void aSubscriptionThatFallsOutNoticesAReplacedCluster()
    {
        final List<Checked> all = sharing(2);
        log.append(RING_FULL);
        all.get(1).drain();
        log.formation = 2;

        assertEquals(Reason.CLUSTER_REPLACED, assertThrows(SynodException.class, all.get(0)::drain).reason());
        assertEquals(11, all.get(0).expected);
    }

    @Test
    void aSubscriptionJoinsNoSourceOfAnotherCluster()
    {
        final Checked old = new Checked(1);
        log.append(10);
        old.action = () ->
        {
            old.action = () -> {};
            log.formation = 2;
            final List<Checked> fresh = List.of(new Checked(5), new Checked(5));
            fresh.get(1).drain();
        };
        old.drain();
        log.append(1);

        assertEquals(Reason.CLUSTER_REPLACED, assertThrows(SynodException.class, old::drain).reason());
    }

    @Test
    void aNewSubscriptionJoinsNoSourceOfAReplacedCluster()
    {
        sharing(2);
        log.formation = 2;
        final Checked fresh = new Checked(11);
        log.append(1);
        assertEquals(1, fresh.poll(MANY));
    }

    @Test
    void aNewSubscriptionGetsNoTruncatedCommandFromTheRing()
    {
        sharing(2);
        log.first = 5;
        assertThrows(LogTruncatedException.class, new Checked(2)::drain);
    }

    @Test
    void eachSubscriptionGetsTheCommandsBeforeAFailureAndThenTheFailure()
    {
        final List<Checked> all = sharing(3);
        log.append(10);
        all.get(0).drain();
        log.append(10);
        log.first = 25;

        for (final Checked one : all)
        {
            assertThrows(LogTruncatedException.class, one::drain);
            assertThrows(LogTruncatedException.class, () -> one.subscription.poll(1));
            assertEquals(21, one.expected);
        }
    }

    @Test
    void aFailureBehindASubscriptionDoesNotConcernIt()
    {
        sharing(2);
        final Checked ahead = new Checked(13);
        assertEquals(1, log.open.size());
        log.append(10);
        log.first = 12;
        ahead.drain();
    }

    @Test
    void aDroppedLogFailsASubscriptionThatHasCommandsLeft()
    {
        final List<Checked> all = sharing(2);
        log.append(10);
        all.get(0).drain();
        log.isDropped = true;
        assertThrows(IllegalStateException.class, () -> all.get(1).poll(1));
    }

    @Test
    void fallingOutWhileTheClientClosesIsNoError()
    {
        final List<Checked> all = sharing(2);
        log.append(RING_FULL);
        all.get(1).drain();
        log.isClosed = true;
        assertEquals(0, all.get(0).poll(MANY));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aHandlerCanThrowOrClose(final int subscriptions)
    {
        final Checked one = sharing(subscriptions).get(0);
        log.append(10);
        one.action = () ->
        {
            throw new AssertionError();
        };
        assertThrows(AssertionError.class, () -> one.poll(MANY));
        one.action = one.subscription::close;
        assertEquals(1, one.poll(MANY));
        assertEquals(subscriptions - 1, log.open.size());
    }

    @Test
    void commandsThatExceedTheRingAreSharedToo()
    {
        final List<Checked> all = sharing(2);
        log.lengths = sequence -> sequence % 3 == 0 ? 10 : 1 << 20;
        for (int count = 0; count < 6; count++)
        {
            log.append(1);
            all.forEach(Checked::drain);
        }
        assertEquals(2, log.opened.get());

        log.append(10);
        all.forEach(Checked::drain);
    }

    @Test
    void aLoopWithoutLimitsKeepsAllSubscriptionsInTheRing()
    {
        final List<Checked> all = sharing(6);
        log.append(RING_FULL);
        for (int pass = 0; all.get(0).expected < log.end.get(); pass++)
        {
            assertTrue(pass < RING_FULL, "the loop is stuck");
            clock.advance(1);
            all.forEach(one -> one.subscription.poll(MANY));
        }
        assertEquals(2, log.opened.get());
    }

    @Test
    void aWaitingThreadDoesNotSpinWhileAnotherFillsTheRing()
    {
        final List<Checked> all = sharing(2);
        log.append(1);
        log.onPoll = () -> assertTrue(all.get(1).subscription.beginWait(0) > 0);
        all.get(0).drain();
        assertEquals(0, all.get(1).subscription.beginWait(0));
    }

    @Test
    void aNewSubscriptionJoinsNoSourceWhoseClusterIsDown()
    {
        sharing(2);
        log.isDown = true;
        assertEquals(0, new Checked(11).poll(1));
        assertEquals(2, log.open.size());
    }

    @Test
    void aRarePollCanDeliverMoreThanTheRingHolds()
    {
        final List<Checked> all = sharing(2);
        clock.advance(SharingSubscription.RARE_NS);
        log.append(RING_FULL);
        assertEquals(RING_FULL, all.get(0).poll(MANY));
    }

    @Test
    void ringsGetSmallerAsTheBudgetIsUsedUp()
    {
        final RingBudget budget = new RingBudget(16 << 20);
        final List<CommandRing> rings = Stream.generate(() -> budget.allocate(1)).limit(40).toList();
        assertEquals(RingBudget.MAX_CAPACITY, rings.get(0).capacity());
        assertEquals(RingBudget.MIN_CAPACITY, rings.get(39).capacity());

        rings.forEach(budget::release);
        assertEquals(RingBudget.MAX_CAPACITY, budget.allocate(1).capacity());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void subscriptionsAtAnyPaceMissNothingAndEndUpOnOneSource(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        // Empty commands, and some that are too long for the ring.
        log.lengths = sequence -> sequence % 4001 == 0 ? 40_000 : (int)(sequence * sequence % (1 + (seed - 1) * 97));
        final List<Checked> all = new ArrayList<>();
        for (int step = 0; step < 3000; step++)
        {
            final int choice = random.nextInt(100);
            if (choice < 2 || all.isEmpty())
            {
                all.add(new Checked(Math.max(1, log.end.get() + 20 - random.nextLong(3) * random.nextInt(2000))));
            }
            else if (choice < 3)
            {
                all.remove(random.nextInt(all.size())).subscription.close();
            }
            else if (choice < 20)
            {
                log.append(random.nextInt(random.nextInt(20) == 0 ? 1500 : 20));
            }
            else
            {
                all.get(random.nextInt(1 + random.nextInt(all.size()))).poll(1 << random.nextInt(12));
            }
        }

        all.forEach(Checked::drain);
        for (int round = 0; round < 20; round++)
        {
            clock.advance(TimeUnit.MINUTES.toNanos(10));
            log.append(10);
            all.forEach(Checked::drain);
        }
        assertEquals(1, log.open.size());
    }

    @Test
    void threadsReadIntactCommandsWhileOthersOverwriteTheRing() throws Exception
    {
        final int total = 100_000;
        final List<FutureTask<Void>> readers = Stream.generate(() -> new Checked(1)).limit(4).toList().stream()
            .map(one -> new FutureTask<Void>(() ->
            {
                while (one.expected <= total)
                {
                    one.subscription.poll(64, Duration.ofSeconds(1));
                }
                return null;
            })).toList();
        readers.forEach(reader -> new Thread(reader).start());
        for (int appended = 0; appended < total; appended += 100)
        {
            clock.advance(TimeUnit.MINUTES.toNanos(1));
            log.append(100);
        }

        for (final FutureTask<Void> reader : readers)
        {
            reader.get(60, TimeUnit.SECONDS);
        }
    }

    @RepeatedTest(3)
    void anArrivalWakesEveryThreadThatAwaitsAny() throws Exception
    {
        final List<FutureTask<Void>> readers = sharing(3).stream().map(one -> new FutureTask<Void>(() ->
        {
            while (one.subscription.poll(1) == 0)
            {
                Subscription.awaitAny(List.of(one.subscription), Duration.ofHours(1));
            }
            return null;
        })).toList();
        final List<Thread> threads = readers.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        while (!threads.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING))
        {
            idle.idle();
        }

        clock.advance(SharingSubscription.REGROUP_NS);
        log.append(1);
        for (final FutureTask<Void> reader : readers)
        {
            reader.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void aSourceThatSkipsACommandFailsAllItsReaders()
    {
        final List<Checked> all = sharing(2);
        log.open.get(0).next.incrementAndGet();
        log.append(2);

        all.forEach(each -> assertThrows(InvariantViolation.class, each::drain));
    }

    @Test
    void anUnsharedSourceThatMovesBetweenPollsFailsItsReader()
    {
        final Checked only = new Checked(1);
        log.open.get(0).next.incrementAndGet();
        log.append(2);

        assertThrows(InvariantViolation.class, only::drain);
    }

    private void idle(final Checked polled)
    {
        for (int step = 0; step < 2; step++)
        {
            clock.advance(SharedSource.IDLE_NS);
            assertEquals(0, polled.poll(MANY));
        }
    }

    /** Follows strong references, except through objects of the JDK and through this test. */
    private static void addReachable(final Object object, final Set<Object> found) throws IllegalAccessException
    {
        if (object == null || object instanceof SharedSourcesTest || !found.add(object))
        {
            return;
        }
        for (final Object element : object instanceof Object[] array ? array : new Object[0])
        {
            addReachable(element, found);
        }
        for (Class<?> type = object.getClass(); !type.getModule().isNamed(); type = type.getSuperclass())
        {
            for (final Field field : type.getDeclaredFields())
            {
                field.setAccessible(true);
                addReachable(Modifier.isStatic(field.getModifiers()) ? null : field.get(object), found);
            }
        }
    }

    private static Set<Object> reachableFrom(final Checked one) throws IllegalAccessException
    {
        final Set<Object> found = Collections.newSetFromMap(new IdentityHashMap<>());
        addReachable(one, found);

        return found;
    }

    private static long bytesOf(final Checked one) throws IllegalAccessException
    {
        return reachableFrom(one).stream().mapToLong(each -> each instanceof byte[] bytes ? bytes.length : 0).sum();
    }

    @Test
    void idleSubscriptionsKeepNoBuffersAndContinue() throws IllegalAccessException
    {
        final List<Checked> all = sharing(2);
        log.lengths = sequence -> sequence == 11 ? 1 << 20 : 100;
        log.append(1);
        all.forEach(Checked::drain);
        assertTrue(bytesOf(all.get(0)) > 1 << 20);

        idle(all.get(0));
        assertTrue(bytesOf(all.get(0)) < 1024);
        log.append(10);
        all.forEach(Checked::drain);
        assertEquals(2, log.opened.get());
    }

    @Test
    void anIdleRingKeepsTheCommandsThatAReaderNeeds()
    {
        final List<Checked> all = sharing(2);
        log.append(10);
        all.get(0).drain();

        idle(all.get(0));
        all.get(1).drain();
        assertEquals(2, log.opened.get());
    }

    @Test
    void aSubscriptionJoinsNoRingThatHasClearedItsNextCommand()
    {
        idle(sharing(2).get(0));

        final Checked late = new Checked(1);
        assertEquals(1, late.poll(1));
        late.drain();
    }

    @Test
    void closedSubscriptionsKeepNothingAlive() throws IllegalAccessException
    {
        final List<Checked> all = sharing(2);

        // The second subscription has opened the source.
        all.get(1).subscription.close();
        assertFalse(reachableFrom(all.get(0)).contains(all.get(1)));
        all.get(0).subscription.close();
        assertTrue(bytesOf(all.get(0)) < 1024);
    }

    @Test
    void aFewLongCommandsOverwriteTheRingToo()
    {
        final List<Checked> all = sharing(2);
        log.lengths = sequence -> RingBudget.MIN_CAPACITY / 8;
        log.append(20);

        all.forEach(Checked::drain);
        assertEquals(2, log.open.size());
    }
}
