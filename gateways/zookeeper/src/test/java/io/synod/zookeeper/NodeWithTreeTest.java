// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;
import io.synod.tree.Acl;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.zookeeper.command.ZooKeeperCommand;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code synod node --zookeeper}, as the jar with the gateway runs it, alone and with {@code --etcd}. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
@Tag("slow")
class NodeWithTreeTest
{
    private static final String LISTENING = "ZooKeeper's clients connect to 127.0.0.1:";
    private static final String ETCD_LISTENING = "etcd's clients connect to 127.0.0.1:";
    /** Each gateway has a jar of its own, and the script {@code synod} puts the second one behind the first. */
    private static final Path ETCD = Path.of("..", "etcd", "target", "synod-etcd.jar");

    @TempDir
    private Path directory;

    private static int portOf(final BufferedReader out, final String listening) throws IOException
    {
        String line = out.readLine();
        while (line != null && !line.contains(listening))
        {
            line = out.readLine();
        }
        assertNotNull(line, "it listens");
        return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    }

    /** Does something with a member, which then ends in order. */
    private void run(final String members, final Use use) throws Exception
    {
        run(members, System.getProperty("java.class.path"), List.of("--zookeeper-max-session-timeout", "90s"), out ->
        {
            try (WireClient client = new WireClient(ServerProcess.awaitServing(portOf(out, LISTENING))))
            {
                assertEquals(90_000, client.timeoutMs);
                use.with(client);
            }
        });
    }

    private void run(
        final String members, final String classPath, final List<String> more, final Reading reading) throws Exception
    {
        final List<String> arguments = new ArrayList<>(List.of("node", "--id", "0", "--members", members,
            "--dir", directory.resolve("member").toString(), "--until-stdin-closes", "--zookeeper", "127.0.0.1:0"));
        arguments.addAll(more);
        final Process process = JavaProcess.command(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
            classPath, ZooKeeperCommand.class.getName(), arguments.toArray(String[]::new))
            .redirectErrorStream(true).start();
        try (BufferedReader out =
            new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)))
        {
            reading.accept(out);
            process.getOutputStream().close();
            assertEquals(0, process.waitFor(), () -> String.join("\n", out.lines().toList()));
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    /** Gets what the member prints. */
    private interface Reading
    {
        void accept(BufferedReader out) throws Exception;
    }

    /** What is done with a client. */
    private interface Use
    {
        void with(WireClient client) throws IOException;
    }

    @Test
    void nodesAreThereAfterARestart() throws Exception
    {
        final String members = FreePorts.members(1);
        run(members, client -> assertEquals(TreeError.OK, client.call(OpCode.CREATE, node("/kept")).error()));
        run(members, client -> assertArrayEquals(new byte[]{7}, client.call(OpCode.GET_DATA,
            new RecordWriter().writeText("/kept").writeBoolean(false)).body().readBytesOrNull()));
    }

    private static String ask(final int port, final String call, final String body) throws Exception
    {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/v3/" + call)).POST(HttpRequest.BodyPublishers.ofString(body))
            .build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private static RecordWriter node(final String path)
    {
        return new RecordWriter().writeText(path).writeBytes(new byte[]{7}).writeAcl(Acl.OPEN).writeInt(0);
    }

    /** Both kinds of clients write, and find it again behind a restart, each alone. */
    @Test
    void etcdsClientsUseTheSameMembers() throws Exception
    {
        assumeTrue(Files.exists(ETCD), "needs the etcd gateway: ./mvnw package -pl gateways/etcd -am");
        final String members = FreePorts.members(1);
        final String both = System.getProperty("java.class.path") + File.pathSeparator + ETCD;
        final String key = "{\"key\":\"a2V5\"}";
        run(members, both, List.of("--etcd", "127.0.0.1:0"), out ->
        {
            final int etcd = portOf(out, ETCD_LISTENING);
            try (WireClient client = new WireClient(ServerProcess.awaitServing(portOf(out, LISTENING))))
            {
                for (int i = 0; i < 20; i++)
                {
                    final String put = ask(etcd, "kv/put", "{\"key\":\"a2V5\",\"value\":\"AAA=\"}");
                    assertTrue(put.contains("revision"), put);
                    assertEquals(TreeError.OK, client.call(OpCode.CREATE, node("/n" + i)).error());
                }
            }
        });
        run(members, both, List.of("--etcd", "127.0.0.1:0"), out ->
        {
            final String found = ask(portOf(out, ETCD_LISTENING), "kv/range", key);
            assertTrue(found.contains("\"version\":\"20\""), found);
            try (WireClient client = new WireClient(ServerProcess.awaitServing(portOf(out, LISTENING))))
            {
                assertEquals(TreeError.NODE_EXISTS, client.call(OpCode.CREATE, node("/n19")).error());
            }
        });
    }
}
