// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.role.Limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Limits that the heap has no room for. */
final class HeapCheckTest
{
    private static final Limits DEFAULTS = SynodNode.builder(0, "0=127.0.0.1:20110", Path.of("d")).setup().limits();

    private static Limits limits(final int maxSessions, final int rememberedRequests)
    {
        return new Limits(DEFAULTS.windowSlots(), DEFAULTS.windowBytes(), DEFAULTS.maxBatchLength(),
            DEFAULTS.maxCommandLength(), maxSessions, rememberedRequests, DEFAULTS.fetchSlots(),
            DEFAULTS.decidedMarkSlots());
    }

    @Test
    void saysHowMuchHeapItNeeds()
    {
        final long heapLength = 4L << 30;
        final String message = assertThrows(ConfigException.class, () -> HeapCheck.check(
            limits(1 << 12, 1 << 16), heapLength)).getMessage();
        assertTrue(message.startsWith("this process may have 4096 MiB of heap, and a member with " +
            "limits.maxSessions=4096 and limits.rememberedRequests=65536 needs 6160: start java with -Xmx6160m"),
            message);
        HeapCheck.check(limits(1 << 12, 1 << 15), heapLength);
    }

    @Test
    void refusesTablesThatNoArrayHolds()
    {
        // 2^32 requests: as an int that is none at all.
        final String message = assertThrows(ConfigException.class, () -> HeapCheck.check(
            limits(1 << 20, 1 << 10), Long.MAX_VALUE)).getMessage();
        assertEquals("limits.maxSessions=1048576 times limits.rememberedRequests=1024 must be at most 268435456: " +
            "lower one of them", message);
    }
}
