// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import io.synod.StateLimit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HeapBudgetTest
{
    private final HeapBudget budget = new HeapBudget(1000 * HeapBudget.REPLICA_BYTES);

    private final class State implements StateLimit
    {
        private final GuardedLimit hosted = GuardedLimit.none();
        private long used;
        private long otherLogs;

        private State()
        {
            hosted.use(this);
            hosted.share(budget);
        }

        /** Returns what the other logs take. */
        private long use(final long bytes)
        {
            used = bytes;
            hosted.onApplied();
            return otherLogs;
        }

        @Override
        public void onStart(final int memberId, final long heapBytes)
        {
            // The test has no limit.
        }

        @Override
        public long heapBytes()
        {
            return used;
        }

        @Override
        public void onOtherLogsHeap(final long bytes)
        {
            otherLogs = bytes;
        }

        @Override
        public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
        {
            return null;
        }

        @Override
        public byte[] ownCommand()
        {
            return null;
        }

        @Override
        public String alarm()
        {
            return null;
        }
    }

    @Test
    void replicasAndStatesShareTheHeap()
    {
        final State state = new State();
        budget.onReplicas(499);
        assertNull(budget.refusalOfReplica(true));
        assertEquals(349 * HeapBudget.REPLICA_BYTES, state.use(0));

        budget.onReplicas(500);
        assertTrue(budget.refusalOfReplica(true).contains("-Xmx"));
        assertNull(budget.refusalOfReplica(false));

        budget.onReplicas(200);
        state.use(550 * HeapBudget.REPLICA_BYTES);
        assertNotNull(budget.refusalOfReplica(true));
        assertNull(budget.refusalOfReplica(false));
        budget.onReplicas(300);
        assertNotNull(budget.refusalOfReplica(false));
    }

    @Test
    void eachStateHearsWhatTheOthersTakeUntilTheyClose()
    {
        final State first = new State();
        final State second = new State();
        assertEquals(0, first.use(100));
        assertEquals(100, second.use(30));
        assertEquals(130, new State().use(-1));
        assertEquals(30, first.use(70));
        assertEquals(70, second.use(30));

        first.hosted.onClose();
        first.hosted.onClose();
        first.use(500);

        assertEquals(0, second.use(30));
    }
}
