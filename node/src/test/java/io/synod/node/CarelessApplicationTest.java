// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Runs the {@link CarelessApplication} in a heap of 128 MiB. A seed fixes the choices of each thread, but not how the
 * threads interleave. {@code -Dsynod.seed} sets the seed of the first round.
 */
@Tag("long-node")
@Tag("slow")
final class CarelessApplicationTest
{
    private static final int ROUNDS = LongForm.count(1, 120);
    private static final long SECONDS_PER_ROUND = 240;

    @Test
    @Timeout(value = 10, unit = TimeUnit.HOURS)
    void everyCommandHasTheBytesOfItsCall(@TempDir final Path directory)
    {
        final long seed = Long.getLong("synod.seed", ROUNDS > 1 || Boolean.getBoolean("synod.fresh") ?
            System.currentTimeMillis() : 1);
        System.out.println("careless application: -Dsynod.seed=" + seed + ", " + ROUNDS + " rounds");
        final JavaProcess child = new JavaProcess("the application", directory.resolve("output"));
        // With credentials, a flood must be encrypted, and only C2 uses the CPU's instructions for that.
        final List<String> options = List.of("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=4");
        child.start(JavaProcess.small(options, CarelessApplication.class,
            directory.resolve("members").toString(), Long.toString(seed), Integer.toString(ROUNDS)));
        try
        {
            child.expectExit();
            assertEquals(0, child.awaitExitCode(ROUNDS * SECONDS_PER_ROUND), child::output);
            child.output().lines().filter(line -> line.startsWith("seed ")).forEach(System.out::println);
        }
        finally
        {
            child.kill();
        }
    }
}
