// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.FakeClock;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Members, a node's own appender and a client go on after any step of the wall clock, and after a pause of their
 * process. The steps take libfaketime (Debian's package faketime), and are skipped without it.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-node")
@Tag("slow")
final class ClockStepsTest
{
    private static final int PAUSE_SECONDS = Boolean.getBoolean("synod.long") ? 150 : 3;

    /** More than a second of them: that is how often a media driver looks for the dead. */
    private static final long ROUNDS_NS = 2_500_000_000L;

    @TempDir
    private Path directory;

    private Process process;
    private BufferedReader lines;

    private ProcessBuilder newProcess()
    {
        return JavaProcess.small(List.of("-Xmx512m"), ClocksChild.class, directory.resolve("data").toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    private void start(final ProcessBuilder builder) throws IOException
    {
        process = builder.start();
        lines = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII));
        assertEquals(ClocksChild.ROUND, lines.readLine());
    }

    /** All appenders go round for a while. The child ends by itself if one gets no answer, or a member has ended. */
    private void awaitRounds() throws IOException
    {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < ROUNDS_NS)
        {
            assertEquals(ClocksChild.ROUND, lines.readLine());
        }
    }

    private void signal(final String name) throws IOException, InterruptedException
    {
        assertTrue(JavaProcess.isDone("kill", name, Long.toString(process.pid())));
    }

    @AfterEach
    void kill() throws InterruptedException
    {
        if (process != null)
        {
            process.destroyForcibly().waitFor();
        }
    }

    @BeforeAll
    static void isLeftOutInShortForm()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes this much");
    }

    @Test
    void goOnWhenTheWallClockIsSet() throws IOException
    {
        final Optional<FakeClock> clock = FakeClock.create(directory.resolve("offset"));
        Assumptions.assumeTrue(clock.isPresent(), "needs faketime");
        start(clock.orElseThrow().install(newProcess()));

        for (final int hours : new int[] {1, -1, 365 * 24, 0})
        {
            clock.orElseThrow().set(Duration.ofHours(hours));
            awaitRounds();
        }
    }

    /** As a machine that is suspended, or a process that is stopped: longer than every timeout in the long form. */
    @Test
    void goOnAfterAPauseOfTheirProcess() throws IOException, InterruptedException
    {
        start(newProcess());
        for (int i = 0; i < 2; i++)
        {
            awaitRounds();
            signal("-STOP");
            final long startNs = System.nanoTime();
            ProcessCluster.await(() -> "time goes by", TimeUnit.MINUTES.toNanos(5),
                () -> System.nanoTime() - startNs >= TimeUnit.SECONDS.toNanos(PAUSE_SECONDS));
            signal("-CONT");
        }
        awaitRounds();
    }
}
