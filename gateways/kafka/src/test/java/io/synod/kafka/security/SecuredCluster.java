// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;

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
        assertEquals(0, handshake(client, "PLAIN", 1).errorCode());
        assertEquals(0, authenticate(client, plainToken(login.user(), login.password()), 2).errorCode());
        return client;
    }
}
