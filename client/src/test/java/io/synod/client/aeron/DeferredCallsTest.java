// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class DeferredCallsTest
{
    private static final int WINDOW = 1000;

    private final DeferredCalls deferred = new DeferredCalls();
    private long lastAdded;
    private long lastSeen;
    private final AckHandler inOrder = (requestId, sequence, durability) ->
    {
        lastSeen++;
        assertEquals(lastSeen, requestId);
        assertEquals(2 * requestId, sequence);
        assertEquals(durabilityOf(requestId), durability);
        assertEquals(lastAdded - lastSeen, deferred.outcomeCount());
    };

    private static Acknowledged durabilityOf(final long requestId)
    {
        return requestId % 3 == 0 ? Acknowledged.WRITTEN : Acknowledged.FLUSHED;
    }

    private void deferAndReplay()
    {
        for (int i = 0; i < WINDOW; i++)
        {
            lastAdded++;
            deferred.acks.onAck(lastAdded, 2 * lastAdded, durabilityOf(lastAdded));
        }
        assertEquals(WINDOW, deferred.replay(inOrder, null));
    }

    @Test
    void anAppenderThatOftenLosesTheCpuMakesNoGarbage()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        deferAndReplay();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int pause = 0; pause < 100; pause++)
        {
            deferAndReplay();
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(allocated < lastSeen, allocated + " bytes");
    }
}
