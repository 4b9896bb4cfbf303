// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

class GroupFormatTest
{
    /** A group with one member, stored without the optional fields. */
    private static final byte[] RELEASED = HexFormat.of().parseHex(
        "010700000062696c6c696e6701000000060000006f726465727301000000030000006d2d31010000000500000072616e6765" +
        "0100000001000400000073686f70090000002f31302e302e302e31c8af0000e093040001000000060000006f726465727300" +
        "0000000208000000636f6e73756d6572010000000500000072616e6765030000006d2d31");

    @Test
    void readsAGroupWithoutOptionalFieldsAndOnlyAppendsToIt()
    {
        final Group group = GroupFormat.decode(RELEASED, 0);
        final Member member = group.roster.find("m-1").orElseThrow();
        assertEquals(List.of("billing", List.of("orders"), 0L, 0L),
            List.of(group.id, group.topics(), member.stamp, group.storedIdleNs()));

        member.stamp = 7;
        group.storeIdleNs(9);
        final byte[] stored = GroupFormat.encode(group);
        final Group loaded = GroupFormat.decode(stored, 0);

        assertArrayEquals(RELEASED, Arrays.copyOf(stored, RELEASED.length));
        assertEquals(7, loaded.roster.find("m-1").orElseThrow().stamp);
        assertEquals(9, loaded.storedIdleNs());
    }
}
