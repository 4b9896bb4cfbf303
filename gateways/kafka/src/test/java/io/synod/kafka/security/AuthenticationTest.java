// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

import javax.security.sasl.SaslException;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.connections.PemFiles;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.KafkaGatewayConfig;
import io.synod.kafka.RawKafka;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.SaslLogin;

import static io.synod.kafka.security.SecuredCluster.SCRAM;
import static io.synod.kafka.security.SecuredCluster.authenticate;
import static io.synod.kafka.security.SecuredCluster.firstToken;
import static io.synod.kafka.security.SecuredCluster.handshake;
import static io.synod.kafka.security.SecuredCluster.lastToken;
import static io.synod.kafka.security.SecuredCluster.plainToken;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** SASL and TLS, and what happens to a connection when the key file changes. */
@Tag("slow")
@Tag("once")
final class AuthenticationTest
{
    private static final String EVERYTHING = "append,read,administer=*";
    private static final UnaryOperator<KafkaGatewayConfig> DEFAULTS = UnaryOperator.identity();

    @TempDir
    private static Path directory;
    private static SecuredCluster cluster;
    private static KafkaCluster kafka;
    private static volatile UnaryOperator<KafkaGatewayConfig> options = DEFAULTS;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = SecuredCluster.start(directory, config -> options.apply(config));
        kafka = cluster.kafka();
        kafka.createTopic("orders", 1);
    }

    @AfterEach
    void reset() throws Exception
    {
        kafka.closeClients();
        if (!options.equals(DEFAULTS))
        {
            restartGateway(DEFAULTS);
        }
    }

    @AfterAll
    static void stop()
    {
        kafka.close();
    }

    private static void restartGateway(final UnaryOperator<KafkaGatewayConfig> changed) throws Exception
    {
        options = changed;
        kafka.stopGateway(0);
        kafka.startGateway(0);
    }

    private static String[] settings(
        final String mechanism, final String user, final String password, final String... more)
    {
        final List<String> all = new ArrayList<>(List.of("security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", mechanism, "sasl.jaas.config", "org.apache.kafka.common.security." +
            (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule") +
            " required username=\"" + user + "\" password=\"" + password + "\";"));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private static Throwable failureOf(final String... settings)
    {
        return assertThrows(ExecutionException.class, () -> kafka.admin(settings).listTopics().names().get())
            .getCause();
    }

    private static boolean isServed(final RawKafka client)
    {
        try
        {
            return client.call(new DescribeClusterRequestData(), 0, DescribeClusterResponseData.class).errorCode() == 0;
        }
        catch (final IOException closed)
        {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void theJavaClientAuthenticatesWithALongUserNameAndOnlyItsPassword(final String mechanism) throws Exception
    {
        final SaslLogin login = cluster.login("n".repeat(40), "produce=orders read=" + "a".repeat(180) + " read=" +
            "b".repeat(180) + " read=" + "c".repeat(180) + " read=" + "d".repeat(170));
        kafka.producer(settings(mechanism, login.user(), login.password()))
            .send(new ProducerRecord<>("orders", mechanism)).get();
        assertInstanceOf(SaslAuthenticationException.class, failureOf(settings(mechanism, login.user(), "wrong")));
        assertInstanceOf(SaslAuthenticationException.class,
            failureOf(settings(mechanism, cluster.login("n".repeat(40), EVERYTHING).user(), login.password())));
    }

    @Test
    void servesEveryVersionOfTheSaslRequests() throws Exception
    {
        final SaslLogin login = cluster.login("any", EVERYTHING);
        for (int version = 0; version <= 2; version++)
        {
            final RawKafka client = kafka.raw(0);
            assertEquals(0, handshake(client, SCRAM, 1).errorCode());
            final byte[] token = lastToken(
                login, authenticate(client, firstToken(login), version).authBytes(), UnaryOperator.identity());
            assertEquals(0, authenticate(client, token, version).errorCode());
            assertEquals(Errors.ILLEGAL_SASL_STATE.code(), authenticate(client, token, version).errorCode());
            assertEquals(Errors.ILLEGAL_SASL_STATE.code(), handshake(client, SCRAM, 1).errorCode());
            assertTrue(isServed(client));
        }
        final RawKafka bare = sendBare(login, UnaryOperator.identity());
        assertTrue(bare.readFrame().hasRemaining());
        assertTrue(isServed(bare));
        assertTrue(sendBare(login, nonce -> "wrong").isClosedByGateway());
    }

    private static RawKafka sendBare(final SaslLogin login, final UnaryOperator<String> nonce) throws IOException
    {
        final RawKafka client = kafka.raw(0);
        assertEquals(0, handshake(client, SCRAM, 0).errorCode());
        client.write(framed(firstToken(login)));
        client.write(framed(lastToken(login, client.readFrame().array(), nonce)));
        return client;
    }

    private static byte[] framed(final byte[] token)
    {
        return ByteBuffer.allocate(Integer.BYTES + token.length).putInt(token.length).put(token).array();
    }

    @Test
    void plainIsNotOfferedWithoutTls() throws Exception
    {
        final SaslHandshakeResponseData response = handshake(kafka.raw(0), "PLAIN", 1);
        assertEquals(Errors.UNSUPPORTED_SASL_MECHANISM.code(), response.errorCode());
        assertEquals(List.of("SCRAM-SHA-256", "SCRAM-SHA-512"), response.mechanisms());
    }

    @Test
    void onlyAnOpenGatewayServesAnonymousClients() throws Exception
    {
        assertFalse(isServed(kafka.raw(0)));
        restartGateway(config -> config.withOpen(true));
        assertTrue(isServed(kafka.raw(0)));
    }

    @Test
    void aClientGetsOneAttemptAndNoLargeRequestBeforeIt() throws Exception
    {
        final SaslLogin login = cluster.login("any", EVERYTHING);
        final RawKafka wrong = kafka.raw(0);
        handshake(wrong, SCRAM, 1);
        assertEquals(Errors.SASL_AUTHENTICATION_FAILED.code(),
            authenticate(wrong, plainToken(login.user(), ""), 2).errorCode());
        try
        {
            assertEquals(Errors.ILLEGAL_SASL_STATE.code(),
                authenticate(wrong, firstToken(login), 2).errorCode());
        }
        catch (final IOException alreadyClosed)
        {
            // The gateway waits only a second.
        }
        assertTrue(wrong.isClosedByGateway());

        final SaslHandshakeResponseData unknown = handshake(kafka.raw(0), "GSSAPI", 1);
        assertEquals(Errors.UNSUPPORTED_SASL_MECHANISM.code(), unknown.errorCode());
        assertEquals(2, unknown.mechanisms().size());

        final RawKafka halfway = kafka.raw(0);
        handshake(halfway, "SCRAM-SHA-256", 1);
        assertEquals(0, authenticate(halfway, bytes("n,,n=" + login.user() + ",r=nonce"), 2).errorCode());
        assertFalse(isServed(halfway));

        final RawKafka large = kafka.raw(0);
        final long dropped = metric("synod_kafka_dropped_connections_total");
        large.write(ByteBuffer.allocate(8).putInt(1 << 20).array());
        assertTrue(large.isClosedByGateway());
        assertTrue(metric("synod_kafka_dropped_connections_total") > dropped);
    }

    /** Answers a challenge with the right password, and with a nonce made from the challenge's. */
    private static short answerScram(final UnaryOperator<String> nonce) throws Exception
    {
        final SaslLogin login = cluster.login("any", EVERYTHING);
        final RawKafka client = kafka.raw(0);
        handshake(client, "SCRAM-SHA-256", 1);
        final byte[] challenge = authenticate(client, firstToken(login), 2).authBytes();
        return authenticate(client, lastToken(login, challenge, nonce), 2).errorCode();
    }

    @Test
    void scramNeedsTheNonceOfItsChallengeAndToleratesOlderLibrdkafka() throws Exception
    {
        assertEquals(0, answerScram(nonce -> "mine" + nonce));
        assertEquals(Errors.SASL_AUTHENTICATION_FAILED.code(), answerScram(nonce -> "mine"));
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aMalformedTokenIsRejected() throws Exception
    {
        final SaslLogin login = cluster.login("any", EVERYTHING);
        final Random random = new Random(1);
        final byte[] noise = new byte[100];
        random.nextBytes(noise);
        for (final byte[] token : List.of(new byte[0], noise, bytes("n,,n=" + "a".repeat(3600) + ",r=x"),
            bytes("n,,n=" + "a".repeat(15_000)), bytes("n,a=other,n=" + login.user() + ",r=x"),
            bytes("other\0" + login.user() + "\0" + login.password())))
        {
            final RawKafka client = kafka.raw(0);
            handshake(client, SCRAM, 1);
            assertEquals(Errors.SASL_AUTHENTICATION_FAILED.code(), authenticate(client, token, 2).errorCode());
            final Plain plain = new Plain(kafka.node(0).localMember().keys().orElseThrow()::login);
            assertThrows(SaslException.class, () -> plain.respond(token));
        }
    }

    @Test
    void withdrawalRestrictionAndRetirementCloseOpenConnections() throws Exception
    {
        final SaslLogin gone = cluster.login("gone", EVERYTHING);
        final RawKafka withdrawn = cluster.connect(gone);
        final RawKafka broad = cluster.connect(cluster.login("shop", EVERYTHING));
        final RawKafka narrow = cluster.connect(cluster.login("shop", "produce=orders"));
        KeyFile.withdraw(cluster.keyFile(), "gone");
        KeyFile.restrict(cluster.keyFile(), "shop", Grants.parse("produce=orders"));
        awaitReload(KeyFile.renew(cluster.keyFile()).fingerprint());
        assertTrue(withdrawn.isClosedByGateway() && broad.isClosedByGateway());
        assertTrue(isServed(narrow));
        assertInstanceOf(SaslAuthenticationException.class,
            failureOf(settings("SCRAM-SHA-256", gone.user(), gone.password())));

        final RawKafka renewed = cluster.connect(cluster.login("shop", "produce=orders"));
        KeyFile.retire(cluster.keyFile());
        assertTrue(narrow.isClosedByGateway());
        assertTrue(isServed(renewed));
    }

    private static void awaitReload(final long fingerprint) throws Exception
    {
        KafkaCluster.await("the reload",
            () -> kafka.node(0).localMember().keys().orElseThrow().fingerprint() == fingerprint);
    }

    private static void replaceKeyFile(final String text) throws Exception
    {
        final Path next = Files.copy(cluster.keyFile(), directory.resolve("next"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(Files.writeString(next, text), cluster.keyFile(), StandardCopyOption.ATOMIC_MOVE);
        awaitReload(KeyFile.read(cluster.keyFile()).fingerprint());
    }

    @Test
    void anOpenKeyFileAdmitsEveryoneUntilItIsClosed() throws Exception
    {
        final String closed = Files.readString(cluster.keyFile());
        replaceKeyFile(closed + "open\n");
        final RawKafka anonymous = kafka.raw(0);
        assertTrue(isServed(anonymous));
        final RawKafka known = cluster.connect(cluster.login("any", EVERYTHING));
        replaceKeyFile(closed);
        assertTrue(anonymous.isClosedByGateway());
        assertTrue(isServed(known));
    }

    @Test
    void anonymousClientsHaveOnlyTheirGrantsAndLoseThemByAFailedLogin() throws Exception
    {
        restartGateway(config -> config.withAnonymousGrants("produce=orders"));
        kafka.producer().send(new ProducerRecord<>("orders", "anonymous")).get();
        assertThrows(TopicAuthorizationException.class, () -> kafka.consumer().partitionsFor("secrets"));
        assertEquals(1, metric("synod_kafka_produced_records_total"));
        assertTrue(metric("synod_kafka_errors_total{error=\"TOPIC_AUTHORIZATION_FAILED\",request=\"Metadata\"}") > 0);
        assertTrue(metric("synod_kafka_received_bytes_total{request=\"Produce\"}") > "anonymous".length());

        final RawKafka client = kafka.raw(0);
        handshake(client, SCRAM, 1);
        authenticate(client, plainToken("any", "wrong"), 2);
        assertFalse(isServed(client));
        kafka.closeClients();
        KafkaCluster.await("no connections", () -> metric("synod_kafka_connections") == 0);
    }

    private static long metric(final String name)
    {
        return kafka.node(0).metrics().lines().filter(line -> line.startsWith(name + " "))
            .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1))).sum();
    }

    private static X509Bundle certificate(final X509Bundle issuer) throws Exception
    {
        return new CertificateBuilder().ecp256().subject("CN=any").addSanIpAddress("127.0.0.1").buildIssuedBy(issuer);
    }

    @Test
    void aGroupConsumesOverTlsAndNeedsBothACertificateAndAPassword() throws Exception
    {
        final X509Bundle authority = new CertificateBuilder().ecp256().subject("CN=authority")
            .setIsCertificateAuthority(true).buildSelfSigned();
        final X509Bundle own = certificate(authority);
        final PemFiles files = new PemFiles(
            Files.writeString(directory.resolve("own.pem"), own.getCertificatePathPEM()),
            Files.writeString(directory.resolve("own.key"), own.getPrivateKeyPEM()),
            Files.writeString(directory.resolve("ca.pem"), authority.getCertificatePEM()));
        restartGateway(config -> config.withTls(files));
        kafka.createTopic("secret", 1);

        final X509Bundle client = certificate(authority);
        final SaslLogin login = cluster.login("billing", "produce=secret consume=secret:billing");
        final List<String> tls = List.of("security.protocol", "SASL_SSL", "ssl.truststore.type", "PEM",
            "ssl.truststore.certificates", authority.getCertificatePEM(), "auto.offset.reset", "earliest",
            "group.id", "billing", "ssl.keystore.type", "PEM", "ssl.keystore.key", client.getPrivateKeyPEM(),
            "ssl.keystore.certificate.chain", client.getCertificatePEM());
        final String[] all = settings("PLAIN", login.user(), login.password(), tls.toArray(String[]::new));
        final String value = "x".repeat(900_000);
        kafka.producer(all).send(new ProducerRecord<>("secret", value)).get();
        final KafkaConsumer<String, String> consumer = kafka.consumer(all);
        consumer.subscribe(List.of("secret"));
        assertEquals(value, KafkaCluster.poll(consumer, 1).get(0).value());
        consumer.commitSync();
        assertTrue(metric("synod_kafka_fetched_records_total") > 0);

        assertInstanceOf(AuthenticationException.class,
            failureOf(settings("PLAIN", login.user(), "wrong", tls.toArray(String[]::new))));
        // Without a certificate, the client sees an alert or only a closed connection.
        failureOf(settings("PLAIN", login.user(), login.password(), tls.subList(0, 6).toArray(String[]::new)));
    }
}
