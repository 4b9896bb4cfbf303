// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
class GatewayProcessTest
{
    /** Their warnings fill a pipe of 64 KiB, and then the queue of messages. */
    private static final int BAD_CLIENTS = 2000;

    @Test
    void aReadyMemberServesKafkaClientsAlthoughNobodyReadsItsOutput(@TempDir final Path directory) throws Exception
    {
        try (GatewayProcess member = new GatewayProcess())
        {
            member.start(directory, Redirect.PIPE);
            assertDoesNotThrow(() -> new RawKafka(member.port()).close(), "/readyz passes before the gateway listens");

            for (int count = 0; count < BAD_CLIENTS; count++)
            {
                try (RawKafka bad = new RawKafka(member.port()))
                {
                    bad.write(new byte[] {-1, -1, -1, -1, 0, 0});
                    assertTrue(bad.isClosedByGateway());
                }
            }
            try (RawKafka raw = new RawKafka(member.port()))
            {
                KafkaCluster.await("the topic", () -> Wire.leaderOf(raw, "orders") == 0);
                KafkaCluster.await("the record", () -> Wire.produce(raw, "orders", Wire.batch("a")).errorCode() == 0);
                assertEquals(List.of("0=a"), Wire.readAll(raw, "orders"));
            }
            assertTimeoutPreemptively(Duration.ofMinutes(1),
                () -> assertTrue(member.output().lines().anyMatch(line -> line.contains("messages were dropped"))));
        }
    }
}
