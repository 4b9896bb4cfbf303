// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.testkit.JavaProcess;

/** A class archive for the hundreds of JVMs that the pages start, like the one that {@code ./synod} creates. */
final class ClassArchive
{
    private static Map<String, String> environment;

    private ClassArchive()
    {
    }

    /** Returns the variables {@code CLASSPATH} and {@code SYNOD_ARCHIVE}. The first call creates the archive. */
    static synchronized Map<String, String> environment() throws IOException, InterruptedException
    {
        if (environment == null)
        {
            // Only jars can be archived, and they must come first.
            final String jars = classPath(true);
            final Path archive = Path.of("target", "pages.archive").toAbsolutePath();
            Files.deleteIfExists(archive);
            JavaProcess.outputOf(JavaProcess.command(List.of("-XX:ArchiveClassesAtExit=" + archive,
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), jars, SynodCommand.class.getName(), "warm-up"));
            environment = Map.of("CLASSPATH", jars + File.pathSeparator + classPath(false),
                "SYNOD_ARCHIVE", Files.exists(archive) ? archive.toString() : "");
        }
        return environment;
    }

    private static String classPath(final boolean isOfJars)
    {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> entry.endsWith(".jar") == isOfJars).collect(Collectors.joining(File.pathSeparator));
    }
}
