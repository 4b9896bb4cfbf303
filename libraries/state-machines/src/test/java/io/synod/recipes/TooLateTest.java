// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import org.agrona.concurrent.BusySpinIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.OrderedLog;
import io.synod.UnknownOutcomeException;
import io.synod.store.HeldLease;
import io.synod.store.KeyValue;
import io.synod.store.Store;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.bytes;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What comes when nobody waits for it any more is given back. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
@Tag("slow")
class TooLateTest
{
    private static final int ROUNDS = 25;
    private static final int STACK = 800;

    private UnsureLog log;
    private Store store;
    private Store other;

    @BeforeEach
    void start() throws Exception
    {
        log = new UnsureLog(TestCluster.node());
        store = Store.on(log);
        other = Store.on(TestCluster.node());
        assertTrue(resultOf(store.sharedLease()).isHeld());
    }

    @AfterEach
    void stop()
    {
        store.close();
        other.close();
    }

    /**
     * Interrupts a thread just as it is about to get what it waits for, and checks what is left. {@code wait} returns
     * what is to be closed if it comes anyway.
     */
    private void interrupt(final Callable<AutoCloseable> wait, final String keys, final int left) throws Exception
    {
        double betweenNs = 100_000;
        for (int i = 0; i < ROUNDS; i++)
        {
            log.holdAnswers(UnsureLog.TXN);
            final AtomicBoolean isInTime = new AtomicBoolean();
            final Thread waiter = new Thread(() -> isInTime.set(waitAndClose(wait)));
            waiter.start();
            resultOf(log.heldOne());
            resultOf(other.get("anything"));
            final long sinceNs = System.nanoTime();
            waiter.interrupt();
            while (System.nanoTime() - sinceNs < betweenNs)
            {
                BusySpinIdleStrategy.INSTANCE.idle();
            }
            log.release();
            waiter.join();
            awaitKeys(other, keys, left);
            // So it comes nearer to the moment at which the thread makes its exception.
            betweenNs *= isInTime.get() ? 1.3 : 0.8;
        }
    }

    private static boolean waitAndClose(final Callable<AutoCloseable> wait)
    {
        try (AutoCloseable got = callInDeepStack(wait, STACK))
        {
            // Closing may wait, and must not be interrupted.
            return Thread.interrupted() && got != null;
        }
        catch (final InterruptedException ex)
        {
            return false;
        }
        catch (final Exception ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** It takes a while to make an exception there. */
    private static AutoCloseable callInDeepStack(final Callable<AutoCloseable> task, final int depth) throws Exception
    {
        return depth == 0 ? task.call() : callInDeepStack(task, depth - 1);
    }

    @Test
    void anInterruptedThreadHasNoLock() throws Exception
    {
        final Acquirable lock = DistributedLock.of(store, "interrupted");
        interrupt(lock::acquire, "locks/interrupted//", 0);
        interrupt(() -> lock.tryAcquire().orElse(null), "locks/interrupted//", 0);
        interrupt(() -> lock.tryAcquire(Duration.ofMinutes(1)).orElseThrow(), "locks/interrupted//", 0);
    }

    @Test
    void anInterruptedThreadHasNoName() throws Exception
    {
        final UniqueNames names = UniqueNames.of(store, "interrupted");
        interrupt(() -> names.hold("anna", "me").orElse(null), "names/interrupted//", 0);
        final ServiceRegistry services = ServiceRegistry.of(store, "interrupted");
        interrupt(() -> services.register("here"), "services/interrupted//", 0);
    }

    @Test
    void anInterruptedThreadTakesNothingFromAQueue() throws Exception
    {
        final DistributedQueue queue = DistributedQueue.of(store, "interrupted");
        final Duration timeout = Duration.ofMinutes(1);
        queue.put(bytes("a"));
        interrupt(queue::claim, "queues/interrupted//", 1);
        interrupt(() -> queue.claim(timeout).orElseThrow(), "queues/interrupted//", 1);
        interrupt(() -> putBack(queue, queue.take().value()), "queues/interrupted//", 1);
        interrupt(() -> putBack(queue, queue.take(timeout).orElseThrow().value()), "queues/interrupted//", 1);
    }

    private static AutoCloseable putBack(final DistributedQueue queue, final byte[] element)
    {
        return () -> queue.put(element);
    }

    /** Lets the future end as {@link CompletableFuture#orTimeout} does, before the answer comes. */
    private void timeOut(final CompletableFuture<?> wanted, final String keys, final int left) throws Exception
    {
        resultOf(log.heldOne());
        wanted.completeExceptionally(new TimeoutException("the test does not wait"));
        log.release();
        // Whoever comes next sees what the answer has brought.
        resultOf(store.put("next", bytes("")));
        awaitKeys(other, keys, left);
    }

    @Test
    void whatComesAfterItsTimeIsGivenBack() throws Exception
    {
        DistributedQueue.of(store, "late").put(bytes("a"));
        log.holdAnswers(UnsureLog.TXN);
        timeOut(DistributedLock.of(store, "late").acquireAsync(), "locks/late//", 0);
        log.holdAnswers(UnsureLog.TXN);
        timeOut(UniqueNames.of(store, "late").holdAsync("anna", "me"), "names/late//", 0);
        log.holdAnswers(UnsureLog.TXN);
        timeOut(ServiceRegistry.of(store, "late").registerAsync("here"), "services/late//", 0);
        log.holdAnswers(UnsureLog.TXN);
        timeOut(DistributedBarrier.of(store, "late", 2).awaitAsync(), "barriers/late//", 0);
        log.holdAnswers(UnsureLog.TXN);
        timeOut(DistributedQueue.of(store, "late").claimAsync(), "queues/late//", 1);
        log.holdAnswers(UnsureLog.TXN);
        timeOut(DistributedQueue.of(store, "late").takeAsync(), "queues/late//", 1);
    }

    /**
     * Until the thread that has delivered the shared lease returns, it sends the requests of later callers. Each of
     * them gets a new future meanwhile.
     */
    @SuppressWarnings("ReferenceEquality")
    private void awaitEndOfDelivery() throws Exception
    {
        CompletableFuture<HeldLease> last;
        do
        {
            last = store.sharedLease();
            resultOf(last);
        }
        while (store.sharedLease() != last);
    }

    @Test
    void aThreadMayBeInterruptedWhileItSends() throws Exception
    {
        awaitEndOfDelivery();
        log.interrupt();
        assertThrows(InterruptedException.class, DistributedLock.of(store, "sent")::acquire);
        assertFalse(Thread.interrupted());
        final DistributedQueue queue = DistributedQueue.of(store, "sent");
        queue.put(bytes("a"));
        log.holdAnswers(UnsureLog.TXN);
        final CompletableFuture<KeyValue> taken = queue.takeAsync();
        resultOf(log.heldOne());
        awaitKeys(other, "queues/sent//", 0);
        taken.cancel(false);
        log.interrupt();
        log.release();
        // It may have been this thread that has put the element back.
        Thread.interrupted();
        assertEquals("a", DistributedQueue.of(other, "sent").take(Duration.ofSeconds(20)).orElseThrow().text());
    }

    @Test
    void nobodyWaitsForEverWhoHasSaidHowLong() throws Exception
    {
        final Duration soon = Duration.ofMillis(1);
        final OrderedLog silent = (OrderedLog)Proxy.newProxyInstance(OrderedLog.class.getClassLoader(),
            new Class<?>[]{OrderedLog.class}, (proxy, method, args) -> new CompletableFuture<>());
        try (Store cutOff = Store.on(silent); LiveConfig config = LiveConfig.of(cutOff, "silent"))
        {
            assertTrue(DistributedLock.of(cutOff, "silent").tryAcquire(soon).isEmpty());
            assertTrue(DistributedBarrier.of(cutOff, "silent", 1).await(soon).isEmpty());
            assertTrue(DistributedQueue.of(cutOff, "silent").claim(soon).isEmpty());
            assertThrows(UnknownOutcomeException.class, () -> DistributedQueue.of(cutOff, "silent").take(soon));
            assertFalse(config.awaitConnected(soon));
        }
    }

    @Test
    void whoeverTriesHearsThatNobodyAnswers() throws Exception
    {
        final UnsureLog silent = new UnsureLog(TestCluster.node());
        try (Store cutOff = Store.on(silent).sharedLeaseTtl(Duration.ofMinutes(1)))
        {
            silent.holdAnswers(UnsureLog.GRANT);
            assertThrows(UnknownOutcomeException.class, DistributedLock.of(cutOff, "silent")::tryAcquire);
            silent.release();
            assertTrue(resultOf(cutOff.sharedLease()).isHeld());
            awaitKeys(other, "locks/silent//", 0);
        }
    }

    @Test
    void aLeaseThatNobodyWaitsForEnds() throws Exception
    {
        final Set<Long> before = new HashSet<>(resultOf(other.leaseTable().numbers()));
        log.holdAnswers(UnsureLog.GRANT);
        final CompletableFuture<HeldLease> lease = store.newLease(Duration.ofHours(1));
        resultOf(log.heldOne());
        lease.cancel(false);
        log.release();
        final long sinceNs = System.nanoTime();
        while (!before.containsAll(resultOf(other.leaseTable().numbers())))
        {
            assertTrue(System.nanoTime() - sinceNs < TimeUnit.SECONDS.toNanos(20), "the lease goes on");
        }
    }
}
