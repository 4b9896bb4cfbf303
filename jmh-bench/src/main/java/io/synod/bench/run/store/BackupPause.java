// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.bench.load.RunFailure;
import io.synod.bench.system.ClusterSetup;
import io.synod.testkit.JavaProcess;

/** Measures how long a backup pauses the commits of a store under load. Runs {@code synod backup} in a new JVM. */
record BackupPause(ClusterSetup setup)
{
    private static final int ROUNDS = 3;
    private static final int IN_FLIGHT = 32;
    private static final int LIMIT_SECONDS = 600;

    private static final String TOOL = System.getProperty("synod.bench.tool", "./synod");

    /** Takes several backups of a store while requests are in flight, and returns the result as a sentence. */
    String measure(final String store, final Supplier<CompletableFuture<?>> request) throws InterruptedException
    {
        // The synod script may have to build the project on its first call. Keep that time out of the measurement.
        run(List.of(TOOL, "--version"));
        final List<String> command = new ArrayList<>(List.of(TOOL, "backup", setup.directory() + "/backup",
            "--replace", "--log", store, "--members", "0=127.0.0.1:" + setup.port(0)));
        if (setup.options().containsKey("keys"))
        {
            command.addAll(List.of("--keys", setup.options().get("keys")));
        }
        final StringJoiner pauses = new StringJoiner(", ");
        final StringJoiner longest = new StringJoiner(", ");
        for (int round = 0; round < ROUNDS; round++)
        {
            final ClosedLoops loops = new ClosedLoops(IN_FLIGHT, 0, LIMIT_SECONDS, request);
            try
            {
                run(command);
            }
            finally
            {
                loops.stop();
            }
            pauses.add(Long.toString(Math.round(loops.await().longestPauseMs())));
            longest.add(Long.toString(Math.round(loops.longestMs())));
        }
        return ROUNDS + " backups with " + IN_FLIGHT + " transactions in flight: commits pause for " + pauses +
            " ms, and the longest transaction takes " + longest + " ms.";
    }

    private void run(final List<String> command)
    {
        final JavaProcess process = new JavaProcess(String.join(" ", command), setup.directory().resolve("backup.log"));
        process.start(new ProcessBuilder(command));
        if (!process.awaitEnd(LIMIT_SECONDS) || process.process().exitValue() != 0)
        {
            throw new RunFailure("the backup has failed: " + process);
        }
    }
}
