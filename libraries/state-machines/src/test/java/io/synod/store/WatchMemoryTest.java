// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.synod.support.ByteBudget;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class WatchMemoryTest
{
    private static final int WATCHES = 10;

    @Test
    void stalledWatchesShareTheMemoryOfTheStoreAndAllResume()
    {
        final ByteBudget memory = new ByteBudget(8 << 20);
        final KeyValue large = KeyValue.of(new byte[1], new byte[(1 << 20) - 1], 1, 1, 1);
        final List<Runnable> stalled = new ArrayList<>();
        final AtomicInteger resumed = new AtomicInteger();
        final List<Long> queued = new ArrayList<>();
        for (int i = 0; i < WATCHES; i++)
        {
            final Watch watch = new Watch(KeyRange.all(), 1, false, changes -> {}, stalled::add, memory);
            while (watch.awaitSpace(resumed::incrementAndGet))
            {
                watch.take(List.of(Change.between(watch.next(), null, large)), watch.next() + 1);
            }
            queued.add(watch.next() - 1);
        }
        assertEquals(List.of(4L, 2L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 1L), queued);

        stalled.forEach(Runnable::run);

        assertEquals(WATCHES, resumed.get());
    }
}
