// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.recipes.UnsureLog.Loss;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.testkit.LongForm;

import static io.synod.recipes.TestCluster.bytes;
import static io.synod.recipes.TestCluster.loseLease;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Several programs at work at once, which lose leases, commands and answers again and again. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
@Tag("long-rest")
class RecipeFaultsTest
{
    private static final int PROGRAMS = 3;
    private static final int FACTOR = LongForm.count(1, 50);

    /** What each program does, with a store of its own. */
    @FunctionalInterface
    private interface Program<T>
    {
        T run(UnsureLog log, Store store, Random random) throws Exception;
    }

    private static <T> List<T> runAll(final Program<T> program) throws Exception
    {
        final ExecutorService threads = Executors.newFixedThreadPool(PROGRAMS);
        try
        {
            final List<Callable<T>> programs = new ArrayList<>();
            for (int i = 0; i < PROGRAMS; i++)
            {
                final Random random = new Random(i);
                programs.add(() ->
                {
                    final UnsureLog log = new UnsureLog(TestCluster.node());
                    try (Store store = Store.on(log))
                    {
                        return program.run(log, store, random);
                    }
                });
            }
            final List<T> results = new ArrayList<>();
            for (final Future<T> result : threads.invokeAll(programs))
            {
                results.add(result.get());
            }
            return results;
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    private static void loseSomething(final UnsureLog log, final Store store, final Random random) throws Exception
    {
        final int choice = random.nextInt(10);
        if (choice < 2)
        {
            log.lose(choice == 0 ? Loss.ANSWER : Loss.COMMAND);
        }
        else if (choice == 2)
        {
            loseLease(store);
        }
    }

    @Test
    void allGoThroughABarrierTogether() throws Exception
    {
        final int rounds = 20 * FACTOR;
        final Set<List<Long>> seen = new HashSet<>(runAll((log, store, random) ->
        {
            final DistributedBarrier barrier = DistributedBarrier.of(store, "faults", PROGRAMS);
            final List<Long> numbers = new ArrayList<>();
            for (int i = 0; i < rounds; i++)
            {
                final CompletableFuture<Long> opened = barrier.awaitAsync();
                loseSomething(log, store, random);
                numbers.add(resultOf(opened));
            }
            return numbers;
        }));
        assertEquals(1, seen.size(), seen::toString);
    }

    @Test
    void eachClaimedElementIsDoneOnce() throws Exception
    {
        final int count = 60 * FACTOR;
        try (Store store = Store.on(TestCluster.node()))
        {
            final DistributedQueue queue = DistributedQueue.of(store, "faults");
            final List<CompletableFuture<Long>> put = new ArrayList<>();
            for (int i = 0; i < count; i++)
            {
                put.add(queue.putAsync(bytes("element " + i)));
            }
            for (final CompletableFuture<Long> element : put)
            {
                resultOf(element);
            }
        }
        final List<String> done = new ArrayList<>();
        runAll(RecipeFaultsTest::work).forEach(done::addAll);
        assertEquals(done.size(), new HashSet<>(done).size(), "done twice");
        // Whoever loses its lease while it ends a claim cannot know whether the element is done.
        assertTrue(done.size() >= count / 2 && done.size() <= count, () -> done.size() + " of " + count);
    }

    private static List<String> work(final UnsureLog log, final Store store, final Random random) throws Exception
    {
        final DistributedQueue queue = DistributedQueue.of(store, "faults");
        final List<String> done = new ArrayList<>();
        while (true)
        {
            loseSomething(log, store, random);
            final Optional<ClaimedElement> claimed = queue.claim(Duration.ofMillis(300));
            if (claimed.isEmpty())
            {
                // On a busy machine, the claim can time out although elements are left.
                if (resultOf(store.list(KeyRange.prefix("queues/faults//"))).isEmpty())
                {
                    return done;
                }
                continue;
            }
            try (ClaimedElement element = claimed.get())
            {
                if (random.nextInt(5) > 0 && element.done())
                {
                    done.add(element.text());
                }
            }
        }
    }
}
