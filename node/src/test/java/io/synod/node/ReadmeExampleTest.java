// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Copies the program out of the README and runs it as the README says. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("manual")
@Tag("once")
final class ReadmeExampleTest
{
    private static final Path README = Path.of("..", "README.md");
    private static final String ADDRESS = "127.0.0.1:20110";

    @TempDir
    private Path directory;

    @Test
    void theExampleRunsAlone() throws Exception
    {
        final String program = blockAfter("```java\n");
        final String flags = blockAfter("$ java ").lines().findFirst().orElseThrow();
        assertTrue(program.contains(ADDRESS), "the address that is replaced here");
        Files.writeString(
            directory.resolve("Hello.java"), program.replace(ADDRESS, "127.0.0.1:" + TestCluster.freePorts(1)[0]));

        assertEquals(List.of("1: hello"), run(flags));
        assertEquals(List.of("1: hello", "2: hello"), run(flags));
    }

    /** A block of the README, from behind its opening. */
    private static String blockAfter(final String opening) throws IOException
    {
        final String readme = Files.readString(README);
        final int from = readme.indexOf(opening) + opening.length();
        assertTrue(from >= opening.length(), () -> "the README lacks " + opening);
        return readme.substring(from, readme.indexOf("```", from));
    }

    private List<String> run(final String arguments) throws IOException, InterruptedException
    {
        final String java = JavaProcess.java();
        final List<String> command = List.of((java + " " + arguments).split(" ")).stream()
            .map(word -> word.endsWith("synod.jar") ? System.getProperty("java.class.path") : word).toList();
        final Path output = directory.resolve("output");
        final Process process = new ProcessBuilder(command).directory(directory.toFile())
            .redirectOutput(output.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertEquals(0, process.waitFor(), "exit code");
        return Files.readAllLines(output, UTF_8);
    }
}
