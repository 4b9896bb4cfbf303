// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.junit.jupiter.api.Test;

import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.RequestEncoder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SharedLinkTest
{
    private static final String CHANNEL = "aeron:udp?endpoint=127.0.0.1:9000";

    private int copies;
    private boolean hasSpace;

    @Test
    void retriesOfAConnectDoNotFloodTheStreamOfCommands()
    {
        final SharedLink link = new SharedLink(() -> {});
        link.use((head, headLength, body, offset, length) -> ++copies > 0,
            (head, headLength, body, offset, length) -> hasSpace);
        final RequestEncoder requests = new RequestEncoder(new ClientIdentity(1, 0), 0, 7, link);

        for (int i = 0; i < 100; i++)
        {
            assertFalse(requests.sendConnect(1, 2, CHANNEL));
        }
        hasSpace = true;
        assertTrue(requests.sendConnect(1, 2, CHANNEL));
        assertEquals(1, copies);

        assertTrue(requests.sendConnect(1, 2, CHANNEL));
        assertEquals(2, copies);
    }
}
