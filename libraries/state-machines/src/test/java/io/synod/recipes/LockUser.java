// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.Consistency;
import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;
import io.synod.store.Op;
import io.synod.store.Store;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Takes a lock some times, and works for a while with it: never do two of them have it at the same moment. */
public final class LockUser implements Program
{
    private static final int TURNS = 5;
    private static final int MAX_STEPS = 20;
    /** Longer than a lease lives without a renewal. */
    private static final int LONG_STEPS = 90;
    private static final int FADES_EACH = 4;
    private static final int LOST_EACH = 50;
    private static final int STEP_MS = 50;
    /** Far more than a cluster of a run makes; one that was restored begins at least so much higher. */
    private static final long MAX_CHANGES = 100_000;

    /** All that had the lock in a run, in their order. */
    private static final class Holders
    {
        private record Holder(ProgramHost host, HeldLock lock, int phase, int restores)
        {
            /** What a dead process believes does not matter. */
            private boolean isSure()
            {
                return host.isAlive() && lock.isHeld();
            }

            /** Whether it got the lock when the backup was taken that the cluster was restored from, or later. */
            private boolean isLost()
            {
                final int backedUp = 2 * restores + 1;
                return phase >= backedUp && host.restorePhase() > backedUp;
            }
        }

        private final List<Holder> holders = new ArrayList<>();
        /** Of each cluster: one that was restored begins far above the one before. */
        private final Map<Integer, Long> greatestTokens = new HashMap<>();

        private void add(final ProgramHost host, final HeldLock lock, final int phase, final int restores)
        {
            final long greatest = greatestTokens.getOrDefault(restores, 0L);
            assertTrue(lock.fencingToken() > greatest, "tokens grow");
            greatestTokens.put(restores, lock.fencingToken());
            holders.add(new Holder(host, lock, phase, restores));
            check();
        }

        /** At most one of them believes to have the lock. */
        private void check()
        {
            holders.removeIf(holder -> !holder.host.isAlive());
            final List<Integer> sure =
                holders.stream().filter(holder -> holder.isSure() && !holder.isLost())
                    .map(holder -> holder.host.number()).toList();
            assertTrue(sure.size() <= 1, () -> "programs that have the lock: " + sure);
        }
    }

    private ProgramHost host;
    private Holders holders;
    private FadingLog log;
    private Store store;
    private Acquirable lock;

    @Override
    public CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        holders = host.shared(Holders.class, Holders::new);
        log = new FadingLog(host, LOST_EACH);
        store = Store.on(log, host.executor(), host.clock()).sharedLeaseTtl(Duration.ofSeconds(2));
        lock = DistributedLock.of(store, "one");
        return work(TURNS).whenComplete((nothing, thrown) -> store.close());
    }

    private CompletableFuture<Void> work(final int turns)
    {
        if (turns == 0)
        {
            return CompletableFuture.completedFuture(null);
        }
        return lock.acquireAsync().thenCompose(held ->
        {
            host.tell("has the lock, token " + held.fencingToken());
            assertTrue(held.isHeld(), "whoever gets the lock has it");
            return tell(held, host.restorePhase()).thenCompose(nothing -> use(stepsOfTurn()))
                .thenCompose(nothing -> held.release()).thenCompose(nothing -> work(turns - 1));
        }).exceptionallyCompose(thrown ->
        {
            final Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            if (cause instanceof AssertionError)
            {
                return CompletableFuture.failedFuture(cause);
            }
            host.tell("lost its place: " + thrown);
            return later(100).thenCompose(nothing -> work(turns));
        });
    }

    /** Tells the others of the lock, and how often the cluster had been restored when it gave it out. */
    private CompletableFuture<Void> tell(final HeldLock held, final int phase)
    {
        final int restores = host.restorePhase() / 2;
        if (restores == 0)
        {
            holders.add(host, held, phase, 0);
            return CompletableFuture.completedFuture(null);
        }
        return store.read(Op.get("one"), Consistency.LINEARIZABLE).thenCompose(now ->
        {
            if (restores != host.restorePhase() / 2)
            {
                return tell(held, phase);
            }
            final boolean isOfBefore = now.revision() - held.fencingToken() > MAX_CHANGES;
            holders.add(host, held, phase, isOfBefore ? restores - 1 : restores);
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Now and then the links fail while it has the lock, and it goes on as long as it believes to have it. */
    private int stepsOfTurn()
    {
        if (host.random().nextInt(FADES_EACH) > 0)
        {
            return host.random().nextInt(MAX_STEPS);
        }
        log.fade();
        return LONG_STEPS;
    }

    /** Works in small steps, and looks after each whether anybody else has the lock too. */
    private CompletableFuture<Void> use(final int steps)
    {
        holders.check();
        return steps == 0 ? CompletableFuture.completedFuture(null) :
            later(STEP_MS).thenCompose(nothing -> use(steps - 1));
    }

    private CompletableFuture<Void> later(final long delayMs)
    {
        final CompletableFuture<Void> future = new CompletableFuture<>();
        final Future<?> unused =
            host.executor().schedule(() -> future.complete(null), delayMs, TimeUnit.MILLISECONDS);
        return future;
    }
}
