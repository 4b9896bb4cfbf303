// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a client gets from a log whose state machine is not a service. */
class MalformedResponsesTest
{
    private static final int HEADER_LENGTH = 1 + 3 * Long.BYTES;

    private static void assertUndecodable(final byte[] response)
    {
        assertTrue(EventPage.isOne(response));
        assertEquals(Reason.UNDECODABLE, assertThrows(SynodException.class, () -> EventPage.decode(response)).reason());
    }

    @Test
    void aResponseThatOnlyBeginsLikeAPageOfEventsIsUndecodable()
    {
        final Host<Shop.State> host = Host.active(Shop.create());
        host.command("{'sell':['ann']}");
        final byte[] page =
            host.query(EventQuery.encode(EventQuery.OLDEST, List.of(EventQuery.keyBytes("ann"))), false);
        final int key = HEADER_LENGTH + Long.BYTES;
        assertEquals(1, EventPage.decode(page).items().size());

        for (int length = HEADER_LENGTH + 1; length < page.length; length++)
        {
            assertUndecodable(Arrays.copyOf(page, length));
        }
        assertUndecodable(ByteBuffer.wrap(page.clone()).putShort(key, (short)-1).array());
        assertUndecodable(ByteBuffer.wrap(page.clone()).putInt(key + Short.BYTES + "ann".length(), -1).array());
    }
}
