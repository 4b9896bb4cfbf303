// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;

import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GrowingRingTest
{
    private static final int MAX_CAPACITY = 1 << 14;

    @Test
    void messagesKeepTheirOrderWhileItGrowsAndNoReadMissesOne()
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[MAX_CAPACITY / 8]);
        for (int seed = 0; seed < 200; seed++)
        {
            final SplittableRandom random = new SplittableRandom(seed);
            final GrowingRing ring = new GrowingRing(256, MAX_CAPACITY);
            final Queue<Integer> waiting = new ArrayDeque<>();
            for (int type = 1; type < 300; type++)
            {
                final int length = random.nextInt(1 + (random.nextInt(50) == 0 ? message.capacity() : 24));
                if (ring.write(type, message, 0, length))
                {
                    waiting.add(type);
                }
                if (random.nextInt(1 + seed % 20) == 0)
                {
                    final int before = waiting.size();
                    final int count = ring.read((found, buffer, index, foundLength) ->
                    {
                        assertEquals(waiting.remove(), found);
                        return ControlledMessageHandler.Action.CONTINUE;
                    });
                    assertTrue(count > 0 || before == 0, "seed " + seed);
                    assertEquals(waiting.isEmpty(), ring.isEmpty(), "seed " + seed);
                }
            }
        }
    }

    @Test
    void itIsFullOnlyAtItsLimit()
    {
        final GrowingRing ring = new GrowingRing(256, MAX_CAPACITY);
        final UnsafeBuffer message = new UnsafeBuffer(new byte[24]);
        int count = 0;
        while (count < MAX_CAPACITY && ring.write(1, message, 0, message.capacity()))
        {
            count++;
        }
        assertEquals((256 + 1024 + 4096 + MAX_CAPACITY) / 32, count, 4);
    }
}
