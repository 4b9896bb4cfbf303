// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.etcd.command.EtcdCommand;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.protocol.ConfigException;
import io.synod.store.StoreMachine;
import io.synod.testkit.JavaProcess;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** With default settings, the keys are safe from anonymous clients, web pages and other local users. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class StrangersTest
{
    private static final GatewayConfig LOCAL = GatewayConfig
        .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).withPasswordCost(SynodServer.LOWEST_COST);

    @TempDir
    private Path directory;

    private static void assertStarts(final String start, final String text)
    {
        assertTrue(text.startsWith(start), text);
    }

    private static void assertRefused(final String reason, final GatewayConfig config, final OrderedLog log)
    {
        final String message = assertThrows(ConfigException.class, () -> EtcdGateway.start(config, log)).getMessage();
        assertTrue(message.contains(reason) && message.contains("etcd.open"), message);
    }

    @Test
    void aClusterWithCredentialsServesOnlyClientsThatLogIn() throws Exception
    {
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        final String members = FreePorts.members(1);
        try (SynodNode node = SynodNode.builder(0, members, directory.resolve("member")).keys(keys)
            .stateMachine(new StoreMachine()).start();
            SynodClient client = SynodClient.builder(members).keys(keys).connect())
        {
            assertRefused("the cluster has credentials", LOCAL, node);
            assertRefused("the cluster has credentials", LOCAL, client);
            try (EtcdGateway gateway = EtcdGateway.start(LOCAL.withRootPassword("top"), node);
                EtcdGateway another = EtcdGateway.start(LOCAL.withRootPassword("unused"), client);
                EtcdGateway open = EtcdGateway.start(LOCAL.withOpen(true), node);
                Caller caller = new Caller(gateway.port());
                Caller ofAnother = new Caller(another.port());
                Caller ofOpen = new Caller(open.port()))
            {
                assertStarts("INVALID_ARGUMENT", caller.call("KV/Range key: 'a'"));
                ofAnother.callAll("root:top KV/Put key: 'a'");
                assertStarts("FAILED_PRECONDITION", caller.call("root:top Auth/AuthDisable"));

                ofOpen.callAll("root:top Auth/AuthDisable", "KV/Range key: 'a'");
                for (final String call : List.of("KV/Range key: 'a'", "KV/Range key: 'a' serializable: true",
                    "KV/Put key: 'b'", "Lease/LeaseGrant TTL: 5", "Auth/UserAdd name: 'mine'", "Auth/AuthEnable"))
                {
                    assertStarts("UNAUTHENTICATED", caller.call(call));
                }
                assertStarts("HTTP/1.1 503", send(gateway, "GET /health", "127.0.0.1", null));
            }
        }
    }

    @Test
    void aSecretCountsAsCredentialsAlsoForANamedLog() throws Exception
    {
        final String members = FreePorts.members(1);
        try (SynodNode node = SynodNode.builder(0, members, directory).option("namedLogs", "true")
            .option("secret", "uQ3mZk8Vx1Rb7TnY5cWd2LpH9sJf4GaE").start())
        {
            node.logs().create("keys", LogOptions.defaults().withMachine("store")).get();
            assertRefused("the cluster has credentials", LOCAL, node.log("keys"));
        }
    }

    @Test
    void theNetworkNeedsALoginAndADirectory() throws Exception
    {
        try (SynodServer server = SynodServer.start(directory))
        {
            assertRefused("not a loopback address",
                GatewayConfig.listen(new InetSocketAddress("192.0.2.1", 0)), server.node());
        }
        assertUsageError("name a directory with --dir", "--listen", "192.0.2.1:2379", "--open");
        assertUsageError("--keys needs --members", "--keys", "cluster.keys");
    }

    private static void assertUsageError(final String text, final String... arguments) throws Exception
    {
        final Process process =
            JavaProcess.small(List.of(), EtcdCommand.class, arguments).redirectErrorStream(true).start();
        try
        {
            final String line = process.inputReader(StandardCharsets.UTF_8).readLine();
            assertTrue(line.contains(text), line);
            assertEquals(2, process.waitFor());
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    /** Sends what a browser would, with a body that names the key {@code a}. */
    private static String send(final EtcdGateway gateway, final String call, final String host, final String origin)
        throws IOException
    {
        final String body = "{\"key\":\"YQ==\"}";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port()))
        {
            socket.getOutputStream().write((call + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n" +
                (origin == null ? "" : "Origin: " + origin + "\r\n") + "Content-Type: text/plain\r\n" +
                "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void webPagesNeedAListedOriginAndHost() throws Exception
    {
        final String put = "POST /v3/kv/put";
        try (SynodServer server = SynodServer.start(directory);
            EtcdGateway listed = server.anotherGateway(
                LOCAL.withOrigins(Set.of("http://app.example")).withHosts(Set.of("etcd.example")));
            Caller caller = new Caller(server.port()))
        {
            for (final EtcdGateway gateway : List.of(server.gateway(), listed))
            {
                for (final String call : List.of(put, "OPTIONS /v3/kv/put", "GET /v3/watch", "GET /metrics"))
                {
                    assertStarts("HTTP/1.1 403", send(gateway, call, "127.0.0.1", "https://other.example"));
                }
                assertStarts("HTTP/1.1 403", send(gateway, put, "127.0.0.1", "null"));
                assertStarts("HTTP/1.1 403", send(gateway, put, "other.example:2379", null));
                assertStarts("HTTP/1.1 200", send(gateway, "GET /version", "other.example:2379", null));
            }
            assertFalse(caller.call("KV/Range key: 'a'").contains("count"), "no put has run");
            final String allowed = send(listed, put, "etcd.example:2379", "http://app.example");
            assertStarts("HTTP/1.1 200", allowed);
            assertTrue(allowed.contains("access-control-allow-origin: http://app.example"), allowed);
        }
    }

    @Test
    void onlyItsOwnerCanReadAnExport() throws Exception
    {
        final Path file = directory.resolve("export");
        Files.setPosixFilePermissions(
            Files.createFile(directory.resolve("export.part")), PosixFilePermissions.fromString("rw-r--r--"));
        try (SynodServer server = SynodServer.start(directory))
        {
            final String endpoint = "--endpoint=127.0.0.1:" + server.port();
            assertEquals(2, EtcdCommand.execute("export", file.toString(), endpoint, "--user=root:top"));
            assertEquals(0, EtcdCommand.execute("export", file.toString(), endpoint));
        }
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
}
