// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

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

import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;
import io.synod.zookeeper.command.ZooKeeperCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The member of {@code synod zookeeper --id 0} has the options of a file, as {@code synod node}. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
class MemberOptionsTest
{
    @TempDir
    private Path directory;

    private static String awaitLine(final BufferedReader out, final String part) throws IOException
    {
        final StringBuilder before = new StringBuilder();
        String line = out.readLine();
        while (line != null && !line.contains(part))
        {
            before.append(line).append('\n');
            line = out.readLine();
        }
        assertNotNull(line, before::toString);
        return line;
    }

    @Test
    void theyAreReadAnewAtASignal() throws Exception
    {
        final Path file = directory.resolve("options");
        final String members = "members=" + FreePorts.members(1) + "\n";
        Files.writeString(file, members + "retention.age=600min\n");
        final Process process = JavaProcess.small(List.of("-Xmx160m"), ZooKeeperCommand.class,
            "zookeeper", "--id", "0", "--config", file.toString(), "--dir", directory.resolve("member").toString(),
            "--listen", "127.0.0.1:0", "--max-session-timeout", "90").redirectErrorStream(true).start();
        try (BufferedReader out =
            new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)))
        {
            final Matcher port = Pattern.compile("127\\.0\\.0\\.1:(\\d+)").matcher(awaitLine(out, "listening on"));
            assertTrue(port.find());
            try (WireClient client = new WireClient(Integer.parseInt(port.group(1)), 100_000, 0, new byte[16], 0))
            {
                assertEquals(90_000, client.timeoutMs);
            }
            Files.writeString(file, members + "retention.age=900min\npriority=1\n");
            assertEquals(0, new ProcessBuilder("kill", "-HUP", Long.toString(process.pid())).start().waitFor());
            assertEquals("synod zookeeper: goes on after SIGHUP, and has read the options of its member anew. These " +
                "need a restart: priority", awaitLine(out, "SIGHUP"));
            process.destroy();
            assertEquals(0, process.waitFor());
        }
        finally
        {
            process.destroyForcibly();
        }
    }
}
