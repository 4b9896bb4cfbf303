// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SharesTest
{
    private final Random random = new Random(Long.getLong("synod.seed", 55));

    @Test
    void sharesStayEvenAndOnlyThePartitionsOfTheJoinerOrLeaverMove()
    {
        for (int history = 0; history < 200; history++)
        {
            final List<Long> consumers = new ArrayList<>(List.of(1L));
            long[] owners = Shares.targets(consumers, new long[1 + random.nextInt(40)]);
            for (long lease = 2; lease < 40; lease++)
            {
                final boolean isJoin = consumers.size() == 1 || random.nextInt(5) < 3;
                final long changed = isJoin ? lease : consumers.remove(random.nextInt(consumers.size()));
                if (isJoin)
                {
                    consumers.add(lease);
                }
                final long[] next = Shares.targets(consumers, owners);
                for (int partition = 0; partition < next.length; partition++)
                {
                    assertTrue(next[partition] == owners[partition] || next[partition] == changed ||
                        owners[partition] == changed, Arrays.toString(owners) + " -> " + Arrays.toString(next));
                }
                assertEven(consumers, next);
                owners = next;
            }
        }
    }

    @Test
    void consumersThatActOneAtATimeSettleFromAnyState()
    {
        for (int history = 0; history < 500; history++)
        {
            final List<Long> consumers = LongStream.rangeClosed(1, 1 + random.nextInt(8)).boxed().toList();
            final long[] owners = random.longs(1 + random.nextInt(30), 0, consumers.size() + 1).toArray();
            final List<Long> turns = new ArrayList<>(consumers);
            // One round to release, and one to claim.
            for (int round = 0; round < 2; round++)
            {
                Collections.shuffle(turns, random);
                turns.forEach(consumer -> act(consumer, consumers, owners));
            }
            assertArrayEquals(Shares.targets(consumers, owners), owners);
            assertEven(consumers, owners);
        }
    }

    private static void act(final long consumer, final List<Long> consumers, final long[] owners)
    {
        final long[] targets = Shares.targets(consumers, owners);
        for (int partition = 0; partition < owners.length; partition++)
        {
            if (owners[partition] == consumer || owners[partition] == Shares.NO_OWNER)
            {
                owners[partition] = targets[partition] == consumer ? consumer : Shares.NO_OWNER;
            }
        }
    }

    private static void assertEven(final List<Long> consumers, final long[] owners)
    {
        final LongSummaryStatistics shares = consumers.stream()
            .mapToLong(consumer -> LongStream.of(owners).filter(owner -> owner == consumer).count())
            .summaryStatistics();
        assertEquals(owners.length, shares.getSum());
        assertTrue(shares.getMax() - shares.getMin() <= 1, Arrays.toString(owners));
    }
}
