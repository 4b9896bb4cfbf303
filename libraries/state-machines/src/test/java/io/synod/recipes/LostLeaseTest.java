// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.UnknownOutcomeException;
import io.synod.store.HeldLease;
import io.synod.store.Store;
import io.synod.store.StoreException;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.loseLease;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What becomes of locks and of work when the lease of a program ends. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
@Tag("slow")
class LostLeaseTest
{
    private static final int SECONDS = 20;

    /** Says what it is told, and works until it may go on. */
    private static final class Worker implements WorkListener
    {
        private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        private final Semaphore mayGoOn = new Semaphore(0);

        @Override
        public void onAssigned(final int partition, final HeldLock lock)
        {
            told.add("assigned");
            mayGoOn.acquireUninterruptibly();
        }

        @Override
        public void onRevoked(final int partition)
        {
            told.add("revoked");
        }

        private String next() throws InterruptedException
        {
            return told.poll(SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void aPartitionThatComesBackIsToldWhenItsLossWasTold() throws Exception
    {
        final Worker worker = new Worker();
        try (Store store = Store.on(TestCluster.node()))
        {
            final WorkAllocation mine = WorkAllocation.join(store, "lost", 1, "me", worker);
            assertEquals("assigned", worker.next());
            loseLease(store);
            assertNull(worker.told.poll(1, TimeUnit.SECONDS), "it still works on what it has lost");
            worker.mayGoOn.release(2);
            assertEquals("revoked", worker.next());
            assertEquals("assigned", worker.next());
            mine.close();
            assertEquals("revoked", worker.next());
        }
    }

    @Test
    void aWorkerStaysWhenAnotherOneOfItsNameGoes() throws Exception
    {
        final Worker worker = new Worker();
        worker.mayGoOn.release(2);
        try (Store store = Store.on(TestCluster.node());
            Store other = Store.on(TestCluster.node()))
        {
            final WorkAllocation mine = WorkAllocation.join(store, "same name", 1, "me", worker);
            assertEquals("assigned", worker.next());
            WorkAllocation.join(other, "same name", 1, "me", new Worker()).close();
            assertEquals("revoked", worker.next());
            assertEquals("assigned", worker.next());
            mine.close();
            assertEquals("revoked", worker.next());
        }
    }

    @Test
    void onlyWhoeverTriesHearsThatTheClusterWasAway() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        try (Store store = Store.on(log))
        {
            final Acquirable lock = DistributedLock.of(store, "away");
            log.lose(UnsureLog.Loss.COMMAND, UnsureLog.GRANT);
            assertThrows(UnknownOutcomeException.class, lock::tryAcquire);
            log.lose(UnsureLog.Loss.COMMAND, UnsureLog.GRANT);
            assertTrue(resultOf(lock.acquireAsync()).isHeld());
        }
    }

    @Test
    void whatCannotBeLockedSaysSo() throws Exception
    {
        final Store store = Store.on(TestCluster.node());
        assertThrows(IllegalArgumentException.class, () -> DistributedLock.of(store, "x".repeat(4000)));
        final String tooLong = "x".repeat(Store.MAX_VALUE_LENGTH);
        final Acquirable labelled = new Acquirable(store, KeyPrefixes.of("locks", "label"), "lock", tooLong);
        assertThrows(StoreException.class, labelled::acquire);
        store.close();
        assertThrows(IllegalStateException.class, () -> DistributedLock.of(store, "closed").acquire());
    }

    @Test
    void anInterruptedThreadGivesBackWhatItsStoreHas() throws Exception
    {
        try (Store other = Store.on(TestCluster.node()))
        {
            final Store store = Store.on(TestCluster.node());
            final HeldLease lease = resultOf(store.sharedLease());
            Thread.currentThread().interrupt();
            store.close();
            assertTrue(Thread.interrupted());
            assertFalse(resultOf(other.leaseTable().numbers()).contains(lease.id()));
        }
    }

    @Test
    void aLockIsWaitedForThoughItsLeaseComesTooLate() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        final AtomicLong passedNs = new AtomicLong();
        final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try (Store store = Store.on(log, executor, () -> System.nanoTime() + passedNs.get()))
        {
            store.sharedLeaseTtl(Duration.ofSeconds(20));
            log.holdAnswers(UnsureLog.GRANT);
            final CompletableFuture<HeldLock> lock = DistributedLock.of(store, "late").acquireAsync();
            resultOf(log.heldOne());
            // Longer than anybody may rely on such a lease.
            passedNs.set(TimeUnit.SECONDS.toNanos(15));
            log.release();
            assertTrue(resultOf(lock).isHeld());
        }
        finally
        {
            executor.shutdown();
        }
    }

    @Test
    void aLockIsWaitedForThoughTheLeaseEnds() throws Exception
    {
        try (Store store = Store.on(TestCluster.node());
            Store other = Store.on(TestCluster.node()))
        {
            final HeldLock before = DistributedLock.of(other, "waited for").acquire();
            final CompletableFuture<HeldLock> lock = DistributedLock.of(store, "waited for").acquireAsync();
            awaitKeys(other, "locks/waited for//", 2);
            // The cluster ends it, and the store does not know yet.
            resultOf(other.leaseTable().end(resultOf(store.sharedLease()).id()));
            awaitKeys(other, "locks/waited for//", 1);
            before.close();
            assertTrue(resultOf(lock).isHeld());
        }
    }
}
