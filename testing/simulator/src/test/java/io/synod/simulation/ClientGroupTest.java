// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

final class ClientGroupTest
{
    @Test
    void aSourceMayReuseItsArray()
    {
        final byte[] scratch = {0};
        final ClientGroup group = new ClientGroup(1, random ->
        {
            scratch[0]++;
            return scratch;
        });

        assertArrayEquals(new byte[][]{{1}, {2}}, ClientGroup.draw(List.of(group), 1, 2).get(0).toArray());
    }
}
