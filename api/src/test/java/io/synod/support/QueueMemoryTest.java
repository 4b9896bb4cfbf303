// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class QueueMemoryTest
{
    @Test
    void followsTheHeapUnlessItIsSet()
    {
        assertEquals(8 << 20, QueueMemory.bytes("", 128 << 20));
        assertEquals(2_000_000, QueueMemory.bytes("2000000", 128 << 20));
        assertEquals(2 << 20, QueueMemory.bytes("2048k", 128 << 20));
        assertEquals(64 << 20, QueueMemory.bytes("64m", 128 << 20));
        assertEquals(3L << 30, QueueMemory.bytes("3G", 128 << 20));
    }

    @Test
    void anInvalidSettingIsNamed()
    {
        for (final String setting : List.of("64", "-1m", "much", "1t", "99999999999999999999g"))
        {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> QueueMemory.bytes(setting, 1 << 30))
                .getMessage().contains("synod.queueMemory=" + setting));
        }
    }
}
