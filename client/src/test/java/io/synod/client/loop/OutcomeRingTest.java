// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.SynodException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class OutcomeRingTest
{
    private static final int WINDOW = 1000;

    private final OutcomeRing outcomes = new OutcomeRing();
    private long lastAdded;
    private long lastSeen;
    private final AckHandler inOrder = (requestId, sequence, durability) ->
    {
        lastSeen++;
        assertEquals(lastSeen, requestId);
        assertEquals(2 * requestId, sequence);
        assertEquals(durabilityOf(requestId), durability);
        assertEquals(lastSeen, outcomes.seen.ended.get());
    };

    private static Acknowledged durabilityOf(final long requestId)
    {
        return requestId % 3 == 0 ? Acknowledged.WRITTEN : Acknowledged.FLUSHED;
    }

    private int replay(final AckHandler handler)
    {
        outcomes.ring.publish();
        return outcomes.replay(handler, null, Long.MAX_VALUE);
    }

    private void addAndReplay()
    {
        for (int i = 0; i < WINDOW; i++)
        {
            lastAdded++;
            outcomes.acks.onAck(lastAdded, 2 * lastAdded, durabilityOf(lastAdded));
        }
        assertEquals(WINDOW, replay(inOrder));
    }

    @Test
    void acknowledgementsMakeNoGarbage()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        addAndReplay();
        addAndReplay();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int pause = 0; pause < 100; pause++)
        {
            addAndReplay();
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(allocated < lastSeen, allocated + " bytes");
    }

    @Test
    void aRequestThatNeverReachedTheCoreShiftsOnlyLaterIds()
    {
        final List<Long> ids = new ArrayList<>();
        final AckHandler handler = (requestId, sequence, durability) -> ids.add(requestId);
        outcomes.onAccepted(1, 1);
        outcomes.refuse(2, Appender.TOO_LONG);
        outcomes.onAccepted(3, 2);
        outcomes.acks.onAck(2, 9, Acknowledged.WRITTEN);
        outcomes.acks.onAck(1, 8, Acknowledged.WRITTEN);
        assertEquals(1, outcomes.unseenFailures());

        assertThrows(SynodException.class, () -> replay(handler));
        assertEquals(0, outcomes.unseenFailures());
        assertEquals(2, replay(handler));
        assertEquals(List.of(3L, 1L), ids);
    }
}
