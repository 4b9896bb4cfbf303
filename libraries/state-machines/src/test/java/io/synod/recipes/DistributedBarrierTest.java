// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.junit.jupiter.api.Test;

import io.synod.recipes.UnsureLog.Loss;
import io.synod.store.Store;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.loseLease;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two programs that wait for each other. */
class DistributedBarrierTest extends TwoPrograms
{
    @Test
    void aBarrierOpensWhenAllAreThere() throws Exception
    {
        final DistributedBarrier mine = DistributedBarrier.of(store, "b", 3);
        final DistributedBarrier theirs = DistributedBarrier.of(other, "b", 3);
        long last = 0;
        for (int round = 0; round < 3; round++)
        {
            final CompletableFuture<Long> first = mine.awaitAsync();
            final CompletableFuture<Long> second = theirs.awaitAsync();
            awaitKeys(store, "barriers/b//", 2);
            assertFalse(first.isDone() || second.isDone());
            log.lose(Loss.ANSWER);
            final long number = mine.await();
            assertEquals(number, resultOf(first));
            assertEquals(number, resultOf(second));
            assertTrue(number > last);
            last = number;
            awaitKeys(store, "barriers/b//", 0);
        }
        assertTrue(mine.await(Duration.ofMillis(20)).isEmpty());
    }

    @Test
    void whoeverIsInterruptedAndLeavesABarrierDoesNotCount() throws Exception
    {
        final CompletableFuture<Long> party = DistributedBarrier.of(store, "i", 2).awaitAsync();
        awaitKeys(store, "barriers/i//", 1);
        Thread.currentThread().interrupt();
        party.cancel(false);
        assertTrue(Thread.interrupted());
        awaitKeys(other, "barriers/i//", 0);
    }

    @Test
    void whoeverDiesDoesNotCountAtABarrier() throws Exception
    {
        final DistributedBarrier mine = DistributedBarrier.of(store, "d", 3);
        final Store third = Store.on(TestCluster.node());
        final CompletableFuture<Long> dead = DistributedBarrier.of(third, "d", 3).awaitAsync();
        final CompletableFuture<Long> cancelled = mine.awaitAsync();
        awaitKeys(store, "barriers/d//", 2);
        third.close();
        cancelled.cancel(false);
        assertThrows(ExecutionException.class, () -> resultOf(dead));
        awaitKeys(store, "barriers/d//", 0);
        final CompletableFuture<Long> first = mine.awaitAsync();
        final CompletableFuture<Long> second = DistributedBarrier.of(other, "d", 3).awaitAsync();
        awaitKeys(store, "barriers/d//", 2);
        assertFalse(first.isDone());
        // It comes back by itself.
        loseLease(other);
        assertEquals(mine.await(), resultOf(first));
        assertEquals(resultOf(first), resultOf(second));
    }

    @Test
    void namesThatWouldShareKeysAreRefused()
    {
        assertThrows(IllegalArgumentException.class, () -> DistributedCounter.of(store, "a//b"));
        assertThrows(IllegalArgumentException.class, () -> DistributedBarrier.of(store, "a", 0));
    }
}
