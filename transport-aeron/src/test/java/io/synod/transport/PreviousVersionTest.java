// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.port.Inbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The frames that the previous release sends are understood. */
class PreviousVersionTest
{
    private static final String FOLDER = "version7";

    private final CallLog<Inbox> arrived = new CallLog<>(Inbox.class);
    private final PeerAdapter adapter = Frames.receiver(arrived.inbox());
    private final NodeInbox node = new NodeInbox();

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LEADER_VOTE")
    void messageForTheCoreIsReadAsToday(final Message message) throws IOException
    {
        final CallLog<Inbox> today = new CallLog<>(Inbox.class);
        message.send(Loopback.to(today.inbox()));

        assertTrue(Frames.deliver(adapter, GoldenFile.read(message, FOLDER)));

        assertEquals(today.calls(), arrived.calls());
    }

    @ParameterizedTest
    @EnumSource
    void messageBetweenNodesIsReadAsToday(final NodeMessage message) throws IOException
    {
        assertTrue(node.deliver(GoldenFile.read(message, FOLDER)));
        assertTrue(node.deliver(message.frame()));

        assertEquals(node.calls().get(1), node.calls().get(0));
    }
}
