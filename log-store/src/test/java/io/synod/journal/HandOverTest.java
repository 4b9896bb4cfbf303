// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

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
 * Runs the tests of {@link HandOvers} with jcstress, in separate processes. Only in the long form. A shortened one
 * uses the mode {@code quick}, and the same compiler for all actors.
 */
@Tag("jcstress")
final class HandOverTest
{
    private static final String OPENED = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    @BeforeAll
    static void leaveToTheLongForm()
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "it takes minutes");
    }

    @Test
    void whoSeesAHandOverSeesAllThatBelongsToIt(@TempDir final Path directory) throws IOException, InterruptedException
    {
        final List<String> command = List.of(
            JavaProcess.java(),
            OPENED,
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            "org.openjdk.jcstress.Main",
            "-t",
            "io.synod.journal.HandOvers",
            "-r",
            directory.toString(),
            "-m",
            LongForm.isShortened() ? "quick" : "default",
            "-sc",
            Boolean.toString(!LongForm.isShortened()),
            "-jvmArgsPrepend",
            OPENED);
        final Process process = new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains("Failed tests: No matches"), output);
        assertTrue(output.contains("Error tests: No matches"), output);
        assertTrue(output.contains("All remaining tests: 5 matching"), output);
    }
}
