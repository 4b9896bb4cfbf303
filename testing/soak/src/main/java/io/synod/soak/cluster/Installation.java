// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One version of Synod, copied from a built checkout into the directory layout of the release packages. Because it is a
 * copy, its {@code synod} command never starts a build, and a build in the checkout does not disturb a run.
 */
public final class Installation
{
    public static final String LAST_RELEASE = "1.1.0";

    private static final String SMALL_JVM =
        "-Xmx256m -Xmn16m -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1";
    private static final String LIBRARY = "synod-.*(SNAPSHOT|\\d)\\.jar";

    private final Path home;
    private final boolean isLastRelease;
    /** This module's classes, and the libraries that its service needs besides {@code synod.jar}. */
    private final String serviceClassPath;

    private Installation(final Path home) throws IOException
    {
        this.home = home;
        isLastRelease = Files.exists(home.resolve("clients/synod-api-" + LAST_RELEASE + ".jar"));
        serviceClassPath = Stream.concat(
            find(home.resolve("clients"), "synod-services-.*").stream().map(Path::toString),
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.matches(".*(soak/target/classes|/jackson-[^/]*)")))
            .collect(Collectors.joining(File.pathSeparator));
    }

    /** Installs a checkout whose jars are built. */
    public static Installation of(final Path checkout, final Path home) throws IOException
    {
        final Path libraries = Files.createDirectories(home.resolve("lib/lib"));
        final Path clients = Files.createDirectories(home.resolve("clients"));
        Files.copy(eitherOf(checkout, "dist/launcher/synod", "synod"), home.resolve("synod"),
            StandardCopyOption.COPY_ATTRIBUTES);
        copy(checkout.resolve("tools/target"), "synod\\.jar", home.resolve("lib"));
        copy(checkout.resolve("config"), "jvm\\.flags", home.resolve("lib"));
        for (final String gateway : List.of("etcd", "zookeeper", "kafka"))
        {
            final Path target = checkout.resolve("gateways/" + gateway + "/target");
            copy(target, "synod-" + gateway + "\\.jar", home.resolve("lib"));
            copy(target.resolve("lib"), ".*\\.jar", libraries);
        }
        copy(checkout.resolve("tools/target/lib"), "(synod|aeron|agrona)-.*\\.jar", clients);
        for (final String integration : List.of("jdbc", "xa"))
        {
            copy(checkout.resolve("integrations/" + integration + "/target"), LIBRARY, clients);
        }
        copy(eitherOf(checkout, "libraries/services/target", "services/target"), LIBRARY, clients);
        return new Installation(home);
    }

    /** Finds a file where this checkout has it, or else where the last release has it. */
    private static Path eitherOf(final Path checkout, final String path, final String pathInLastRelease)
    {
        return checkout.resolve(Files.exists(checkout.resolve(path)) ? path : pathInLastRelease);
    }

    private static void copy(final Path from, final String names, final Path to) throws IOException
    {
        for (final Path file : find(from, names))
        {
            Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static List<Path> find(final Path directory, final String names) throws IOException
    {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty())
        {
            final List<Path> found = files.filter(file -> file.getFileName().toString().matches(names)).toList();
            if (found.isEmpty())
            {
                throw new IOException(directory + " has no jars: run './mvnw -DskipTests package' in that checkout");
            }
            return found;
        }
    }

    /** Builds the last release from the Git history, unless an earlier run has done so. */
    public static Path buildRelease(final Path checkout, final Shell shell) throws IOException
    {
        final Path sources = checkout.resolve("testing/soak/target/releases/" + LAST_RELEASE);
        shell.print("building release " + LAST_RELEASE + ", unless it is built");
        shell.require(checkout.resolve("testing/soak/build-release").toString(), sources.toString(), LAST_RELEASE);
        return sources;
    }

    /** Whether this is the release that the upgrade starts from, which lacks newer options and API. */
    public boolean isLastRelease()
    {
        return isLastRelease;
    }

    /** The jars that an application needs. */
    public String clientClassPath()
    {
        return home.resolve("clients") + File.separator + "*";
    }

    ProcessBuilder synod(final List<String> arguments)
    {
        final ProcessBuilder builder = new ProcessBuilder(home.resolve("synod").toString());
        builder.command().addAll(arguments);
        builder.environment().put("SYNOD_JAVA_OPTS", SMALL_JVM);
        builder.environment().put("SYNOD_CLASSPATH", serviceClassPath);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
