// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.StateLimit;
import io.synod.messaging.codec.FieldReader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AppenderLimitTest
{
    private static final int LENGTH = MessageOutbox.MAX_MESSAGE_LENGTH;

    private final OutboxState outbox = new OutboxState();
    private final StateLimit limit =
        new MessagingLimit(new AppenderMachine(2, outbox).limit(), outbox::bytes, () -> null);

    private DirectBuffer refusal()
    {
        final byte[] batch = AtomicSeeds.batchOf(0).toBytes();
        return limit.refusalOf(new UnsafeBuffer(batch), 0, batch.length);
    }

    /** Each message has its own target, so no single queue is full. */
    private int fill(final long otherLogsBytes)
    {
        limit.onStart(0, 500 << 20);
        outbox.beginStep(1);
        int count = 0;
        for (; count < 100 && refusal() == null; count++)
        {
            outbox.send("t" + count, new byte[LENGTH]);
            limit.onOtherLogsHeap(otherLogsBytes);
        }
        return count;
    }

    @Test
    void theTotalOfAllQueuesIsBounded()
    {
        assertEquals(AtomicAppender.MAX_UNDELIVERED / LENGTH, fill(0));
        assertEquals(AtomicAppender.MAX_UNDELIVERED / LENGTH, limit.heapBytes() / LENGTH);
        outbox.acknowledge("t0", 1);
        assertNull(refusal());
    }

    @Test
    void theBoundFallsWhenOtherLogsFillTheHeap()
    {
        assertEquals(4, fill(296 << 20));
    }

    @Test
    void aBatchNeedsTheRightsOnEachTarget()
    {
        final DirectBuffer batch =
            new UnsafeBuffer(new AtomicBatch().add("a", new byte[1]).add("b", new byte[1]).toBytes());
        final List<String> audit = new ArrayList<>();
        assertSame(batch, limit.authorizeTargets(target -> true, batch, 0, batch.capacity(), audit::add));

        final DirectBuffer substitute = limit.authorizeTargets("a"::equals, batch, 0, batch.capacity(), audit::add);
        assertEquals(AppenderMachine.FORBIDDEN, substitute.getByte(0));
        assertTrue(audit.get(0).contains("--grant append,read=b"), audit::toString);
        assertThrows(IllegalArgumentException.class,
            () -> AtomicBatch.read(new FieldReader(substitute, 0, substitute.capacity())));
    }
}
