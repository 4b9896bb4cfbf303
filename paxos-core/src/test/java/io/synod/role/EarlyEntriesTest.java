// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

class EarlyEntriesTest
{
    private final EarlyEntries early = new EarlyEntries();

    @Test
    void anEntryOutlivesTheFrameThatBroughtIt()
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[]{1, 2, 3});
        early.add(new Entry().slot(7).body(frame, 1, 2));
        frame.putByte(1, (byte)0);

        assertNull(early.take(6));
        assertEquals(new UnsafeBuffer(new byte[]{2, 3}), early.take(7).buffer());
        assertNull(early.take(7));
    }

    @Test
    void entriesBeyondTheLimitAreDroppedUntilPassedOnesMakeRoom()
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[100 << 10]);
        for (final long slot : new long[]{5, 3, 8})
        {
            early.add(new Entry().slot(slot).body(body, 0, body.capacity()));
        }

        assertNull(early.take(4));
        early.add(new Entry().slot(9).body(body, 0, body.capacity()));

        assertNull(early.take(8));
        assertNotNull(early.take(9));
    }
}
