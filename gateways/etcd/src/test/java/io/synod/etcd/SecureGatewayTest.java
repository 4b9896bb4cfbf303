// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.etcd.command.EtcdMemberGateway;
import io.synod.options.OptionValues;
import io.synod.tools.cli.GatewayOptions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients that encrypt, and who is let in. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SecureGatewayTest
{
    @TempDir
    private static Path directory;
    private static SynodServer server;
    private static X509Bundle authority;
    private static X509Bundle known;
    private static X509Bundle stranger;

    @BeforeAll
    static void start() throws Exception
    {
        server = SynodServer.start(directory);
        authority = authority("authority");
        known = certificate("known", authority);
        stranger = certificate("stranger", authority("another authority"));
        Files.writeString(file("ca.pem"), authority.getCertificatePEM());
        write(certificate("gateway", authority), 9);
    }

    @AfterAll
    static void stop()
    {
        server.close();
    }

    private static X509Bundle authority(final String name) throws Exception
    {
        return new CertificateBuilder().ecp256().subject("CN=" + name).setIsCertificateAuthority(true)
            .buildSelfSigned();
    }

    private static X509Bundle certificate(final String name, final X509Bundle issuer) throws Exception
    {
        return new CertificateBuilder().ecp256().subject("CN=" + name).addSanIpAddress("127.0.0.1")
            .buildIssuedBy(issuer);
    }

    /** Gives the gateways a certificate that was written some time ago. */
    private static void write(final X509Bundle bundle, final long ageSeconds) throws IOException
    {
        final FileTime time = FileTime.from(Instant.now().minusSeconds(ageSeconds));
        Files.setLastModifiedTime(Files.writeString(file("gateway.pem"), bundle.getCertificatePathPEM()), time);
        Files.setLastModifiedTime(Files.writeString(file("gateway.key"), bundle.getPrivateKeyPEM()), time);
    }

    private static Path file(final String name)
    {
        return directory.resolve(name);
    }

    private static EtcdGateway gateway(final Path authorities, final boolean needsClients) throws IOException
    {
        return server.anotherGateway(GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .withTls(new Tls(file("gateway.pem"), file("gateway.key"), authorities, needsClients)));
    }

    /** How a put ends of a client with a certificate, or without one if it is null. */
    private static Status.Code put(final int port, final X509Bundle client) throws Exception
    {
        final SslContextBuilder tls = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
            .trustManager(authority.getCertificate());
        if (client != null)
        {
            tls.keyManager(client.getKeyPair().getPrivate(), client.getCertificatePath());
        }
        final ManagedChannel channel =
            NettyChannelBuilder.forAddress("127.0.0.1", port).sslContext(tls.build()).build();
        try
        {
            KVGrpc.newBlockingStub(channel).put(PutRequest.newBuilder().setKey(Ranges.ZERO).build());
            return Status.Code.OK;
        }
        catch (final StatusRuntimeException ex)
        {
            return ex.getStatus().getCode();
        }
        finally
        {
            channel.shutdownNow();
        }
    }

    @Test
    void withAuthoritiesClientsNeedACertificateOfTheirs() throws Exception
    {
        for (final boolean needsClients : new boolean[]{false, true})
        {
            try (EtcdGateway gateway = gateway(file("ca.pem"), needsClients))
            {
                assertEquals(Status.Code.OK, put(gateway.port(), known));
                assertEquals(Status.Code.UNAVAILABLE, put(gateway.port(), null), "without a certificate");
                assertEquals(Status.Code.UNAVAILABLE, put(gateway.port(), stranger), "of another authority");
            }
        }
    }

    /** As with an etcd, where clients need certificates. */
    @Test
    void theCommonNameOfACertificateIsThatOfAUser() throws Exception
    {
        try (EtcdGateway strict = gateway(file("ca.pem"), true); EtcdGateway other = gateway(file("ca.pem"), false);
            Caller caller = new Caller(server.port()))
        {
            for (final String call : new String[]{
                "Auth/UserAdd name: \"root\" password: \"top\"", "Auth/UserGrantRole user: \"root\" role: \"root\"",
                "Auth/UserAdd name: \"known\" password: \"k\"", "Auth/RoleAdd name: \"zero\"",
                "Auth/UserGrantRole user: \"known\" role: \"zero\"", "Auth/AuthEnable"})
            {
                assertTrue(caller.call(call).startsWith("header"), call);
            }
            assertEquals(Status.Code.PERMISSION_DENIED, put(strict.port(), known));
            caller.call("root:top Auth/RoleGrantPermission name: \"zero\" perm { permType: WRITE key: \"\\000\" }");
            assertEquals(Status.Code.OK, put(strict.port(), known));
            assertEquals(Status.Code.INVALID_ARGUMENT, put(other.port(), known), "the user name is empty");
            assertEquals(Status.Code.OK, put(strict.port(), certificate("known,CN=Users,DC=corp", authority)));
            // In this notation the last name of the certificate comes first.
            assertEquals(Status.Code.PERMISSION_DENIED, put(strict.port(), certificate("alice,CN=root", authority)));
            caller.call("root:top Auth/AuthDisable");
            assertEquals(Status.Code.OK, put(other.port(), known));
        }
    }

    @Test
    void withoutAuthoritiesEverybodyIsLetIn() throws Exception
    {
        try (EtcdGateway gateway = gateway(null, false))
        {
            assertEquals(Status.Code.OK, put(gateway.port(), null));
        }
    }

    @Test
    void aRenewedCertificateCountsForTheNextConnection() throws Exception
    {
        final X509Bundle first = certificate("gateway", authority);
        write(first, 8);
        try (EtcdGateway gateway = gateway(null, false))
        {
            assertEquals(Status.Code.OK, put(gateway.port(), null));
            write(certificate("gateway", authority("another authority")), 7);
            assertEquals(Status.Code.UNAVAILABLE, put(gateway.port(), null), "the client does not know the new one");
            write(first, 6);
            assertEquals(Status.Code.OK, put(gateway.port(), null));
            Files.setLastModifiedTime(Files.writeString(file("gateway.pem"), "broken"), FileTime.fromMillis(5));
            assertEquals(Status.Code.OK, put(gateway.port(), null), "keeps what it has");
        }
        finally
        {
            write(first, 4);
        }
    }

    @Test
    void aMemberThatServesEtcdsClientsEncryptsToo() throws Exception
    {
        try (EtcdMemberGateway gateway = new EtcdMemberGateway())
        {
            gateway.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), OptionValues.DEFAULTS
                .with(GatewayOptions.CERT_FILE, file("gateway.pem")).with(GatewayOptions.KEY_FILE, file("gateway.key"))
                .with(GatewayOptions.TRUSTED_CA_FILE, file("ca.pem")));
            final int port = gateway.start(server.node());
            assertEquals(Status.Code.OK, put(port, known));
            assertEquals(Status.Code.UNAVAILABLE, put(port, null));
        }
    }
}
