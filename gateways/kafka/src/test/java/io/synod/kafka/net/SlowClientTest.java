// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the server does when clients stall, against handlers without a cluster. */
@Tag("slow")
@Tag("once")
class SlowClientTest
{
    private static final int RESPONSE_LENGTH = 30_000;

    private final MemoryBudget responses = new MemoryBudget();
    private final AtomicInteger served = new AtomicInteger();

    private KafkaServer start(final int maxConnections) throws IOException
    {
        final Apis apis = new Apis();
        apis.add(ApiKeys.METADATA, 1, 2, MetadataRequestData.class, request ->
        {
            if (request.data().topics() == null)
            {
                return CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception());
            }
            served.incrementAndGet();
            return CompletableFuture.completedFuture(
                new MetadataResponseData().setClusterId("x".repeat(RESPONSE_LENGTH)));
        });
        final KafkaServer server = new KafkaServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), maxConnections, apis, responses, null,
            session -> session.access(Access.ALL));
        server.stallLimit(Duration.ofMillis(400));
        server.start();
        return server;
    }

    private static void assertServed(final RawKafka raw) throws IOException
    {
        assertEquals(RESPONSE_LENGTH,
            raw.call(new MetadataRequestData(), 2, MetadataResponseData.class).clusterId().length());
    }

    @Test
    void closesClientsThatDoNotFinishTheirRequestsAndServesOthersMeanwhile() throws Exception
    {
        try (KafkaServer server = start(100); RawKafka good = new RawKafka(server.port()))
        {
            final List<RawKafka> stalled = new ArrayList<>();
            for (int index = 0; index < 4; index++)
            {
                stalled.add(new RawKafka(server.port()));
                stalled.get(index).write(ByteBuffer.allocate(9).putInt(FrameReader.MAX_PRODUCE_LENGTH).array());
            }
            assertServed(good);
            for (final RawKafka raw : stalled)
            {
                assertTrue(raw.isClosedByGateway());
                raw.close();
            }
            assertServed(good);
        }
    }

    @Test
    void stopsServingAndThenClosesAClientThatDoesNotRead() throws Exception
    {
        final int requests = 2000;
        try (KafkaServer server = start(100); RawKafka deaf = new RawKafka(server.port()))
        {
            int sent = 0;
            while (sent < requests && canSend(deaf))
            {
                sent++;
            }
            KafkaCluster.await("the connection to fail", () -> !canSend(deaf));
            KafkaCluster.await("the memory to be released", () -> responses.load() == 0);
            assertTrue(served.get() < requests / 2, served + " requests were served");
        }
    }

    private static boolean canSend(final RawKafka raw)
    {
        try
        {
            raw.send(new MetadataRequestData(), 2);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    @Test
    void closesTheConnectionInsteadOfListingNoTopicsAfterATimeout() throws Exception
    {
        try (KafkaServer server = start(100); RawKafka raw = new RawKafka(server.port()))
        {
            raw.send(new MetadataRequestData().setTopics(null), 2);
            assertTrue(raw.isClosedByGateway());
        }
    }

    @Test
    void limitsTheNumberOfConnections() throws Exception
    {
        try (KafkaServer server = start(1); RawKafka first = new RawKafka(server.port()))
        {
            assertServed(first);
            try (RawKafka second = new RawKafka(server.port()))
            {
                assertTrue(second.isClosedByGateway());
            }
            assertServed(first);
        }
    }
}
