// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import io.synod.connections.PemFiles;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.protocol.ConfigException;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** With default settings, the tree is safe from anonymous clients and web pages. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class AnonymousClientsTest
{
    private final TreeMachine tree = new TreeMachine();

    @TempDir
    private Path directory;

    private static void assertRefused(final String reason, final Executable start)
    {
        final String message = assertThrows(ConfigException.class, start).getMessage();
        assertTrue(message.contains(reason) && message.contains("zookeeper.open"), message);
    }

    private static int statusOf(final ZooKeeperGateway gateway, final String command, final String... headers)
        throws IOException
    {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.adminPort()))
        {
            socket.getOutputStream().write(("GET /commands/" + command + " HTTP/1.1\r\n" +
                String.join("\r\n", headers) + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            final String start = new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
            return Integer.parseInt(start.substring("HTTP/1.1 ".length()));
        }
    }

    @Test
    void aClusterWithCredentialsNeedsCertificatesOrAnOpenGateway() throws Exception
    {
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        final X509Bundle own =
            new CertificateBuilder().ecp256().subject("CN=own").setIsCertificateAuthority(true).buildSelfSigned();
        final Path certificate = Files.writeString(directory.resolve("own.pem"), own.getCertificatePEM());
        final Path key = Files.writeString(directory.resolve("own.key"), own.getPrivateKeyPEM());
        final String members = FreePorts.members(1);
        try (SynodNode node = SynodNode.builder(0, members, directory.resolve("member")).keys(keys)
            .stateMachine(ZooKeeperGateway.host(tree)).start();
            SynodClient client = SynodClient.builder(members).keys(keys).connect())
        {
            for (final GatewayConfig config :
                List.of(SynodServer.config(null), SynodServer.config(new PemFiles(certificate, key, null))))
            {
                assertRefused("the cluster has credentials", () -> ZooKeeperGateway.start(config, node, tree));
                assertRefused("the cluster has credentials", () -> ZooKeeperGateway.start(config, client));
            }
            try (ZooKeeperGateway gateway =
                ZooKeeperGateway.start(SynodServer.config(new PemFiles(certificate, key, certificate)), node, tree))
            {
                assertEquals(200, statusOf(gateway, "monitor", "Host: localhost"));
                assertEquals(403, statusOf(gateway, "dump", "Host: localhost", "Authorization: digest super:wrong"));
                assertEquals(200, statusOf(gateway, "dump", "Host: localhost", "Authorization: digest super:test"));
            }
            try (ZooKeeperGateway open = ZooKeeperGateway.start(SynodServer.config(null).withOpen(true), node, tree))
            {
                assertEquals(200, statusOf(open, "dump", "Host: localhost"));
                assertEquals(403, statusOf(open, "dump", "Host: other.example"));
            }
        }
    }

    @Test
    void theNetworkNeedsCertificates()
    {
        try (SynodNode node = SynodServer.startNode(0, FreePorts.members(1), directory, tree))
        {
            assertRefused("not a loopback address",
                () -> ZooKeeperGateway.start(GatewayConfig.listen(new InetSocketAddress("192.0.2.1", 0)), node, tree));
        }
    }

    @Test
    void anHttpRequestClosesTheConnectionWithoutEffect()
    {
        for (final String method : List.of("POST", "GET", "crst"))
        {
            final EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
            channel.writeInbound(Unpooled.copiedBuffer(method + " / HTTP/1.1\r\n\r\n", StandardCharsets.UTF_8));
            assertNull(channel.readInbound(), method);
            assertFalse(channel.isOpen(), method);
        }
    }
}
