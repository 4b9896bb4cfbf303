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
    private static final String SMALL_JVM = "-Xmx256m -Xmn16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    /** This module's classes, and the libraries that its service needs besides {@code synod.jar}. */
    private static final String SERVICE_CLASS_PATH =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> entry.matches(".*(soak/target/classes|/synod-services-[^/]*|/jackson-[^/]*)"))
            .collect(Collectors.joining(File.pathSeparator));

    private final Path home;
    private final boolean isRelease;

    private Installation(final Path home, final boolean isRelease)
    {
        this.isRelease = isRelease;
        this.home = home;
    }

    /** Installs a checkout whose jars are built. */
    public static Installation of(final Path checkout, final Path home, final boolean isRelease) throws IOException
    {
        final Path libraries = Files.createDirectories(home.resolve("lib/lib"));
        final Path clients = Files.createDirectories(home.resolve("clients"));
        Files.copy(checkout.resolve("synod"), home.resolve("synod"), StandardCopyOption.COPY_ATTRIBUTES);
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
            copy(checkout.resolve("integrations/" + integration + "/target"), "synod-.*(SNAPSHOT|\\d)\\.jar", clients);
        }
        if (!isRelease)
        {
            copy(checkout.resolve("services/target"), "synod-.*(SNAPSHOT|\\d)\\.jar", clients);
        }
        return new Installation(home, isRelease);
    }

    private static void copy(final Path from, final String names, final Path to) throws IOException
    {
        try (Stream<Path> files = Files.isDirectory(from) ? Files.list(from) : Stream.empty())
        {
            final List<Path> found = files.filter(file -> file.getFileName().toString().matches(names)).toList();
            if (found.isEmpty())
            {
                throw new IOException(from + " has no jars: run './mvnw -DskipTests package' in that checkout");
            }
            for (final Path file : found)
            {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Builds the last release from the Git history of a checkout, unless an earlier run has done so. */
    public static Path buildRelease(final Path checkout, final Shell shell) throws IOException
    {
        final Path sources = checkout.resolve("tools/soak/target/release");
        shell.print("building the last release, unless it is built");
        shell.require(checkout.resolve("tools/soak/build-release").toString(), sources.toString());
        return sources;
    }

    /** Whether this version is the last release, and so lacks newer API. */
    public boolean isRelease()
    {
        return isRelease;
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
        builder.environment().put("SYNOD_CLASSPATH", SERVICE_CLASS_PATH);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
