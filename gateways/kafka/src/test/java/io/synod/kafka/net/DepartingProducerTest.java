// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;
import io.synod.kafka.Wire;
import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Apis;
import io.synod.kafka.protocol.MemoryBudget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What becomes of the requests of a producer with acks=0 when its connection ends, against handlers without a log. */
@Tag("slow")
@Tag("once")
class DepartingProducerTest
{
    /** So many requests of a kilobyte fit into the gateway's socket, but are more than it reads at once. */
    private static final int FEW = 40;
    /** So many fit only together with the client's socket. */
    private static final int MANY = 500;

    private final Logger logger = Logger.getLogger("io.synod");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler()
    {
        @Override
        public void publish(final LogRecord record)
        {
            logged.add(record.getLevel() + " " + record.getMessage());
        }

        @Override
        public void flush()
        {
        }

        @Override
        public void close()
        {
        }
    };
    private final List<String> produced = new CopyOnWriteArrayList<>();
    private final CompletableFuture<MetadataResponseData> metadata = new CompletableFuture<>();
    private final CompletableFuture<Void> isAsked = new CompletableFuture<>();
    private final CompletableFuture<Void> mayContinue = new CompletableFuture<>();
    private KafkaServer server;
    private Socket socket;
    private RawKafka raw;

    private void connect(final boolean isTls) throws Exception
    {
        logger.addHandler(handler);
        final X509Bundle bundle = isTls ?
            new CertificateBuilder().subject("CN=gateway").setIsCertificateAuthority(true).buildSelfSigned() : null;
        final SslContext tls = isTls ? SslContextBuilder.forServer(bundle.toKeyManagerFactory()).build() : null;
        server = new KafkaServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1, apis(),
            new MemoryBudget(), isTls ? () -> tls : null, session -> session.access(Access.ALL));
        server.start();
        socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        raw = new RawKafka(isTls ?
            trusting(bundle).getSocketFactory().createSocket(socket, "gateway", server.port(), true) : socket);
        // This also reads the session tickets of TLS. With unread input, closing would reset the connection at once.
        raw.call(new ListGroupsRequestData(), 0, ListGroupsResponseData.class);
    }

    private static SSLContext trusting(final X509Bundle bundle) throws Exception
    {
        final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("gateway", bundle.getCertificate());
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private Apis apis()
    {
        final Apis apis = new Apis();
        apis.add(ApiKeys.METADATA, 1, 2, MetadataRequestData.class, request ->
        {
            isAsked.complete(null);
            return metadata;
        });
        // Version 1 stalls the gateway's thread, as a lack of CPU would.
        apis.add(ApiKeys.LIST_GROUPS, 0, 1, ListGroupsRequestData.class, request ->
        {
            if (request.version() == 1)
            {
                isAsked.complete(null);
                mayContinue.join();
            }
            return CompletableFuture.completedFuture(new ListGroupsResponseData());
        });
        apis.add(ApiKeys.PRODUCE, 3, Wire.PRODUCE_VERSION, ProduceRequestData.class, request ->
        {
            final String topic = request.data().topicData().iterator().next().name();
            if (topic.equals("moved"))
            {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception("it has moved");
            }
            produced.add(topic);
            return topic.equals("stuck") ? new CompletableFuture<>() : CompletableFuture.completedFuture(null);
        });
        return apis;
    }

    @AfterEach
    void stop() throws IOException
    {
        mayContinue.complete(null);
        socket.close();
        server.close();
        logger.removeHandler(handler);
    }

    private static ProduceRequestData produce(final String topic)
    {
        return Wire.produce(topic, Wire.batch("v".repeat(1000))).setAcks((short)0);
    }

    private static List<String> topics(final int count)
    {
        return IntStream.range(0, count).mapToObj(index -> "t" + index).toList();
    }

    private void sendRecords(final int count) throws IOException
    {
        raw.sendAtOnce(topics(count).stream().map(DepartingProducerTest::produce).toList(), Wire.PRODUCE_VERSION);
    }

    private void awaitRecords(final int count) throws Exception
    {
        KafkaCluster.await("all records", () -> produced.size() == count);
        assertEquals(topics(count), produced);
    }

    private void awaitWarning(final String text) throws Exception
    {
        KafkaCluster.await("the warning '" + text + "'",
            () -> logged.stream().anyMatch(line -> line.startsWith("WARNING") && line.contains(text)));
    }

    private void askForMetadata() throws Exception
    {
        raw.send(new MetadataRequestData().setTopics(null), 2);
        isAsked.get();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateResponseDoesNotMakeTheProducersKernelDiscardItsRecords(final boolean isTls) throws Exception
    {
        connect(isTls);
        askForMetadata();
        sendRecords(MANY);
        socket.close();
        metadata.complete(new MetadataResponseData());
        awaitRecords(MANY);
    }

    @Test
    void aProducerThatStaysGetsItsResponse() throws Exception
    {
        connect(false);
        askForMetadata();
        sendRecords(MANY);
        metadata.complete(new MetadataResponseData().setClusterId("late"));
        assertEquals("late", raw.receive(MetadataResponseData.class).clusterId());
        awaitRecords(MANY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsInTheSocketAreRunAlthoughAWriteFails(final boolean isTls) throws Exception
    {
        connect(isTls);
        raw.send(new ListGroupsRequestData(), 1);
        isAsked.get();
        sendRecords(FEW);
        socket.setSoLinger(true, 0);
        socket.close();
        mayContinue.complete(null);
        awaitRecords(FEW);
    }

    @Test
    void requestsBeforeAHalfCloseAreRun() throws Exception
    {
        connect(false);
        askForMetadata();
        sendRecords(MANY);
        socket.shutdownOutput();
        metadata.complete(new MetadataResponseData());
        awaitRecords(MANY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedBatchIsLoggedAndEndsTheConnectionButLaterOnesAreRun(final boolean isTls) throws Exception
    {
        connect(isTls);
        askForMetadata();
        raw.send(produce("moved"), Wire.PRODUCE_VERSION);
        sendRecords(MANY);
        metadata.complete(new MetadataResponseData());
        raw.receive(MetadataResponseData.class);
        assertTrue(raw.isClosedByGateway());
        awaitRecords(MANY);
        awaitWarning("acks=0: it has moved");
    }

    @Test
    void requestsAfterAFailedRequestForMetadataAreRun() throws Exception
    {
        connect(false);
        raw.send(new ListGroupsRequestData(), 1);
        isAsked.get();
        raw.send(new MetadataRequestData().setTopics(null), 2);
        sendRecords(FEW);
        metadata.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception());
        mayContinue.complete(null);
        raw.receive(ListGroupsResponseData.class);
        assertTrue(raw.isClosedByGateway());
        awaitRecords(FEW);
    }

    @Test
    void anIncompleteRequestIsLogged() throws Exception
    {
        connect(false);
        raw.write(ByteBuffer.allocate(100).putInt(1000).putShort(ApiKeys.PRODUCE.id).array());
        socket.close();
        awaitWarning("only part of a Produce request");
    }

    @Test
    void aGatewayThatStopsLogsItsUnfinishedRequests() throws Exception
    {
        connect(false);
        raw.send(produce("stuck"), Wire.PRODUCE_VERSION);
        KafkaCluster.await("the request", () -> !produced.isEmpty());
        server.close();
        awaitWarning("the gateway stops. If it uses acks=0");
    }
}
