// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;
import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.zookeeper.command.ZooKeeperCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code synod zookeeper --id} and {@code synod node} run the same server, with the same options. */
@Timeout(value = 90, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("once")
class ZooKeeperLauncherTest
{
    @TempDir
    private Path directory;

    private final String members = FreePorts.members(1);
    private final StringBuilder printed = new StringBuilder();
    private Process process;

    @AfterEach
    void kill() throws InterruptedException
    {
        if (process != null)
        {
            process.destroyForcibly().waitFor();
        }
    }

    private void start(final String... args) throws IOException
    {
        process = JavaProcess.small(List.of("-Xmx160m"), ZooKeeperCommand.class, args).start();
    }

    private String optionsOfMember(final String... more)
    {
        return "memberId=0\nmembers=" + members + "\ndataDirectory=" + directory.resolve("member") + "\n" +
            String.join("\n", more);
    }

    private String writeOptions(final String... more) throws IOException
    {
        return Files.writeString(directory.resolve("options"), optionsOfMember(more)).toString();
    }

    private String awaitLine(final BufferedReader stream, final String part) throws IOException
    {
        String line;
        do
        {
            line = stream.readLine();
            assertNotNull(line, () -> "no '" + part + "' in:\n" + printed);
            printed.append(line).append('\n');
        }
        while (!line.contains(part));
        return line;
    }

    private BufferedReader out()
    {
        return process.inputReader(StandardCharsets.UTF_8);
    }

    private BufferedReader err()
    {
        return process.errorReader(StandardCharsets.UTF_8);
    }

    private static int portIn(final String line)
    {
        final Matcher port = Pattern.compile("127\\.0\\.0\\.1:(\\d+)").matcher(line);
        assertTrue(port.find(), line);
        return Integer.parseInt(port.group(1));
    }

    private void hangUp()
    {
        assertTrue(JavaProcess.isDone("sh", "-c", "kill -HUP " + process.pid()));
    }

    private void assertStopsCleanly() throws InterruptedException
    {
        process.toHandle().destroy();
        assertEquals(0, process.waitFor());
    }

    @Test
    void theGatewaysCommandLogsLeadersAndAuditLinesAndReloads() throws Exception
    {
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        start("zookeeper", "--id", "0", "--dir", directory.resolve("member").toString(), "--keys", keys.toString(),
            "--config", writeOptions("retention.age=600min"), "--listen", "127.0.0.1:0",
            "--max-session-timeout", "90s", "--set", "zookeeper.open=true");
        final String first = out().readLine();
        assertTrue(first.startsWith("synod zookeeper: listening on 127.0.0.1:"), first);
        try (WireClient client = new WireClient(ServerProcess.awaitServing(portIn(first)), 100_000, 0, new byte[16], 0))
        {
            assertEquals(90_000, client.timeoutMs);
        }
        awaitLine(err(), "this member leads, ballot");

        final ClientConfig open = SynodClient.builder(members).config();
        try (ClusterAdmin admin = open.withTransport(open.transport().withKeys(keys.toString())).connectAdmin())
        {
            assertTrue(admin.takeSnapshot(0, Duration.ofSeconds(30)).isPresent());
        }
        awaitLine(err(), "INFO    member 0: audit: ");

        writeOptions("retention.age=900min", "priority=1", "zookeeper.superDigest=" + SynodServer.SUPER_DIGEST);
        hangUp();
        awaitLine(err(), "priority=1 needs a restart");
        awaitLine(err(), "retention.age=15h is now in effect");
        awaitLine(err(), "zookeeper.superDigest=(hidden) needs a restart");
        assertFalse(printed.toString().contains(SynodServer.SUPER_DIGEST), printed::toString);
        assertStopsCleanly();
    }

    @Test
    void aNodeHasASuperDigest() throws Exception
    {
        start("node", "--config", writeOptions("zookeeper.superDigest=" + SynodServer.SUPER_DIGEST),
            "--zookeeper", "127.0.0.1:0");
        final int port = portIn(awaitLine(out(), "ZooKeeper's clients connect to"));
        try (WireClient client = new WireClient(ServerProcess.awaitServing(port)))
        {
            assertEquals(TreeError.OK, client.call(OpCode.CREATE, new RecordWriter().writeText("/private")
                .writeBytes(new byte[]{7}).writeAcl(List.of(new Acl(Acl.CREATE, Identity.ANYONE))).writeInt(0))
                .error());
            assertEquals(TreeError.NO_AUTH, readPrivate(client));
            client.call(OpCode.AUTH, new RecordWriter().writeInt(0).writeText("digest").writeText("super:test"));
            assertEquals(TreeError.OK, readPrivate(client));
        }
        assertStopsCleanly();
    }

    private static int readPrivate(final WireClient client) throws IOException
    {
        return client.call(OpCode.GET_DATA, new RecordWriter().writeText("/private").writeBoolean(false)).error();
    }

    /** This is the command line of the packaged service. */
    @Test
    void theOptionsFileEnablesAndConfiguresTheGateway() throws Exception
    {
        start("node", "--service", "--config", writeOptions(
            "zookeeper.listen=127.0.0.1:0", "zookeeper.maxSessionTimeout=2min", "zookeeper.allowedWords=ruok, mntr"));
        final int port = portIn(awaitLine(out(), "ZooKeeper's clients connect to"));
        try (WireClient client = new WireClient(ServerProcess.awaitServing(port), 500_000, 0, new byte[16], 0))
        {
            assertEquals(120_000, client.timeoutMs);
        }
        assertEquals("imok", ServerProcess.askPatiently(port, "ruok"));
        final String refusal = ServerProcess.askPatiently(port, "envi");
        assertTrue(refusal.contains("whitelist"), refusal);
        assertStopsCleanly();
    }

    /** The options file is a named pipe, which holds the server at the very beginning of its startup. */
    @Test
    void aHangupDuringStartupIsServedAfterwards() throws Exception
    {
        final Path file = directory.resolve("options");
        assumeTrue(JavaProcess.isDone("mkfifo", file.toString()), "needs mkfifo");
        start("node", "--config", file.toString());
        try (OutputStream pipe = Files.newOutputStream(file))
        {
            Files.move(Files.writeString(directory.resolve("next"), optionsOfMember("retention.age=5min")), file,
                StandardCopyOption.REPLACE_EXISTING);
            hangUp();
            pipe.write(optionsOfMember().getBytes(StandardCharsets.UTF_8));
        }
        awaitLine(out(), "retention.age=5min is now in effect");
        assertStopsCleanly();
    }
}
