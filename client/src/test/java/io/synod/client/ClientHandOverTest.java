// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs this module's {@code *HandOvers} classes with jcstress, in separate processes. Only in the long form. It uses
 * the mode {@code quick}, because so many tests would exceed the module's time limit in the default mode.
 */
@Tag("jcstress")
final class ClientHandOverTest
{
    private static final String OPENED = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";
    private static final int TESTS = 21;

    @BeforeAll
    static void leaveToTheLongForm()
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "it takes minutes");
    }

    @Test
    void noRequestResultOrWakeUpIsLostBetweenThreads(@TempDir final Path directory) throws IOException,
        InterruptedException
    {
        final String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        final Process process = new ProcessBuilder(JavaProcess.java(), OPENED, "-cp", classPath,
            "org.openjdk.jcstress.Main", "-t", "HandOvers", "-r", directory.toString(), "-m", "quick",
            "-sc", Boolean.toString(!LongForm.isShortened()), "-jvmArgsPrepend", OPENED)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains("Failed tests: No matches"), output);
        assertTrue(output.contains("Error tests: No matches"), output);
        assertTrue(output.contains("All remaining tests: " + TESTS + " matching"), output);
    }
}
