// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A command gives up after its {@code --timeout} even if the cluster stops halfway through. */
@Tag("slow")
@Tag("once")
final class TimeoutsTest
{
    private static final byte[] LINE = ("x".repeat(500_000) + "\n").getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path directory;

    @Test
    void produceGivesUpAlthoughItsInputExceedsTheClientsQueue() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(1)::option).namedLogs().start();
            Processes processes = new Processes(directory))
        {
            final String members = cluster.members();
            assertEquals(0,
                Processes.synod("topic", "create", "t", "--partitions", "1", "--members", members).exitCode());
            final Process produce =
                processes.pipe("errors", "topic", "produce", "t", "--timeout", "5s", "--members", members);
            write(produce.getOutputStream(), 1);
            assertEquals("0  1", produce.inputReader().readLine(), () -> processes.log("errors"));

            cluster.stop(0);
            // The queue holds a sixteenth of the heap.
            final CompletableFuture<Void> input =
                CompletableFuture.runAsync(() -> write(produce.getOutputStream(), 100));

            assertEquals(Exit.UNREACHABLE, processes.awaitExit(produce, "errors"), () -> processes.log("errors"));
            assertEquals("unknown", produce.inputReader().readLine());
            input.join();
        }
    }

    private static void write(final OutputStream pipe, final int lines)
    {
        try
        {
            for (int i = 0; i < lines; i++)
            {
                pipe.write(LINE);
                pipe.flush();
            }
        }
        catch (final IOException ex)
        {
            // The command has exited without reading all of its input.
            return;
        }
    }
}
