// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.recipes.UnsureLog.Loss;
import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A release that fails half-way blocks nobody for longer than the lease. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
class ReleaseTest
{
    private static final Duration LEASE = Duration.ofSeconds(2);
    /** Leases end at a step of their clock, and the next one has to hear of it. */
    private static final Duration MAX_LATE = Duration.ofMillis(500);

    @Test
    void aReleaseIsTriedAgainUntilItIsDone() throws Exception
    {
        final UnsureLog log = new UnsureLog(TestCluster.node());
        try (Store store = Store.on(log); Store other = Store.on(TestCluster.node()))
        {
            for (final Loss loss : Loss.values())
            {
                final HeldLock held = DistributedLock.of(store, "half-way").acquire();
                final CompletableFuture<HeldLock> next = DistributedLock.of(other, "half-way").acquireAsync();
                awaitKeys(store, "locks/half-way//", 2);
                log.lose(loss);
                held.close();
                assertFalse(held.isHeld());
                resultOf(next).close();
                assertTrue(resultOf(store.sharedLease()).isHeld(), "it was the release that has let others in");
            }
        }
    }

    /** What two programs know of each other. */
    private static final class Both
    {
        private HeldLock first;
    }

    /** The first one has the lock, is cut off, and releases it. The other one waits for it meanwhile. */
    private static final class User implements Program
    {
        private ProgramHost host;
        private Both both;
        private Acquirable lock;

        @Override
        public CompletableFuture<?> start(final ProgramHost newHost)
        {
            host = newHost;
            both = host.shared(Both.class, Both::new);
            final FadingLog log = new FadingLog(host, 0);
            final Store store = Store.on(log, host.executor(), host.clock()).sharedLeaseTtl(LEASE);
            lock = DistributedLock.of(store, "cut off");
            return host.number() == 1 ? lock.acquireAsync().thenCompose(held ->
            {
                log.cut();
                both.first = held;
                return held.release();
            }) : waitForIt(store);
        }

        private CompletableFuture<?> waitForIt(final Store store)
        {
            if (both.first == null)
            {
                return Outcomes.pause(store, 1).thenCompose(nothing -> waitForIt(store));
            }
            final long sinceNs = host.clock().nanoTime();
            return lock.acquireAsync().thenCompose(held ->
            {
                final Duration waited = Duration.ofNanos(host.clock().nanoTime() - sinceNs);
                assertFalse(both.first.isHeld());
                assertTrue(both.first.release().isDone(), "the first one knows that it has nothing to release");
                assertTrue(waited.compareTo(LEASE.plus(MAX_LATE)) < 0, () -> "waited for " + waited);
                return held.release();
            });
        }
    }

    @Test
    void whoeverIsCutOffBeforeItsReleaseBlocksOthersNoLongerThanItsLease()
    {
        Simulation.of(StoreMachine::new).programs(2, User::new).withoutFaults().run(Seeds.first(10));
    }
}
