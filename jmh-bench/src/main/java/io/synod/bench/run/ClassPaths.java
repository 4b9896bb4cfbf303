// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import io.synod.bench.system.Contender;
import io.synod.protocol.ConfigException;

/**
 * Locates the classes of a contender, which is one of the compared systems. They are either in this program or in a
 * directory of jars for that contender. Separate directories keep the contenders' libraries from conflicting.
 */
record ClassPaths(Path contenders)
{
    /** The class path of a contender's processes. Its own libraries take precedence over this program's. */
    String of(final String contender)
    {
        return jars(contender).stream().map(jar -> jar + File.pathSeparator).collect(Collectors.joining()) +
            System.getProperty("java.class.path");
    }

    /** Whether a contender with separate libraries has been built. */
    boolean isBuilt(final String contender)
    {
        return !jars(contender).isEmpty();
    }

    /** Loads a contender in this process, to read its name and settings. */
    Contender load(final String name)
    {
        final URL[] urls = jars(name).stream().map(ClassPaths::url).toArray(URL[]::new);
        return Contender.find(name, new URLClassLoader(urls, ClassPaths.class.getClassLoader())).orElseThrow(() ->
            new ConfigException("--against " + name + ": there is no such system in " + contenders + ". There is " +
                "aeron, floor and store, and after ./mvnw -Pcontenders -DskipTests package also aeron-cluster, " +
                "zookeeper, etcd, jraft, gateway and zookeeper-gateway, and for bench topic nats, kafka and " +
                "kafka-gateway"));
    }

    private List<File> jars(final String contender)
    {
        final File directory = contenders.resolve(contender).resolve("target/contender").toFile();
        final File[] jars = directory.listFiles((parent, name) -> name.endsWith(".jar"));
        return jars == null ? List.of() : List.of(jars);
    }

    private static URL url(final File jar)
    {
        try
        {
            return jar.toURI().toURL();
        }
        catch (final MalformedURLException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
