// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two programs that both believe to hold a lock at the same moment are found. */
@Tag("long-simulator")
class LockTest
{
    private static final int SEEDS = LongForm.count(12, 5000);
    private static final long LENT_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int TURNS = 5;

    /** Takes the lock, works for a while, and gives it back: some times. */
    private static class User implements Program
    {
        ProgramHost host;
        long heldUntilNs;
        private long name;
        private int turns;
        private List<User> all;

        @Override
        @SuppressWarnings("unchecked")
        public CompletableFuture<?> start(final ProgramHost newHost)
        {
            host = newHost;
            name = host.random().nextLong() | 1;
            all = host.shared(List.class, ArrayList::new);
            all.add(this);
            return take();
        }

        private CompletableFuture<Void> take()
        {
            final long nowNs = host.clock().nanoTime();
            return host.log().submit(Lock.lend(name, LENT_NS))
                .handle((answer, unknown) -> unknown == null && Lock.ownerIn(answer) == name)
                .thenCompose(isMine -> isMine ? work(nowNs) : later(this::take));
        }

        private CompletableFuture<Void> work(final long sinceNs)
        {
            heldUntilNs = sinceNs + LENT_NS;
            check();
            return later(() ->
            {
                check();
                heldUntilNs = 0;
                return host.log().submit(Lock.lend(name, 0)).handle((answer, unknown) -> ++turns == TURNS)
                    .thenCompose(isEnough -> isEnough ? CompletableFuture.completedFuture(null) : take());
            });
        }

        private void check()
        {
            assertTrue(!isHolder() || all.stream().filter(user -> user.host.isAlive() && user.isHolder()).count() == 1,
                "two hold the lock");
        }

        private CompletableFuture<Void> later(final Supplier<CompletableFuture<Void>> next)
        {
            final CompletableFuture<Void> end = new CompletableFuture<>();
            final Future<?> unused =
                host.executor().schedule(() -> end.complete(null), host.random().nextInt(200), TimeUnit.MILLISECONDS);
            return end.thenCompose(done -> next.get());
        }

        /** An eighth is left for clocks that differ. */
        boolean isHolder()
        {
            return host.clock().nanoTime() < heldUntilNs - LENT_NS / 8;
        }
    }

    /** Does not look at the clock. */
    private static final class Careless extends User
    {
        @Override
        boolean isHolder()
        {
            return heldUntilNs != 0;
        }
    }

    @Test
    void whoeverLooksAtTheClockHoldsTheLockAlone()
    {
        Simulation.of(Lock::new).programs(3, User::new).steadyClocks().run(TestSeeds.first(SEEDS));
    }

    @Test
    void whoeverDoesNotIsFound()
    {
        final Simulation<Lock> simulation = Simulation.of(Lock::new).programs(3, Careless::new).steadyClocks();
        // Two can also meet because the answer to one of them is late: then no fault is named.
        String found = "";
        for (int seed = 1; seed <= 50 && !found.contains("a client pauses for"); seed++)
        {
            final Seeds one = Seeds.of(seed);
            if (simulation.findFailure(seed).isPresent())
            {
                found = assertThrows(AssertionError.class, () -> simulation.run(one)).getMessage();
            }
        }
        assertTrue(found.contains("two hold the lock") && found.contains("a client pauses for"), found);
    }
}
