// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class StartQueueTest
{
    private static final int MAX = StartQueue.MAX_STARTING;

    private final StartQueue queue = new StartQueue();
    private final List<Integer> started = new ArrayList<>();
    private final Set<Integer> settled = new HashSet<>();

    @BeforeEach
    void addReplicas()
    {
        IntStream.range(0, 3 * MAX).forEach(id -> queue.add(new StartQueue.Entry()
        {
            @Override
            public void onTurn()
            {
                started.add(id);
            }

            @Override
            public boolean hasSettled()
            {
                return settled.contains(id);
            }
        }));
    }

    @Test
    void eachReplicaThatSettlesLetsTheNextOneStart()
    {
        assertEquals(MAX, queue.work(0));
        assertEquals(0, queue.work(1));
        settled.addAll(List.of(3, 7));
        assertEquals(2, queue.work(2));
        assertEquals(IntStream.range(0, MAX + 2).boxed().toList(), started);
    }

    @Test
    void replicasThatNeverSettleDoNotBlockTheOthers()
    {
        queue.work(0);
        assertEquals(0, queue.work(StartQueue.SETTLE_TIMEOUT_NS - 1));
        assertEquals(MAX, queue.work(StartQueue.SETTLE_TIMEOUT_NS));
    }
}
