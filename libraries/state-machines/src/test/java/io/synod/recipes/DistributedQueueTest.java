// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.UnknownOutcomeException;
import io.synod.recipes.UnsureLog.Loss;
import io.synod.store.KeyValue;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.bytes;
import static io.synod.recipes.TestCluster.loseLease;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A queue that two programs share. */
@Tag("slow")
class DistributedQueueTest extends TwoPrograms
{
    private static void put(final DistributedQueue queue, final String... elements) throws Exception
    {
        for (final String element : elements)
        {
            queue.put(bytes(element));
        }
    }

    @Test
    void elementsAreTakenInTheirOrder() throws Exception
    {
        final DistributedQueue queue = DistributedQueue.of(store, "order");
        put(queue, "a", "b", "c");
        assertEquals("a", queue.take().text());
        assertEquals("b", DistributedQueue.of(other, "order").take().text());
        assertEquals("c", queue.take(Duration.ofSeconds(20)).orElseThrow().text());
        assertTrue(queue.take(Duration.ZERO).isEmpty());
    }

    @Test
    void eachElementGoesToOneOfThoseWhoWait() throws Exception
    {
        final DistributedQueue mine = DistributedQueue.of(store, "many");
        final DistributedQueue theirs = DistributedQueue.of(other, "many");
        final List<CompletableFuture<String>> taken = new ArrayList<>();
        final List<CompletableFuture<KeyValue>> cancelled = new ArrayList<>();
        for (int i = 0; i < 50; i++)
        {
            taken.add(mine.takeAsync().thenApply(KeyValue::text));
            cancelled.add(mine.takeAsync());
            taken.add(theirs.takeAsync().thenApply(KeyValue::text));
            taken.add(theirs.claimAsync().thenCompose(
                claimed -> claimed.doneAsync().thenApply(isDone -> claimed.text())));
        }
        final List<CompletableFuture<Long>> put = new ArrayList<>();
        for (int i = 0; i < 150; i++)
        {
            put.add(mine.putAsync(bytes("element " + i)));
            if (i < 50)
            {
                // Some of them have an element by now, which nobody else gets.
                if (!cancelled.get(i).cancel(false))
                {
                    put.add(mine.putAsync(cancelled.get(i).join().value()));
                }
            }
        }
        final Set<String> all = new TreeSet<>();
        for (final CompletableFuture<String> element : taken)
        {
            all.add(resultOf(element));
        }
        assertEquals(150, all.size());
        resultOf(CompletableFuture.allOf(put.toArray(CompletableFuture<?>[]::new)));
        assertTrue(mine.take(Duration.ofMillis(50)).isEmpty());
    }

    @Test
    void aClaimedElementReturnsToItsPlaceUnlessItIsDone() throws Exception
    {
        final DistributedQueue mine = DistributedQueue.of(store, "claims");
        final DistributedQueue theirs = DistributedQueue.of(other, "claims");
        put(mine, "a", "b", "c", "d");
        final ClaimedElement first = mine.claim();
        assertEquals("a", first.text());
        try (ClaimedElement second = theirs.claim())
        {
            assertEquals("b", second.text());
            assertTrue(second.done());
        }
        assertEquals("c", theirs.take().text(), "what is claimed is not taken");
        loseLease(store);
        resultOf(first.lost());
        awaitKeys(other, "queues/claims//claims/", 0);
        assertFalse(first.done(), "it is free for others");
        try (ClaimedElement again = theirs.claim())
        {
            assertEquals("a", again.text());
        }
        assertEquals("a", mine.take().text());
        assertEquals("d", mine.take().text());
    }

    @Test
    void whoWaitsGetsWhatAnotherOneGivesBack() throws Exception
    {
        final DistributedQueue mine = DistributedQueue.of(store, "back");
        put(mine, "a");
        final ClaimedElement claimed = mine.claim();
        final DistributedQueue theirs = DistributedQueue.of(other, "back");
        final CompletableFuture<ClaimedElement> one = theirs.claimAsync();
        final CompletableFuture<ClaimedElement> two = theirs.claimAsync();
        claimed.close();
        final ClaimedElement again = resultOf(one.applyToEither(two, element -> element));
        assertEquals("a", again.text());
        assertTrue(again.done());
        final CompletableFuture<ClaimedElement> left = one.isDone() ? two : one;
        assertFalse(left.isDone());
        other.close();
        assertThrows(ExecutionException.class, () -> resultOf(left));
    }

    @Test
    void whatWasGivenBackIsNotDone() throws Exception
    {
        final DistributedQueue queue = DistributedQueue.of(store, "given back");
        put(queue, "a");
        final ClaimedElement claimed = queue.claim();
        claimed.close();
        assertFalse(claimed.done());
        final ClaimedElement again = queue.claim();
        assertTrue(again.done());
        again.close();
        assertTrue(again.done(), "it was done before");
    }

    @Test
    void whoTakesInVainHearsThatNobodyHasAnswered() throws Exception
    {
        final DistributedQueue queue = DistributedQueue.of(store, "no answer");
        put(queue, "a");
        log.holdAnswers(UnsureLog.TXN);
        assertThrows(UnknownOutcomeException.class, () -> queue.take(Duration.ZERO));
        log.release();
        assertEquals("a", queue.take().text(), "it was put back");
    }

    @Test
    void claimsStandThoughTheirAnswerIsLost() throws Exception
    {
        final DistributedQueue queue = DistributedQueue.of(store, "unsure");
        put(queue, "a", "b");
        log.lose(Loss.ANSWER);
        final ClaimedElement first = queue.claim();
        log.lose(Loss.COMMAND);
        final ClaimedElement second = queue.claim();
        assertEquals("a", first.text());
        assertEquals("b", second.text());
        log.lose(Loss.ANSWER);
        assertTrue(first.done());
        log.lose(Loss.COMMAND);
        assertTrue(second.done());
        put(queue, "c", "d");
        log.lose(Loss.ANSWER);
        assertThrows(UnknownOutcomeException.class, queue::take);
        assertEquals("d", queue.take().text(), "the first one is lost, and its taker was told so");
    }
}
