// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.function.UnaryOperator;

import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;

import io.synod.kafka.KafkaCluster;
import io.synod.kafka.KafkaGatewayConfig;
import io.synod.kafka.RawKafka;
import io.synod.testing.LocalCluster;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.SaslLogin;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** One member with a key file, and its gateway. */
record SecuredCluster(KafkaCluster kafka, Path keyFile)
{
    static final String SCRAM = "SCRAM-SHA-256";

    static SecuredCluster start(final Path directory, final UnaryOperator<KafkaGatewayConfig> options) throws Exception
    {
        return start(directory, LocalCluster.builder(1), options);
    }

    static SecuredCluster start(
        final Path directory, final LocalCluster.Builder members, final UnaryOperator<KafkaGatewayConfig> options)
        throws Exception
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, Keys.create());
        final LocalCluster member = members.namedLogs().option("keys", file.toString()).start();
        return new SecuredCluster(new KafkaCluster(KafkaCluster.withFixedCoordinator(member), options), file);
    }

    SaslLogin login(final String name, final String grants)
    {
        return SaslLogin.of(KeyFile.read(keyFile).forClient(Party.client(name, Grants.parse(grants))));
    }

    static byte[] plainToken(final String user, final String password)
    {
        return ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
    }

    static byte[] firstToken(final SaslLogin login)
    {
        return new ClientFirstMessage(login.user(), "mine", Map.of()).toBytes();
    }

    /** Answers a challenge with the right password, and with a nonce made from the challenge's. */
    static byte[] lastToken(final SaslLogin login, final byte[] challenge, final UnaryOperator<String> nonce)
        throws IOException
    {
        final ServerFirstMessage server = new ServerFirstMessage(challenge);
        final ClientFinalMessage answer =
            new ClientFinalMessage("n,,".getBytes(StandardCharsets.UTF_8), nonce.apply(server.nonce()));
        try
        {
            final ScramFormatter formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
            answer.proof(formatter.clientProof(
                formatter.saltedPassword(login.password(), server.salt(), server.iterations()),
                new ClientFirstMessage(firstToken(login)), server, answer));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new AssertionError(ex);
        }
        return answer.toBytes();
    }

    static SaslHandshakeResponseData handshake(final RawKafka client, final String mechanism, final int version)
        throws IOException
    {
        return client.call(
            new SaslHandshakeRequestData().setMechanism(mechanism), version, SaslHandshakeResponseData.class);
    }

    static SaslAuthenticateResponseData authenticate(final RawKafka client, final byte[] token, final int version)
        throws IOException
    {
        return client.call(
            new SaslAuthenticateRequestData().setAuthBytes(token), version, SaslAuthenticateResponseData.class);
    }

    /** Returns an authenticated connection. */
    RawKafka connect(final SaslLogin login) throws IOException
    {
        return connect(login, 0);
    }

    RawKafka connect(final SaslLogin login, final int gateway) throws IOException
    {
        final RawKafka client = kafka.raw(gateway);
        assertEquals(0, handshake(client, SCRAM, 1).errorCode());
        final byte[] challenge = authenticate(client, firstToken(login), 2).authBytes();
        assertEquals(0, authenticate(client, lastToken(login, challenge, UnaryOperator.identity()), 2).errorCode());
        return client;
    }
}
