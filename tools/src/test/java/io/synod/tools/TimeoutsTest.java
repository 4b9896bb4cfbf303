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

import io.synod.OrderedLog;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.cli.Exit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A command gives up after its {@code --timeout} even if the cluster stops halfway through. */
@Tag("slow")
@Tag("once")
final class TimeoutsTest
{
    /** The search for the separator is slower than reading, so the command always has a next line to send. */
    private static final byte[] LINE = ("x".repeat(30_000) + "=value\n").getBytes(StandardCharsets.US_ASCII);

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
            final Process produce = processes.pipe(
                "errors", "topic", "produce", "t", "--separator", "=", "--timeout", "5s", "--members", members);
            final CompletableFuture<Void> input = CompletableFuture.runAsync(() -> feed(produce.getOutputStream()));
            final OrderedLog partition = cluster.newClient().log("t/0");
            Processes.await("records are stored", () -> partition.endSequence().join() > 300);

            cluster.stop(0);

            assertEquals(Exit.UNREACHABLE, processes.awaitExit(produce, "errors"), () -> processes.log("errors"));
            assertTrue(produce.inputReader().lines().anyMatch("unknown"::equals));
            input.join();
        }
    }

    private static void feed(final OutputStream pipe)
    {
        try
        {
            while (true)
            {
                pipe.write(LINE);
            }
        }
        catch (final IOException ex)
        {
            // The command has exited.
            return;
        }
    }
}
