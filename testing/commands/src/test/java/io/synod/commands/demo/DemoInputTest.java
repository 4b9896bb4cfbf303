// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.testkit.ClusterLauncher;
import io.synod.tools.cli.LineFeed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The source of the demo's commands, and the directory of its members' media drivers. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class DemoInputTest
{
    @Test
    void linesPipedInLateReplaceTheGeneratedCommands() throws IOException
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        final PipedOutputStream typed = new PipedOutputStream();
        final LineFeed lines = LineFeed.of(new PipedInputStream(typed));
        final DemoInput commands = new DemoInput(lines, true);
        assertTrue(text(commands).startsWith("transfer 1:"));
        assertFalse(commands.isMoreToCome());
        typed.write("line\n".getBytes(StandardCharsets.US_ASCII));
        typed.flush();
        while (lines.waiting() == 0)
        {
            idle.idle();
        }
        assertTrue(commands.isMoreToCome());
        assertEquals("line", text(commands));
        assertNull(commands.next());
        assertTrue(commands.isMoreToCome());
        assertFalse(commands.isEnded());
        typed.close();
        while (!lines.isRead())
        {
            idle.idle();
        }
        assertTrue(commands.isEnded());
        assertFalse(commands.isMoreToCome());
    }

    @Test
    void driversUseTheTemporaryDirectoryIfSharedMemoryIsTooSmall() throws IOException
    {
        assertEquals(Path.of(System.getProperty("java.io.tmpdir")), ClusterLauncher.driverBase(1 << 24));
    }

    private static String text(final DemoInput commands)
    {
        return new String(commands.next(), StandardCharsets.US_ASCII);
    }
}
