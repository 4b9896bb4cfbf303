// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

import io.synod.bench.system.Contender;
import io.synod.protocol.ConfigException;

/**
 * Locates a contender's classes: in this program, or in a separate directory of jars, which keeps the contenders'
 * libraries from conflicting.
 */
final class ClassPaths
{
    private final Path contenders;

    ClassPaths(final Path contenders)
    {
        this.contenders = contenders;
    }

    /** For a process that runs the contender: its own libraries before any of the same name in this program. */
    String of(final String contender)
    {
        final StringBuilder path = new StringBuilder();
        jars(contender).forEach(jar -> path.append(jar).append(File.pathSeparatorChar));
        return path.append(System.getProperty("java.class.path")).toString();
    }

    /** Whether a contender with libraries of its own has been built. */
    boolean isBuilt(final String contender)
    {
        return !jars(contender).isEmpty();
    }

    /** Loads a contender in this process, to read its name and settings. */
    Contender load(final String name)
    {
        for (final Contender each : ServiceLoader.load(Contender.class))
        {
            if (each.name().equals(name))
            {
                return each;
            }
        }
        final URL[] urls = jars(name).stream().map(ClassPaths::url).toArray(URL[]::new);
        for (final Contender each : ServiceLoader.load(
            Contender.class, new URLClassLoader(urls, ClassPaths.class.getClassLoader())))
        {
            if (each.name().equals(name))
            {
                return each;
            }
        }
        throw new ConfigException("--against " + name + ": there is no such system in " + contenders + ". There is " +
            "aeron, floor and store, and after ./mvnw -Pcontenders -DskipTests package also aeron-cluster, " +
            "zookeeper, etcd, jraft, gateway and zookeeper-gateway, and for bench topic nats and kafka");
    }

    private List<Path> jars(final String contender)
    {
        final Path directory = contenders.resolve(contender).resolve("target").resolve("contender");
        final List<Path> jars = new ArrayList<>();
        if (Files.isDirectory(directory))
        {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.jar"))
            {
                found.forEach(jars::add);
            }
            catch (final IOException ex)
            {
                throw new ConfigException(directory + " cannot be read: " + ex.getMessage());
            }
        }
        return jars;
    }

    private static URL url(final Path path)
    {
        try
        {
            return path.toUri().toURL();
        }
        catch (final MalformedURLException ex)
        {
            throw new ConfigException(path + " is no place for a jar: " + ex.getMessage());
        }
    }
}
