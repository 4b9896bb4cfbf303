// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.OrderedLog;
import io.synod.node.AtExit;
import io.synod.store.Store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The examples of the page about locks, elections and shared work, as they stand there: {@link RecipesPageTest}. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
class LockExamplesTest
{
    private static final int SECONDS = 30;

    private static Store store;

    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final CountDownLatch stop = new CountDownLatch(1);

    @BeforeAll
    static void start()
    {
        store = Store.on(TestCluster.node());
    }

    @AfterAll
    static void stop()
    {
        store.close();
    }

    private static void await(final BooleanSupplier condition)
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SECONDS), "in time");
            idle.idle();
        }
    }

    private String write(final String text)
    {
        told.add(text);
        return text;
    }

    @Test
    void lock() throws Exception
    {
        final FencedResource storage = new FencedResource(0);
        // begin lock
        try (HeldLock lock = DistributedLock.of(store, "jobs/nightly").acquire())
        {
            storage.use(lock.fencingToken(), () -> write("report"));
        }
        // end lock
        assertEquals("report", told.poll(SECONDS, TimeUnit.SECONDS));
    }

    @Test
    void lockWithEtcd() throws Exception
    {
        // begin etcd
        try (HeldLock lock = EtcdLock.of(store, "nightly").acquire())
        {
            write("report with token " + lock.fencingToken());
        }
        // end etcd
        assertTrue(told.poll(SECONDS, TimeUnit.SECONDS).startsWith("report with token"));
    }

    @Test
    void election() throws Exception
    {
        // begin election
        final Candidate me = LeaderElection.of(store, "scheduler").run("host-7", new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                write("leads with token " + leadership.fencingToken());
            }

            @Override
            public void onLost()
            {
                write("leads no longer");
            }
        });
        // end election
        assertTrue(told.poll(SECONDS, TimeUnit.SECONDS).startsWith("leads with token"));
        me.close();
        assertEquals("leads no longer", told.poll(SECONDS, TimeUnit.SECONDS));
    }

    @Test
    void job() throws Exception
    {
        // begin job
        final SingletonJob cleaner = SingletonJob.start(store, "cleaner", "host-7", leadership ->
        {
            while (leadership.isHeld() && !stop.await(1, TimeUnit.SECONDS))
            {
                write("clean");
            }
        });
        // end job
        assertEquals("clean", told.poll(SECONDS, TimeUnit.SECONDS));
        // begin runner
        final Optional<String> runner = SingletonJob.runner(store, "cleaner").get();
        // end runner
        assertEquals(Optional.of("host-7"), runner);
        final OrderedLog log = TestCluster.node();
        // begin exit
        final AtExit atExit = AtExit.close(cleaner, store, log);            // in this order
        // end exit
        atExit.cancel();
        stop.countDown();
        cleaner.close();
    }

    /** Says which partitions a worker has. */
    private static final class Shares implements WorkListener
    {
        private final Set<Integer> partitions = new ConcurrentSkipListSet<>();

        @Override
        public void onAssigned(final int partition, final HeldLock lock)
        {
            partitions.add(partition);
        }

        @Override
        public void onRevoked(final int partition)
        {
            partitions.remove(partition);
        }
    }

    @Test
    void work() throws Exception
    {
        final Shares shares = new Shares();
        // begin work
        final WorkAllocation mine = WorkAllocation.join(store, "orders", 16, "host-7", shares);
        // end work
        await(() -> shares.partitions.size() == 16);
        final Shares others = new Shares();
        try (Store otherStore = Store.on(TestCluster.node()))
        {
            final WorkAllocation theirs = WorkAllocation.join(otherStore, "orders", 16, "host-8", others);
            await(() -> shares.partitions.size() == 8 && others.partitions.size() == 8);
            final Set<Integer> all = new TreeSet<>(shares.partitions);
            all.addAll(others.partitions);
            assertEquals(16, all.size());
            mine.close();
            await(() -> others.partitions.size() == 16 && shares.partitions.isEmpty());
            theirs.close();
        }
    }

    @Test
    void allWorkersHaveTheirShareAndFewPartitionsMove()
    {
        final List<String> before = WorkAllocation.ownersOf(100, List.of("a", "b", "c"));
        final List<String> after = WorkAllocation.ownersOf(100, List.of("a", "b", "c", "d"));
        for (final String worker : List.of("a", "b", "c", "d"))
        {
            assertEquals(25, after.stream().filter(worker::equals).count());
        }
        final long moved = IntStream.range(0, 100).filter(i -> !before.get(i).equals(after.get(i))).count();
        assertTrue(moved < 50, () -> moved + " of 100 partitions have moved");
    }
}
