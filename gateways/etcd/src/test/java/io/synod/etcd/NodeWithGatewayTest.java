// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.etcd.command.EtcdCommand;
import io.synod.machines.MachineLog;
import io.synod.node.SynodClient;
import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;
import io.synod.tree.TreeMachine;
import io.synod.tree.TreeRequest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code synod node --etcd}, as the jar with the gateway runs it. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("once")
class NodeWithGatewayTest
{
    private static final String LISTENING = "etcd's clients connect to 127.0.0.1:";

    @TempDir
    private Path directory;

    private final String members = FreePorts.members(1);

    private Process start(final String address) throws IOException
    {
        return JavaProcess.small(List.of("-Xmx512m"), EtcdCommand.class,
            "node", "--id", "0", "--members", members, "--dir",
            directory.resolve("member").toString(), "--until-stdin-closes", "--etcd", address,
            "--client-urls", "0=http://10.0.0.1:2379").redirectErrorStream(true).start();
    }

    @Test
    void aMemberServesThemBesideItsOwnClients() throws Exception
    {
        final Process process = start("127.0.0.1:0");
        try (BufferedReader out =
            new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)))
        {
            String line = out.readLine();
            while (line != null && !line.contains(LISTENING))
            {
                line = out.readLine();
            }
            assertNotNull(line, "it listens");
            try (Caller caller = new Caller(Integer.parseInt(line.substring(line.lastIndexOf(':') + 1))))
            {
                assertEquals("header { revision: 2 }", caller.call("KV/Put key: \"a\" value: \"1\""));
                final String list = caller.call("Cluster/MemberList");
                assertTrue(list.contains("clientURLs: \"http://10.0.0.1:2379\""), list);
            }
            assertHasTree();
            process.getOutputStream().close();
            assertTrue(out.lines().anyMatch(last -> last.endsWith("stopped cleanly")), "it says that it has stopped");
            assertEquals(0, process.waitFor(), "exit code");
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    /** Other members may serve ZooKeeper's clients, and this one must know what those do. */
    private void assertHasTree() throws Exception
    {
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final byte[] answer = MachineLog.of(client, TreeMachine.NAME)
                .submit(TreeRequest.hello(new TreeRequest.Origin(1, 1))).get();
            assertEquals(1, TreeRequest.Position.read(answer).step());
        }
    }

    /** Its standard output still begins with the line that scripts wait for. */
    @Test
    void theGatewaysCommandLogsLeadersAndKeepsItsCommandLimit() throws Exception
    {
        final Path log = directory.resolve("log");
        final Process process = JavaProcess.small(List.of("-Xmx512m"), EtcdCommand.class,
            "etcd", "--id", "0", "--members", members, "--dir", directory.resolve("member").toString(),
            "--listen", "127.0.0.1:0", "--set", "limits.maxSessions=100").redirectError(log.toFile()).start();
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8))
        {
            final String first = out.readLine();
            final Matcher port = Pattern.compile("synod etcd: listening on 127.0.0.1:(\\d+)\\. Try: .*").matcher(first);
            assertTrue(port.matches(), first);
            try (Caller caller = new Caller(Integer.parseInt(port.group(1))))
            {
                assertEquals("header { revision: 2 }",
                    caller.call("KV/Put key: \"a\" value: \"" + "x".repeat(1400 << 10) + "\""));
            }
            process.toHandle().destroy();
            assertEquals(0, process.waitFor(), "exit code");
            final String logged = Files.readString(log);
            assertTrue(logged.contains("this member leads, ballot"), logged);
        }
        finally
        {
            process.destroyForcibly();
        }
    }
}
