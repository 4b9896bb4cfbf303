// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.io.IOException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.transport.CallLog;
import io.synod.transport.FrameError;
import io.synod.transport.Frames;
import io.synod.transport.GoldenFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The frames that 1.1.0 sends are understood, and those of lower versions are refused. */
class ClientUpgradeTest
{
    private final CallLog<Inboxes> today = new CallLog<>(Inboxes.class);
    private final CallLog<Inboxes> arrived = new CallLog<>(Inboxes.class);
    private final Adapters adapters = new Adapters(arrived.inbox());

    @ParameterizedTest
    @EnumSource
    void messageOfThePreviousReleaseIsReadAsToday(final ClientMessage message) throws IOException
    {
        final byte[] frame = GoldenFile.read(message, "version6", "client");
        assumeTrue(frame != null, "1.1.0 has no such message");
        message.send(ClientLoopback.to(today.inbox(), ClientVersions.OLDEST));

        assertTrue(ClientFrames.deliver(adapters, frame));

        assertEquals(today.calls().toString().replace("checksPositions=true", "checksPositions=false"),
            arrived.calls().toString());
    }

    @ParameterizedTest
    @EnumSource
    void outdatedFrameIsRefusedUnlessItLeadsToTheRefusalOfItsClient(final ClientMessage message)
    {
        final byte[] frame = ClientFrames.seal(
            Frames.withShort(message.frame(), ClientFrames.VERSION_OFFSET, ClientVersions.OLDEST - 1));
        final boolean isNeeded = message == ClientMessage.CONNECT || message == ClientMessage.ASK_STATUS;

        assertEquals(isNeeded, ClientFrames.deliver(adapters, frame));

        assertEquals(isNeeded ? 0 : 1, adapters.count(FrameError.OUTDATED_CLIENT_SCHEMA));
        assertEquals(adapters.answers().refused() == 1, arrived.calls().toString().contains("onOutdatedMember"));
    }
}
