// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.synod.fuzz.FuzzTarget;
import io.synod.transport.GoldenFile;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Fuzzes the adapters for requests, replies and subscribed commands. The frame's checksum is repaired. */
class ClientFramesFuzzTest extends FuzzTarget
{
    @Override
    protected List<byte[]> seeds() throws IOException
    {
        final List<byte[]> seeds = new ArrayList<>();
        for (final ClientMessage message : ClientMessage.values())
        {
            seeds.add(message.frame());
            for (int version = 0; version < ClientFrames.VERSION; version++)
            {
                Stream.ofNullable(GoldenFile.read(message, "version" + version, "client")).forEach(seeds::add);
            }
        }
        return seeds;
    }

    @Override
    protected boolean accepts(final byte[] frame)
    {
        final RangeInboxes inbox = new RangeInboxes();

        final boolean isAccepted = ClientFrames.deliver(new Adapters(inbox), ClientFrames.seal(frame));

        assertEquals(isAccepted, inbox.calls() > 0);
        return isAccepted;
    }
}
