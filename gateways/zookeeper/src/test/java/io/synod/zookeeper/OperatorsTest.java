// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.tree.Acl;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What operators see of a server: in the form in which a real ZooKeeper says it. */
class OperatorsTest
{
    private static final int EPHEMERAL = 1;
    private static final int LIMIT_MS = 10_000;

    @TempDir
    private static Path directory;

    private static RealServer real;
    private static SynodServer synod;
    private static WireClient ofReal;
    private static WireClient ofSynod;

    @BeforeAll
    static void start() throws Exception
    {
        real = RealServer.start(directory.resolve("real"));
        synod = SynodServer.start(directory);
        ofReal = newClient(real.port());
        ofSynod = newClient(synod.port());
    }

    @AfterAll
    static void stop() throws IOException
    {
        ofReal.close();
        ofSynod.close();
        synod.close();
        real.close();
    }

    /** It has a node that ends with it, and watches that and another one. */
    private static WireClient newClient(final int port) throws IOException
    {
        final WireClient client = new WireClient(port);
        assertEquals(TreeError.OK, client.call(OpCode.CREATE, new RecordWriter().writeText("/mine")
            .writeBytes(new byte[1]).writeAcl(Acl.OPEN).writeInt(EPHEMERAL)).error());
        client.call(OpCode.EXISTS, new RecordWriter().writeText("/mine").writeBoolean(true));
        client.call(OpCode.EXISTS, new RecordWriter().writeText("/missing").writeBoolean(true));
        client.call(OpCode.GET_CHILDREN, new RecordWriter().writeText("/").writeBoolean(true));
        return client;
    }

    private static String ask(final int port, final String word) throws IOException
    {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port))
        {
            socket.setSoTimeout(LIMIT_MS);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    /** All but numbers, and what each server says of itself, in the order of the alphabet. */
    private static String formOf(final String answer)
    {
        return answer.lines().map(line -> line.replaceFirst("version: .*", "version:").replaceFirst("Dir=.*", "Dir=")
            .replaceFirst("lop=[A-Z]*", "lop=")
            .replaceAll("0x[0-9a-f]+", "#").replaceAll("-?[0-9][0-9.]*", "#")).sorted()
            .collect(Collectors.joining("\n"));
    }

    @Test
    void wordsAreAnsweredInTheSameForm() throws IOException
    {
        for (final String word : List.of(
            "ruok", "isro", "conf", "dirs", "srvr", "stat", "cons", "wchs", "wchc", "wchp", "gtmk", "srst", "crst"))
        {
            assertEquals(formOf(ask(real.port(), word)), formOf(ask(synod.port(), word)), word);
        }
        assertEquals(ask(real.port(), "hash"), ask(synod.port(), "hash"));
        assertEquals(ask(real.port(), "wchs"), ask(synod.port(), "wchs"));
    }

    private static Set<String> names(final String figures)
    {
        return figures.lines().map(line -> line.split("\t")[0]).collect(Collectors.toSet());
    }

    @Test
    void figuresHaveTheSameNames() throws IOException
    {
        final Set<String> unknown = names(ask(synod.port(), "mntr"));
        assertTrue(unknown.size() > 10, unknown::toString);
        unknown.removeAll(names(ask(real.port(), "mntr")));
        assertEquals(Set.of(), unknown);
    }

    @Test
    void sessionsAreListedWithTheirNodes() throws IOException
    {
        for (final int port : new int[]{real.port(), synod.port()})
        {
            final String dump = ask(port, "dump");
            assertTrue(dump.contains("ephemeral nodes dump:\nSessions with Ephemerals (1):\n0x"), dump);
            assertTrue(dump.contains(":\n\t/mine\nConnections dump:\n"), dump);
        }
        assertTrue(ask(synod.port(), "dump").contains(
            Long.toHexString(ofSynod.session) + "\t" + WireClient.LONG_TIMEOUT_MS + "ms\n"));
    }

    @Test
    void membersAreNotChangedByClients() throws IOException
    {
        final RecordWriter request =
            new RecordWriter().writeText(null).writeText(null).writeText("server.1=a:1:2").writeLong(-1);
        assertEquals(ofReal.call(OpCode.RECONFIG, request).error(), ofSynod.call(OpCode.RECONFIG, request).error());
    }

    private static HttpResponse<String> request(final String method, final String path) throws Exception
    {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + synod.adminPort() + path))
            .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void assertHas(final String answer, final String... parts)
    {
        Stream.of(parts).forEach(part -> assertTrue(answer.contains(part), () -> part + " in " + answer));
    }

    @Test
    void theSameIsThereOverHttp() throws Exception
    {
        final String session = Long.toString(ofSynod.session);
        assertEquals("{\"command\":\"ruok\",\"error\":null}\n", request("GET", "/commands/ruok").body());
        assertEquals("{\"read_only\":false,\"command\":\"is_read_only\",\"error\":null}\n",
            request("GET", "/commands/isro").body());
        assertEquals("{\"num_connections\":1,\"num_paths\":2,\"num_total_watches\":2,\"command\":\"watch_summary\"," +
            "\"error\":null}\n", request("GET", "/commands/watch_summary").body());
        assertHas(request("GET", "/commands/watches").body(),
            "{\"session_id_to_watched_paths\":{\"" + session + "\":[\"/mine\",\"/missing\"]}");
        assertHas(request("GET", "/commands/watches_by_path").body(), "{\"/mine\":[" + session + "],\"/missing\":");
        assertHas(request("GET", "/commands/stat").body(), "\"server_stats\":{", "\"server_state\":\"standalone\"",
            "\"node_count\":5", "\"connections\":[{\"remote_socket_address\":\"127.0.0.1:", "\"command\":\"stats\"");
        assertHas(request("GET", "/commands/monitor").body(), "\"znode_count\":5", "\"ephemerals_count\":1");
        assertHas(request("GET", "/commands/connections").body(), "\"session_id\":" + session,
            "\"last_operation\":\"", "\"secure_connections\":[]");
        assertHas(request("GET", "/commands/configuration").body(), "{\"client_port\":" + synod.port() + ",",
            "\"min_session_timeout\":4000", "\"max_session_timeout\":" + WireClient.LONG_TIMEOUT_MS);
        assertHas(request("GET", "/commands/leader").body(), "{\"is_leader\":true,\"leader_id\":0,");
        assertHas(request("GET", "/commands/dump").body(), "{\"" + session + "\":[\"/mine\"]}");
        assertHas(request("GET", "/commands/environment").body(), "\"zookeeper.version\":\"3.9.6");
        assertHas(request("GET", "/commands/dirs").body(), "{\"datadir_size\":", "\"logdir_size\":");
        assertHas(request("GET", "/commands").body(), "<a href=\"/commands/watch_summary\">watch_summary</a>");
    }

    @Test
    void nothingCanBeChangedOverHttp() throws Exception
    {
        assertEquals(405, request("POST", "/commands/restore").statusCode());
        for (final String name : List.of("restore", "snapshot", "shed_connections", "stat_reset", "set_trace_mask"))
        {
            assertEquals("{\"command\":\"" + name + "\",\"error\":\"Unknown command: " + name + "\"}\n",
                request("GET", "/commands/" + name).body());
        }
        assertEquals(404, request("GET", "/other").statusCode());
    }
}
