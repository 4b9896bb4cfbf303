// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import org.junit.jupiter.api.Test;

import io.synod.LogPosition;
import io.synod.Start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class GroupStartTest
{
    /** A group would use only the position's sequence, in every partition and without its checks. */
    @Test
    void aGroupCannotStartAtAStoredPosition()
    {
        final ConsumerOptions options = ConsumerOptions.group("billing");
        final Start stored = Start.position(LogPosition.after(3, 17, 1));

        assertEquals("a consumer group stores its own offsets, so it cannot start at Start.position(18@3/1): " +
            "use Start.sequence",
            assertThrows(IllegalArgumentException.class, () -> options.withStart(stored)).getMessage());
    }
}
