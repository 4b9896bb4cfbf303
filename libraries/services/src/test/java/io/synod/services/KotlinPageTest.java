// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compiles and runs both versions of the order book in the manual's page on Kotlin. */
@Tag("manual")
@Tag("once")
@Tag("slow")
class KotlinPageTest
{
    private static final String PAGE = "kotlin.md";
    private static final List<String> FLAGS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    private static final String COMPILER_PATH = System.getProperty("java.class.path");
    /**
     * An application has the standard library, and not what only the compiler needs. Its jar of services contains the
     * reader of metadata, which is still separate here.
     */
    private static final String CLASS_PATH = Stream.of(COMPILER_PATH.split(File.pathSeparator))
        .filter(entry -> !entry.contains("jetbrains") || entry.contains("kotlin-stdlib") ||
            entry.contains("kotlin-metadata-jvm"))
        .collect(Collectors.joining(File.pathSeparator));
    private static final String RUNNER = """
        package book
        fun main() = with(BookTest()) { theBookNeverCrosses(); theUpgradeKeepsTheBook() }
        """;

    @TempDir
    private Path project;

    @Test
    void theOrderBookRunsAndPassesItsSimulationAndAMigration() throws IOException
    {
        final List<String> blocks = ServicePagesTest.blocks(PAGE, "kotlin");
        final List<String> diffs = ServicePagesTest.blocks(PAGE, "diff");

        final Path first = compile("book-1", blocks.get(0), blocks.get(1));
        final List<String> expected = ServicePagesTest.blocks(PAGE, "text").get(0).lines().toList();
        final String printed = run(first, "book.Part1Kt");
        assertEquals(expected, printed.lines().filter(expected::contains).toList(), printed);

        final Path jar = Files.createDirectory(project.resolve("old-jars")).resolve("book-1.jar");
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow()
            .run(System.out, System.err, "cf", jar.toString(), "-C", first.toString(), "."));
        run(compile("book-2", ServicePagesTest.patched(blocks.get(0), diffs.get(0)),
            ServicePagesTest.patched(blocks.get(2), diffs.get(1)), RUNNER), "book.Part2Kt");
    }

    private Path compile(final String name, final String... sources) throws IOException
    {
        final Path classes = project.resolve(name);
        final List<String> arguments = new ArrayList<>(
            List.of("-no-stdlib", "-jvm-target", "17", "-cp", CLASS_PATH, "-d", classes.toString()));
        for (int index = 0; index < sources.length; index++)
        {
            arguments.add(Files.writeString(project.resolve("Part" + index + ".kt"), sources[index]).toString());
        }
        java(COMPILER_PATH, "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", arguments.toArray(String[]::new));
        return classes;
    }

    private String run(final Path classes, final String main)
    {
        return java(classes + File.pathSeparator + CLASS_PATH, main);
    }

    private String java(final String classPath, final String main, final String... arguments)
    {
        final JavaProcess process = new JavaProcess(main, project.resolve(main + ".log"));
        process.start(JavaProcess.command(FLAGS, classPath, main, arguments).directory(project.toFile()));
        try
        {
            assertEquals(0, process.awaitExitCode(300), process::toString);
            return process.output();
        }
        finally
        {
            process.kill();
        }
    }
}
