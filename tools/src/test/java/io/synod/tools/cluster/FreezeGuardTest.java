// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.ConfigException;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
@EnabledOnOs(OS.LINUX)
final class FreezeGuardTest
{
    private static final int SECONDS = 3;
    private static final int KILLED = 128 + 9;

    private Process process;
    private ProcessHandle shell;

    @TempDir
    Path directory;

    /** A process whose main thread makes no progress, as during a long startup, until its input ends. */
    static final class Guarded
    {
        private Guarded()
        {
        }

        public static void main(final String[] args) throws Exception
        {
            FreezeGuard.start(Integer.toString(SECONDS));
            System.out.println();
            System.in.readAllBytes();
        }
    }

    private void start() throws Exception
    {
        process = JavaProcess.small(List.of(), Guarded.class).redirectError(directory.resolve("log").toFile()).start();
        assertEquals('\n', process.getInputStream().read());
        shell = process.children().findAny().orElseThrow();
    }

    @AfterEach
    void stop()
    {
        if (process != null)
        {
            process.destroyForcibly();
        }
    }

    @Test
    void killsAFrozenProcessButNotOneThatIsOnlyBusy() throws Exception
    {
        start();
        assertFalse(process.waitFor(SECONDS + 1, TimeUnit.SECONDS));

        assertTrue(JavaProcess.isDone("sh", "-c", "kill -STOP " + process.pid()));

        assertTrue(process.waitFor(1, TimeUnit.MINUTES));
        assertEquals(KILLED, process.exitValue());
        awaitEndOfShell();
        assertTrue(Files.readString(directory.resolve("log")).contains("was frozen for 3 s"));
    }

    @Test
    void endsWithItsProcess() throws Exception
    {
        start();
        process.getOutputStream().close();

        assertEquals(0, process.waitFor());
        awaitEndOfShell();
        assertFalse(Files.readString(directory.resolve("log")).contains("watchdog"));
    }

    /** In a container, nobody may reap the orphan. It then stays alive, but has no command any more. */
    private void awaitEndOfShell()
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        while (shell.info().command().isPresent())
        {
            idle.idle();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "-5", "30s", "010", "9999999"})
    void rejectsAnInvalidLimit(final String seconds)
    {
        assertTrue(assertThrows(ConfigException.class, () -> FreezeGuard.start(seconds)).getMessage()
            .startsWith("SYNOD_WATCHDOG_SECONDS=" + seconds));
    }
}
