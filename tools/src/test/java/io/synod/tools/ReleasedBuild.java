// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The released commit {@code 2ee688a}, built from the history of this checkout with the libraries of today. */
final class ReleasedBuild
{
    private static final String COMMIT = "2ee688a";
    private static final List<String> MODULES =
        List.of("codecs", "paxos-core", "log-store", "transport-aeron", "node", "simulator", "tools");
    /** The simulator uses them. */
    private static final List<String> FAKES =
        List.of("paxos-core/src/test/java/io/synod/testkit", "log-store/src/test/java/io/synod/journal/testkit");

    private final Path directory;
    private final Path sources;
    private final Path codecs;
    private final Path classes;

    private ReleasedBuild(final Path directory)
    {
        this.directory = directory;
        sources = directory.resolve("sources");
        codecs = directory.resolve("codecs");
        classes = directory.resolve("classes");
    }

    /**
     * Builds the commit. Skips the test if the checkout does not have it.
     *
     * @param directory that is empty.
     * @return the class path of its {@link SynodCommand}.
     */
    static String classPath(final Path directory) throws IOException, InterruptedException
    {
        final ReleasedBuild build = new ReleasedBuild(directory);
        for (final Path path : List.of(build.sources, build.codecs, build.classes))
        {
            Files.createDirectory(path);
        }
        build.checkOut();
        build.generateCodecs();
        build.compile();
        return build.classes + File.pathSeparator + libraries();
    }

    private static String libraries()
    {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.endsWith(".jar") && !Path.of(entry).getFileName().toString().startsWith("synod"))
            .collect(Collectors.joining(File.pathSeparator));
    }

    private void checkOut() throws IOException, InterruptedException
    {
        final Path archive = directory.resolve("commit.tar");
        assumeTrue(run("git", "-C", "..", "archive", "--output", archive.toString(), COMMIT) == 0,
            "needs the git history back to the released commit " + COMMIT);
        assertEquals(0, run("tar", "-xf", archive.toString(), "-C", sources.toString()));
    }

    private void generateCodecs() throws IOException, InterruptedException
    {
        final Path schemas = sources.resolve("codecs/src/main/resources/sbe");
        assertEquals(0, run(java("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "-Dsbe.output.dir=" + codecs, "-Dsbe.target.language=Java", "-cp", libraries(),
            "uk.co.real_logic.sbe.SbeTool", schemas.resolve("peer.xml").toString(),
            schemas.resolve("client.xml").toString()), this::log);
    }

    private void compile() throws IOException, InterruptedException
    {
        final List<String> files = new ArrayList<>(javaFiles(codecs));
        for (final String module : MODULES)
        {
            files.addAll(javaFiles(sources.resolve(module).resolve("src/main/java")));
            copyResources(sources.resolve(module).resolve("src/main/resources"));
        }
        for (final String fakes : FAKES)
        {
            files.addAll(javaFiles(sources.resolve(fakes)));
        }
        final Path list = Files.write(directory.resolve("files"), files);
        assertEquals(0, run(java("javac"), "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-nowarn", "-proc:none",
            "-cp", libraries(), "-d", classes.toString(), "@" + list), this::log);
    }

    private static List<String> javaFiles(final Path root) throws IOException
    {
        if (!Files.exists(root))
        {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(root))
        {
            return files.map(Path::toString).filter(name -> name.endsWith(".java") && !name.endsWith("-info.java"))
                .toList();
        }
    }

    private void copyResources(final Path root) throws IOException
    {
        if (Files.exists(root))
        {
            try (Stream<Path> files = Files.walk(root))
            {
                for (final Path file : files.filter(Files::isRegularFile).toList())
                {
                    final Path copy = classes.resolve(root.relativize(file).toString());
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private String log()
    {
        try
        {
            return Files.readString(directory.resolve("log"));
        }
        catch (final IOException ex)
        {
            return ex.toString();
        }
    }

    private static String java(final String name)
    {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private int run(final String... command) throws IOException, InterruptedException
    {
        final Process process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile()).start();
        return process.waitFor(3, TimeUnit.MINUTES) ? process.exitValue() : -1;
    }
}
