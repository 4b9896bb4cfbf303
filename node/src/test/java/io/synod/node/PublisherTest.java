// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Codec;
import io.synod.DecodingException;
import io.synod.Start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PublisherTest
{
    private final FlowRecorder<String> flow = new FlowRecorder<>();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void deliversWhatIsRequestedAndCompletesWithItsLog(final Bus.Side side) throws Exception
    {
        try (Bus bus = new Bus(directory))
        {
            bus.append("a", "b", "c");
            bus.log(side).publisher(Start.sequence(1), Codec.utf8()).subscribe(flow);
            Bus.get(flow.subscription).request(2);
            assertEquals("a", flow.next().value());
            assertEquals("b", flow.next().value());

            bus.log(side).close();

            assertNull(Bus.get(flow.end));
            assertTrue(flow.messages.isEmpty());
        }
    }

    @Test
    void failsAtACommandThatCannotBeDecoded() throws Exception
    {
        try (Bus bus = new Bus(directory))
        {
            Bus.get(bus.node.append(new byte[] { -1 }));
            bus.append("b");
            bus.client.publisher(Start.beginning(), Codec.utf8()).subscribe(flow);
            Bus.get(flow.subscription).request(Long.MAX_VALUE);

            assertEquals(1, assertInstanceOf(DecodingException.class, Bus.failureOf(flow.end)).sequence());
            assertTrue(flow.messages.isEmpty());
        }
    }
}
