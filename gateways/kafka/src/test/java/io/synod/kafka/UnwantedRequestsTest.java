// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.protocol.ConfigException;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Anonymous clients on the network, web pages, and requests that would block the I/O thread. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class UnwantedRequestsTest
{
    private static final int ELEMENTS = 200_000;

    private static KafkaCluster kafka;

    @BeforeAll
    static void start() throws Exception
    {
        kafka = new KafkaCluster(LocalCluster.builder(1).namedLogs().start(), config -> config);
    }

    @AfterAll
    static void stop()
    {
        kafka.close();
    }

    private static void assertCloses(final byte[] request) throws Exception
    {
        final RawKafka client = kafka.raw(0);
        client.write(request);
        assertTrue(client.isClosedByGateway());
        assertEquals(0, kafka.raw(0).call(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class).errorCode());
    }

    @Test
    void theNetworkNeedsCredentials()
    {
        final KafkaGatewayConfig config = KafkaGatewayConfig.at(new InetSocketAddress("192.0.2.1", 0));
        final String message =
            assertThrows(ConfigException.class, () -> KafkaGateway.start(kafka.node(0), config)).getMessage();
        assertTrue(message.contains("not a loopback address") && message.contains("kafka.open"), message);
    }

    @Test
    void anHttpRequestClosesTheConnection() throws Exception
    {
        for (final String method : List.of("POST", "GET", "!"))
        {
            assertCloses((method + " / HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Kafka's classes would need quadratic time to build the requests too. */
    private static ByteBuffer frame(final ApiKeys key, final int version, final int bodyLength)
    {
        return ByteBuffer.allocate(14 + bodyLength).putInt(10 + bodyLength).putShort(key.id).putShort((short)version)
            .putInt(1).putShort((short)0);
    }

    @Test
    void aTopicWithTooManyAssignmentsIsNotParsed() throws Exception
    {
        final ByteBuffer request = frame(ApiKeys.CREATE_TOPICS, 2, 26 + 8 * ELEMENTS)
            .putInt(1).putShort((short)1).put((byte)'t').putInt(-1).putShort((short)-1).putInt(ELEMENTS);
        for (int partition = 0; partition < ELEMENTS; partition++)
        {
            request.putInt(partition).putInt(0);
        }
        final byte[] bytes = new byte[request.capacity()];
        request.get(0, bytes);
        assertCloses(bytes);
    }

    @Test
    void aProduceRequestWithTooManyEqualTopicsIsNotParsed() throws Exception
    {
        assertCloses(frame(ApiKeys.PRODUCE, 3, 12 + 6 * ELEMENTS)
            .putShort((short)-1).putShort((short)1).putInt(1000).putInt(ELEMENTS).array());
    }
}
