// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.store.Store;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.loseLease;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Many programs wait for the same thing. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
class LineTest
{
    private static final int PROGRAMS = 12;
    private static final int WAYS = 3;

    /** What the programs wait for, each with its own store. */
    @FunctionalInterface
    private interface Kind
    {
        Acquirable of(Store store, int program);
    }

    private final List<UnsureLog> logs = new ArrayList<>();
    private final List<Store> stores = new ArrayList<>();
    private final Store other = Store.on(TestCluster.node());

    private void start(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            logs.add(new UnsureLog(TestCluster.node()));
            stores.add(Store.on(logs.get(i)));
        }
    }

    @AfterEach
    void stop()
    {
        stores.forEach(Store::close);
        other.close();
    }

    /** One behind the other. */
    private List<CompletableFuture<HeldLock>> lineUp(final Kind kind, final String keys) throws Exception
    {
        final List<CompletableFuture<HeldLock>> line = new ArrayList<>();
        for (int i = 0; i < stores.size(); i++)
        {
            // With a lease, it asks for its place at once.
            assertTrue(resultOf(stores.get(i).sharedLease()).isHeld());
            line.add(kind.of(stores.get(i), i).acquireAsync());
            // Two stores have two sessions: what is sent at once may come to the log in any order.
            awaitKeys(other, keys, i + 1);
        }
        return line;
    }

    /** Each release concerns so many at most. */
    private void releaseAll(final Kind kind, final String keys, final int most) throws Exception
    {
        final List<CompletableFuture<HeldLock>> line = lineUp(kind, keys);
        final int before = logs.stream().mapToInt(UnsureLog::news).sum();
        for (final CompletableFuture<HeldLock> next : line)
        {
            resultOf(next).close();
        }
        final int woken = logs.stream().mapToInt(UnsureLog::news).sum() - before;
        assertTrue(woken <= most * PROGRAMS, () -> PROGRAMS + " releases of " + keys + " have woken " + woken);
    }

    @Test
    void aReleaseWakesOnlyThoseWhoseTurnMayCome() throws Exception
    {
        start(PROGRAMS);
        releaseAll((store, i) -> DistributedLock.of(store, "wake"), "locks/wake//", 1);
        releaseAll((store, i) -> DistributedSemaphore.of(store, "wake", 2), "semaphores/wake//", 2);
        // All readers wait for the only writer, and nobody for a reader.
        releaseAll((store, i) -> i == 0 ? DistributedReadWriteLock.of(store, "wake").writeLock() :
            DistributedReadWriteLock.of(store, "wake").readLock(), "read-write-locks/wake//", 1);
    }

    /** All orders of some numbers. */
    private static List<List<Integer>> ordersOf(final List<Integer> numbers)
    {
        if (numbers.isEmpty())
        {
            return List.of(List.of());
        }
        final List<List<Integer>> orders = new ArrayList<>();
        for (final Integer first : numbers)
        {
            final List<Integer> others = new ArrayList<>(numbers);
            others.remove(first);
            for (final List<Integer> rest : ordersOf(others))
            {
                final List<Integer> order = new ArrayList<>(rest);
                order.add(0, first);
                orders.add(order);
            }
        }
        return orders;
    }

    /** Whether it has its turn or not. */
    private void leave(final Store store, final CompletableFuture<HeldLock> place, final int way) throws Exception
    {
        switch (way % WAYS)
        {
            case 0:
                place.cancel(false);
                break;
            case 1:
                place.completeExceptionally(new TimeoutException("the test does not wait"));
                break;
            default:
                // As if its process had died: all its keys go at once, and it does not come back.
                loseLease(store);
                place.cancel(false);
                break;
        }
        if (!place.isCompletedExceptionally())
        {
            place.join().close();
        }
    }

    private void leaveInAllOrders(final Kind kind, final String keys) throws Exception
    {
        int way = 0;
        for (final List<Integer> order : ordersOf(List.of(0, 1, 2, 3)))
        {
            final List<CompletableFuture<HeldLock>> line = lineUp(kind, keys);
            for (final int next : order)
            {
                leave(stores.get(next), line.get(next), way);
                way++;
            }
            // The ways come in another order the next time.
            way++;
            resultOf(line.get(order.size())).close();
            awaitKeys(other, keys, 0);
        }
    }

    @Test
    void whoeverIsLeftHasItsTurnInWhateverOrderTheOthersGo() throws Exception
    {
        start(5);
        leaveInAllOrders((store, i) -> DistributedLock.of(store, "orders"), "locks/orders//");
        leaveInAllOrders((store, i) -> DistributedSemaphore.of(store, "orders", 2), "semaphores/orders//");
        leaveInAllOrders((store, i) -> i % 2 == 0 ? DistributedReadWriteLock.of(store, "orders").writeLock() :
            DistributedReadWriteLock.of(store, "orders").readLock(), "read-write-locks/orders//");
    }
}
