// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;
import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A real gateway with an allow list and a short container check interval, and what its words reveal. */
@Tag("slow")
class GatewaySettingsTest
{
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;
    private static final List<String> WITH_PATHS = List.of("dump", "wchc", "wchp");

    @TempDir
    private static Path directory;

    private static SynodServer server;

    @BeforeAll
    static void start() throws IOException
    {
        server = SynodServer.startWith(directory, config -> config.withContainerCheckInterval(Duration.ofMillis(20))
            .withAllowedWords(List.of("ruok", " dump", "wchc", "wchp")));
        server.awaitServing();
    }

    @AfterAll
    static void stop()
    {
        server.close();
    }

    private static String ask(final String word)
    {
        return ServerProcess.askPatiently(server.port(), word);
    }

    private static String get(final String command, final String authorization) throws IOException
    {
        final URLConnection request =
            URI.create("http://127.0.0.1:" + server.adminPort() + "/commands/" + command).toURL().openConnection();
        if (authorization != null)
        {
            request.setRequestProperty("Authorization", authorization);
        }
        return new String(request.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void create(final WireClient client, final String path, final List<Acl> acl, final int mode)
        throws IOException
    {
        assertEquals(TreeError.OK, client.call(mode == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE,
            new RecordWriter().writeText(path).writeBytes(null).writeAcl(acl).writeInt(mode)).error());
    }

    private static RecordWriter watch(final String path)
    {
        return new RecordWriter().writeText(path).writeBoolean(true);
    }

    @Test
    void onlyListedWordsAndSrvrAreAnswered() throws IOException
    {
        assertEquals("imok", ask("ruok"));
        assertTrue(ask("srvr").contains("Mode: "));
        for (final String word : List.of("mntr", "conf", "srst", "stmk"))
        {
            assertEquals(word + " is not executed because it is not in the whitelist.\n", ask(word));
        }
        assertTrue(get("server_stats", null).contains("\"error\":null"));
        assertEquals("{\"command\":\"monitor\",\"error\":\"mntr is not executed because it is not in the " +
            "whitelist.\"}\n", get("monitor", null));
        for (final String command : List.of("config", "connections", "dirs", "env", "isro", "leader", "stats", "wchs"))
        {
            assertTrue(get(command, null).contains("not in the whitelist"), command);
        }
    }

    @Test
    void invalidSettingsAreRefused()
    {
        final GatewayConfig config = GatewayConfig.listen(null);
        assertTrue(assertThrows(ConfigException.class, () -> config.withAllowedWords(List.of("mnrt")))
            .getMessage().contains("'mnrt'"));
        assertFalse(config.withAllowedWords(List.of("*")).allowedWords.refuses("dump"));
        assertThrows(ConfigException.class, () -> config.withContainerCheckInterval(Duration.ZERO));
        assertThrows(ConfigException.class, () -> config.withContainerCheckInterval(Duration.ofSeconds(61)));
    }

    @Test
    void protectedPathsAreShownOnlyToThoseWhoMayReadThem() throws IOException
    {
        try (WireClient owner = new WireClient(server.port()))
        {
            owner.call(OpCode.AUTH, new RecordWriter().writeInt(0).writeText("digest").writeText("owner:pw"));
            final List<Acl> own = List.of(new Acl(Acl.ALL, new Identity("auth", "")));
            create(owner, "/private", own, 0);
            create(owner, "/private/open", Acl.OPEN, 0);
            create(owner, "/private/open/host", Acl.OPEN, EPHEMERAL);
            create(owner, "/private-leaf", own, EPHEMERAL);
            create(owner, "/public", Acl.OPEN, EPHEMERAL);
            for (final String path : List.of("/private/open/host", "/private/missing/x", "/private-leaf", "/public"))
            {
                owner.call(OpCode.EXISTS, watch(path));
            }
            for (final String word : WITH_PATHS)
            {
                for (final String answer : List.of(ask(word), get(word, null), get(word, "digest owner:wrong")))
                {
                    assertTrue(answer.contains("/public") && !answer.contains("private"), answer);
                }
                for (final String proof : List.of("digest owner:pw", "digest super:test"))
                {
                    final String answer = get(word, proof);
                    assertTrue(answer.contains("/private/open/host") && answer.contains("/private-leaf"), answer);
                }
            }
        }
    }

    @Test
    void aCallerThatClosesItsSendingSideGetsTheWholeAnswer() throws IOException
    {
        final String name = "/" + "w".repeat(100_000);
        final int count = 80;
        try (WireClient watcher = new WireClient(server.port()); Socket socket = new Socket())
        {
            for (int i = 0; i < count; i++)
            {
                watcher.call(OpCode.EXISTS, watch(name + i));
            }
            socket.setReceiveBufferSize(64 << 10);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            socket.getOutputStream().write("wchp\n".getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            assertEquals(count, new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).lines()
                .filter(line -> line.startsWith(name)).count());
        }
    }

    /** The members' own sweep would come only after a minute. */
    @Test
    @Timeout(40)
    void anEmptiedContainerIsDeletedEarly() throws IOException
    {
        try (WireClient client = new WireClient(server.port()))
        {
            create(client, "/box", Acl.OPEN, CONTAINER);
            create(client, "/box/item", Acl.OPEN, 0);
            client.call(OpCode.EXISTS, watch("/box"));
            client.call(OpCode.DELETE, new RecordWriter().writeText("/box/item").writeInt(-1));
            while (client.events.isEmpty())
            {
                client.ping();
            }
            assertEquals(TreeError.NO_NODE, client.call(OpCode.EXISTS, watch("/box")).error());
        }
    }
}
