// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
final class StandardOutputTest
{
    /** Starts a thread that would keep the JVM alive, and then runs out of memory. */
    @CommandLine.Command(name = "failing")
    static final class Failing implements Runnable
    {
        public static void main(final String[] args)
        {
            System.exit(StandardOutput.execute(() -> new CommandLine(new Failing()), args));
        }

        @Override
        public void run()
        {
            new Thread(new Semaphore(0)::acquireUninterruptibly).start();
            throw new OutOfMemoryError("Java heap space");
        }
    }

    @Test
    void anErrorEndsTheProcessWithTheExitCodeOfAFault(@TempDir final Path directory)
    {
        final JavaProcess process = new JavaProcess("failing", directory.resolve("log"));
        process.start(JavaProcess.small(List.of(), Failing.class));
        try
        {
            assertEquals(Exit.FAULT, process.awaitExitCode(60));
            assertTrue(process.output().contains("give the JVM more memory"), process::output);
        }
        finally
        {
            process.kill();
        }
    }
}
