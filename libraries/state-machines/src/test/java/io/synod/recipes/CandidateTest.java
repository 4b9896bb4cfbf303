// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.store.Store;
import io.synod.testkit.LongForm;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Candidates that are closed at any moment. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
@Tag("long-rest")
class CandidateTest
{
    private static final int ROUNDS = LongForm.count(30, 2_000);
    /** Less than a lease lives if nobody ends it. */
    private static final long SOON_S = 8;

    /** What the listener of a candidate hears; it takes its time. */
    private static final class Listener implements ElectionListener
    {
        private final Store store;
        private final AtomicInteger elected = new AtomicInteger();
        private final AtomicInteger lost = new AtomicInteger();
        private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

        private Listener(final Store store)
        {
            this.store = store;
        }

        @Override
        public void onElected(final HeldLock leadership)
        {
            elected.incrementAndGet();
            told.add("elected");
            store.get("what a leader reads first").join();
        }

        @Override
        public void onLost()
        {
            lost.incrementAndGet();
            told.add("lost");
        }
    }

    /** Lets some time pass: that of a few queries to the cluster, or none. */
    private static void askSomething(final Store store, final Random random) throws Exception
    {
        for (int left = random.nextInt(4); left > 0; left--)
        {
            resultOf(store.get("anything"));
        }
    }

    @Test
    void othersLeadWhenTheListenerKnowsThatThisOneDoesNot() throws Exception
    {
        final AtomicReference<Thread> worker = new AtomicReference<>();
        final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(task ->
        {
            worker.set(new Thread(task));
            return worker.get();
        });
        final CompletableFuture<String> told = new CompletableFuture<>();
        try (Store store = Store.on(TestCluster.node(), executor, System::nanoTime);
            Store other = Store.on(TestCluster.node()))
        {
            final Acquirable line = new Acquirable(other, KeyPrefixes.of("elections", "left"), "leader", "x");
            final HeldLock before = line.acquire();
            final CompletableFuture<HeldLock> next = new CompletableFuture<>();
            final Candidate candidate = LeaderElection.of(store, "left").run("me", new ElectionListener()
            {
                @Override
                public void onElected(final HeldLock leadership)
                {
                    // Nothing to do.
                }

                @Override
                public void onLost()
                {
                    told.complete(isDoneSoon(next) ? "after others" : "before others");
                }
            });
            awaitKeys(other, "elections/left//", 2);
            Outcomes.then(line.acquireAsync(), (held, thrown) -> next.complete(held));
            awaitKeys(other, "elections/left//", 3);
            final CompletableFuture<Void> left;
            synchronized (candidate)
            {
                // It is elected, and is just about to tell its listener.
                before.close();
                awaitBlocked(worker.get(), candidate);
                left = candidate.leave();
            }
            assertEquals("before others", resultOf(told));
            resultOf(left);
            resultOf(next).close();
        }
        finally
        {
            executor.shutdown();
        }
    }

    private static boolean isDoneSoon(final CompletableFuture<?> future)
    {
        try
        {
            future.get(100, TimeUnit.MILLISECONDS);
            return true;
        }
        catch (final InterruptedException | ExecutionException | TimeoutException ex)
        {
            return false;
        }
    }

    /** Waits until a thread waits for the monitor of an object. */
    private static void awaitBlocked(final Thread thread, final Object monitor)
    {
        final long startNs = System.nanoTime();
        LockInfo awaited = null;
        while (awaited == null || awaited.getIdentityHashCode() != System.identityHashCode(monitor))
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SOON_S), "nobody was elected");
            awaited = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId()).getLockInfo();
        }
    }

    @Test
    void aLeaseThatComesWhenItsStoreIsClosedEndsAtOnce() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try (Store other = Store.on(TestCluster.node()))
        {
            final Set<Long> before = new HashSet<>(resultOf(other.leaseTable().numbers()));
            final Store store = Store.on(log, executor, System::nanoTime);
            log.holdAnswers(UnsureLog.GRANT);
            final CompletableFuture<HeldLock> lock = DistributedLock.of(store, "too late").acquireAsync();
            resultOf(log.heldOne());
            store.close();
            log.release();
            assertThrows(ExecutionException.class, () -> resultOf(lock));
            final long startNs = System.nanoTime();
            while (!before.containsAll(resultOf(other.leaseTable().numbers())))
            {
                assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SOON_S), "the lease goes on");
            }
        }
        finally
        {
            executor.shutdown();
        }
    }

    @Test
    void aCandidateAndItsStoreMayCloseAtTheSameTime() throws Exception
    {
        final Random random = new Random(2);
        for (int i = 0; i < ROUNDS; i++)
        {
            final Store store = Store.on(TestCluster.node());
            final Listener listener = new Listener(store);
            final Candidate candidate = LeaderElection.of(store, "closed with its store").run("me", listener);
            if (i % 2 == 0)
            {
                // Whoever comes next leads soon: the one before has left nothing that others wait for.
                assertEquals("elected", listener.told.poll(SOON_S, TimeUnit.SECONDS), "in round " + i);
            }
            else
            {
                askSomething(store, random);
            }
            final CompletableFuture<Void> closed = CompletableFuture.runAsync(store::close);
            candidate.close();
            resultOf(closed);
            if (i % 2 == 0)
            {
                assertEquals("lost", listener.told.poll(SOON_S, TimeUnit.SECONDS), "in round " + i);
            }
            assertTrue(listener.elected.get() <= 1);
        }
    }
}
