// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compiles and runs the example of docs/programming/benchmarking.md on this module's class path. */
@Tag("manual")
@Tag("once")
@Tag("slow")
final class BenchmarkingPageTest
{
    private static final Path PAGES = Path.of("..", "docs", "programming");
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @TempDir
    private Path project;

    @Test
    void theExampleMeasuresTheTutorialsBankAndWritesJson() throws Exception
    {
        final String page = Files.readString(PAGES.resolve("benchmarking.md"));
        final String tutorial = Files.readString(PAGES.resolve("services.md"));
        save(tutorial, "Bank");
        save(tutorial, "BankState");
        save(page, "BankBenchmark");

        run("javac -cp PATH -d . -processor org.openjdk.jmh.generators.BenchmarkProcessor " +
            "Bank.java BankState.java BankBenchmark.java");
        run(page.lines().filter(line -> line.startsWith("java ")).findFirst().orElseThrow().replaceAll("'.*'", "PATH") +
            " -wi 0 -i 1 -r 100ms -foe true");
        final String output = Files.readString(project.resolve("output"));
        assertFalse(output.contains("INFO"), output);
        final String row = "(?m)^(BankBenchmark\\.\\w+ +\\w+) +avgt .* ns/op$";
        assertEquals(all(row, page), all(row, output));

        final String json = Files.readString(project.resolve("bank.json"));
        final List<String> scores = all("\"score\" : ([^,]+),", json);
        assertEquals(6, scores.stream().filter(score -> Double.parseDouble(score) > 0).count(), json);
    }

    private static List<String> all(final String regex, final String text)
    {
        return Pattern.compile(regex).matcher(text).results().map(each -> each.group(1)).toList();
    }

    private void save(final String page, final String name) throws IOException
    {
        final Matcher blocks = JAVA.matcher(page);
        final String source = blocks.results().map(each -> each.group(1))
            .filter(block -> Pattern.compile("(class|interface) " + name + "\\b").matcher(block).find()).findFirst()
                .orElseThrow();
        Files.writeString(project.resolve(name + ".java"), source);
    }

    private void run(final String line) throws Exception
    {
        final List<String> command = Stream.of(line.split(" "))
            .map(word -> word.replace("PATH", "." + File.pathSeparator + System.getProperty("java.class.path")))
            .collect(Collectors.toList());
        command.set(0, Path.of(JavaProcess.java()).resolveSibling(command.get(0)).toString());
        final ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile());
        // JMH refuses to run while another JMH process holds its lock file in the temporary directory.
        builder.environment().put("JDK_JAVA_OPTIONS", "-Djmh.ignoreLock=true -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        final JavaProcess process = new JavaProcess(line, project.resolve("output"));
        process.start(builder);
        assertTrue(process.awaitEnd(150), process::toString);
        assertEquals(0, process.process().exitValue(), process::toString);
    }
}
