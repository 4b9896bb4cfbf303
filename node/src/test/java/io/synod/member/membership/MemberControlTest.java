// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.member.membership.MemberControl.Order;
import io.synod.transport.client.MemberOrder;

import static io.synod.transport.client.MemberChange.TRANSFER;
import static org.junit.jupiter.api.Assertions.assertEquals;

final class MemberControlTest
{
    @Test
    void aRepeatedOrderIsQueuedOnce()
    {
        final MemberControl control = new MemberControl();

        for (int i = 0; i < 3; i++)
        {
            control.change(1, null);
            control.change(1, new MemberOrder(TRANSFER, 2, 0));
        }

        assertEquals(List.of(new Order(1, null), new Order(1, new MemberOrder(TRANSFER, 2, 0))),
            Stream.generate(control::takeOrder).limit(control.orderCount()).toList());
    }
}
