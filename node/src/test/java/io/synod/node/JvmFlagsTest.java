// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Processes that were started without the flag. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class JvmFlagsTest
{
    @TempDir
    private Path directory;

    /** What a beginner starts. */
    static final class Beginner
    {
        private Beginner()
        {
        }

        /**
         * Launches a node, or makes a client.
         *
         * @param args members; and the directory for a node.
         */
        public static void main(final String[] args)
        {
            try (AutoCloseable log = args.length == 1 ?
                SynodClient.builder(args[0]).connect() :
                Nodes.start(Setups.of(0, args[0], Path.of(args[1]))))
            {
                System.out.println("has opened " + log);
            }
            catch (final Exception ex)
            {
                System.out.println(ex.getMessage());
            }
        }
    }

    @Test
    void aNodeNamesTheFlagThatIsMissing() throws IOException, InterruptedException
    {
        assertNamesFlag("0=127.0.0.1:1", directory.toString());
    }

    @Test
    void aClientNamesTheFlagThatIsMissing() throws IOException, InterruptedException
    {
        assertNamesFlag("0=127.0.0.1:1");
    }

    private static void assertNamesFlag(final String... args) throws IOException, InterruptedException
    {
        final List<String> command = new ArrayList<>(List.of(
            JavaProcess.java(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            "-cp", System.getProperty("java.class.path"), Beginner.class.getName()));
        command.addAll(List.of(args));
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains("add --add-opens java.base/jdk.internal.misc=ALL-UNNAMED to the java"), output);
    }
}
