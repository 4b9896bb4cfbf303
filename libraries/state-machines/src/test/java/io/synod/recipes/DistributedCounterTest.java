// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.synod.UnknownOutcomeException;
import io.synod.recipes.UnsureLog.Loss;

import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Numbers that two programs share. */
class DistributedCounterTest extends TwoPrograms
{
    @Test
    void aCounterGivesEachNumberOnce() throws Exception
    {
        final List<CompletableFuture<Long>> numbers = new ArrayList<>();
        for (int i = 0; i < 50; i++)
        {
            numbers.add(DistributedCounter.of(store, "many").addAsync(1));
            numbers.add(DistributedCounter.of(other, "many").addAsync(1));
        }
        final Set<Long> all = new TreeSet<>();
        for (final CompletableFuture<Long> number : numbers)
        {
            all.add(resultOf(number));
        }
        assertEquals(100, all.size());
        assertEquals(100, DistributedCounter.of(store, "many").get());
        assertEquals(97, DistributedCounter.of(store, "many").add(-3));
    }

    @Test
    void aCounterSaysSoWhenNobodyKnowsWhetherItHasCounted() throws Exception
    {
        final DistributedCounter counter = DistributedCounter.of(store, "unsure");
        log.lose(Loss.ANSWER);
        assertThrows(UnknownOutcomeException.class, () -> counter.add(5));
        assertEquals(5, counter.get());
        log.lose(Loss.COMMAND);
        assertThrows(UnknownOutcomeException.class, () -> counter.add(5));
        assertEquals(5, counter.get());
        assertThrows(ArithmeticException.class, () -> counter.add(Long.MAX_VALUE));
        assertEquals(5, counter.get());
    }
}
