// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.Durability;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Locks and elections of several programs, each with a store of its own. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LocksTest
{
    private static final long SECONDS = 30;

    @TempDir
    private static Path directory;
    private static SynodNode node;

    @BeforeAll
    static void start() throws Exception
    {
        // Without fsync, because tryAcquire() allows only a few seconds for all its commands.
        final NodeSetup config = SynodNode.builder(0, FreePorts.members(1), directory.resolve("member"))
            .durability(Durability.WRITTEN).setup();
        node = SynodNode.builder(config).stateMachine(new StoreMachine()).start();
    }

    @AfterAll
    static void stop()
    {
        node.close();
    }

    private static <T> T of(final CompletableFuture<T> future) throws Exception
    {
        return future.get(SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void onlyOneHasALockAndTokensGrow() throws Exception
    {
        final AtomicInteger inside = new AtomicInteger();
        final AtomicLong lastToken = new AtomicLong();
        final List<CompletableFuture<Void>> workers = new ArrayList<>();
        for (int i = 0; i < 6; i++)
        {
            workers.add(CompletableFuture.runAsync(() ->
            {
                try (Store store = Store.on(node))
                {
                    final Acquirable lock = DistributedLock.of(store, "one");
                    for (int turn = 0; turn < 20; turn++)
                    {
                        try (HeldLock held = lock.acquire())
                        {
                            assertEquals(1, inside.incrementAndGet());
                            assertTrue(held.isHeld());
                            assertTrue(held.fencingToken() > lastToken.getAndSet(held.fencingToken()));
                            inside.decrementAndGet();
                        }
                    }
                }
                catch (final InterruptedException ex)
                {
                    throw new AssertionError(ex);
                }
            }, task -> new Thread(task).start()));
        }
        for (final CompletableFuture<Void> worker : workers)
        {
            of(worker);
        }
    }

    /** Also while the store has no lease yet, which all of them wait for. */
    @Test
    void whoeverAsksFirstGetsItFirst() throws Exception
    {
        try (Store store = Store.on(node))
        {
            final Acquirable lock = DistributedLock.of(store, "order");
            final List<CompletableFuture<HeldLock>> asked = new ArrayList<>();
            for (int i = 0; i < 10; i++)
            {
                asked.add(lock.acquireAsync());
            }
            for (final CompletableFuture<HeldLock> next : asked)
            {
                of(next).close();
            }
        }
    }

    @Test
    void whoeverGivesUpLeavesTheLine() throws Exception
    {
        try (Store store = Store.on(node); Store other = Store.on(node))
        {
            final Acquirable lock = DistributedLock.of(store, "line");
            final Acquirable same = DistributedLock.of(other, "line");
            try (HeldLock held = lock.acquire())
            {
                assertTrue(same.tryAcquire().isEmpty());
                assertTrue(same.tryAcquire(Duration.ofMillis(100)).isEmpty());
                assertTrue(held.isHeld());
            }
            final Optional<HeldLock> free = same.tryAcquire();
            assertTrue(free.isPresent());
            free.get().close();
            assertFalse(free.get().isHeld());
        }
    }

    @Test
    void whoeverHasAllTheTimeOfTheWorldGetsTheLockToo() throws Exception
    {
        try (Store store = Store.on(node))
        {
            final Acquirable lock = DistributedLock.of(store, "for ever");
            lock.tryAcquire(ChronoUnit.FOREVER.getDuration()).orElseThrow().close();
            assertThrows(NullPointerException.class, () -> lock.tryAcquire(null));
            assertTrue(lock.tryAcquire().isPresent());
        }
    }

    @Test
    void aStoreThatClosesLosesItsLocksBeforeOthersHaveThem() throws Exception
    {
        final Store store = Store.on(node);
        try (Store other = Store.on(node))
        {
            final HeldLock held = DistributedLock.of(store, "lost").acquire();
            final CompletableFuture<Boolean> wasHeld = DistributedLock.of(other, "lost").acquireAsync()
                .thenApply(next -> held.isHeld());
            store.close();
            assertFalse(of(wasHeld));
            of(held.lost());
        }
    }

    @Test
    void readersShareAndWritersDoNot() throws Exception
    {
        try (Store store = Store.on(node))
        {
            final DistributedReadWriteLock lock = DistributedReadWriteLock.of(store, "rw");
            final HeldLock reader = lock.readLock().acquire();
            final HeldLock second = lock.readLock().acquire();
            final CompletableFuture<HeldLock> writer = lock.writeLock().acquireAsync();
            assertTrue(lock.writeLock().tryAcquire(Duration.ofMillis(50)).isEmpty());
            final CompletableFuture<HeldLock> late = lock.readLock().acquireAsync();
            reader.close();
            assertFalse(writer.isDone());
            second.close();
            final HeldLock written = of(writer);
            assertFalse(late.isDone(), "a reader behind a writer waits");
            written.close();
            of(late).close();
        }
    }

    @Test
    void aSemaphoreHasItsNumberOfPermits() throws Exception
    {
        try (Store store = Store.on(node))
        {
            final Acquirable semaphore = DistributedSemaphore.of(store, "two", 2);
            final HeldLock first = semaphore.acquire();
            final HeldLock second = semaphore.acquire();
            assertTrue(semaphore.tryAcquire().isEmpty());
            first.close();
            semaphore.acquire().close();
            second.close();
        }
    }

    @Test
    void anotherOneLeadsWhenTheLeaderGoes() throws Exception
    {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (Store store = Store.on(node))
        {
            final LeaderElection election = LeaderElection.of(store, "e");
            assertTrue(of(election.leader()).isEmpty());
            final Candidate first = election.run("first one", listener("first", told));
            assertEquals("first leads", told.poll(SECONDS, TimeUnit.SECONDS));
            final Candidate second = election.run("second", listener("second", told));
            assertEquals("first one", of(election.leader()).orElseThrow());
            first.close();
            final List<String> both = new ArrayList<>();
            both.add(told.poll(SECONDS, TimeUnit.SECONDS));
            both.add(told.poll(SECONDS, TimeUnit.SECONDS));
            both.sort(null);
            assertEquals(List.of("first has lost", "second leads"), both);
            assertEquals("second", of(election.leader()).orElseThrow());
            second.close();
        }
    }

    private static ElectionListener listener(final String name, final BlockingQueue<String> told)
    {
        return new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                told.add(name + " leads");
            }

            @Override
            public void onLost()
            {
                told.add(name + " has lost");
            }
        };
    }

    @Test
    void aJobRunsAtOnePlaceUntilThatCloses() throws Exception
    {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        try (Store store = Store.on(node))
        {
            final SingletonJob.Job job = leadership ->
            {
                told.add("begins");
                try
                {
                    new CompletableFuture<Void>().get();
                }
                catch (final InterruptedException ex)
                {
                    told.add(leadership.isHeld() ? "ended too early" : "ends");
                }
            };
            final SingletonJob first = SingletonJob.start(store, "job", job);
            assertEquals("begins", told.poll(SECONDS, TimeUnit.SECONDS));
            final SingletonJob second = SingletonJob.start(store, "job", job);
            assertTrue(told.isEmpty());
            first.close();
            final List<String> both = new ArrayList<>();
            both.add(told.poll(SECONDS, TimeUnit.SECONDS));
            both.add(told.poll(SECONDS, TimeUnit.SECONDS));
            both.sort(null);
            assertEquals(List.of("begins", "ends"), both);
            second.close();
        }
    }

    @Test
    void aResourceRefusesWhoeverHasLostTheLock()
    {
        final FencedResource resource = new FencedResource(5);
        assertEquals("written", resource.use(7, () -> "written"));
        assertEquals("written", resource.use(7, () -> "written"));
        assertThrows(StaleTokenException.class, () -> resource.use(6, () -> "must not be written"));
        final List<String> done = new ArrayList<>();
        resource.run(7, () -> done.add("deleted"));
        assertThrows(StaleTokenException.class, () -> resource.run(6, done::clear));
        assertEquals(List.of("deleted"), done);
        assertEquals(7, resource.greatest());
    }
}
