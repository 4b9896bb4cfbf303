// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class RecordRingTest
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final RecordRing ring = new RecordRing();
    private final Queue<Integer> lengths = new ArrayDeque<>();
    private int added;
    private int taken;

    private void add(final int length)
    {
        final int at = ring.claim(added, length);
        ring.claimed().setMemory(at, length, (byte)added);
        lengths.add(length);
        added++;
    }

    private void take()
    {
        assertEquals(taken, ring.type());
        assertEquals(lengths.remove(), ring.length());
        for (int i = 0; i < ring.length(); i++)
        {
            assertEquals((byte)taken, ring.buffer().getByte(ring.offset() + i));
        }
        ring.next();
        taken++;
    }

    @Test
    void recordsArriveIntactWhileTheRingWrapsGrowsAndShrinks()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int step = 0; step < 200_000; step++)
        {
            switch (random.nextInt(8))
            {
                case 0, 1 -> add(random.nextInt(random.nextInt(100) == 0 ? 5000 : 100));
                case 2 -> ring.publish();
                case 3 -> ring.release();
                case 4 -> ring.trimIfIdle(step * SECOND_NS);
                default -> IntStream.range(0, 2).filter(unused -> ring.hasNext()).forEach(unused -> take());
            }
        }
        ring.publish();
        while (ring.hasNext())
        {
            take();
        }
        assertEquals(added, taken);
    }

    @Test
    void aRecordIsInvisibleUntilItIsPublished()
    {
        add(1);
        assertFalse(ring.hasNext());
        assertTrue(ring.publish());
        assertTrue(ring.hasNext());
    }

    @Test
    void onlyAnEmptyRingThatIsIdleFreesItsBuffer()
    {
        add(1000);
        ring.publish();
        ring.trimIfIdle(0);
        ring.trimIfIdle(SECOND_NS);
        assertTrue(ring.hasNext());
        take();
        ring.release();
        assertTrue(ring.isGrown());

        ring.trimIfIdle(SECOND_NS);
        assertFalse(ring.isGrown());
    }
}
