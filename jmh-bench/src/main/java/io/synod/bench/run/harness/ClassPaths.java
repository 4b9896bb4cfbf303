// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.synod.bench.system.Contender;
import io.synod.protocol.ConfigException;

/**
 * Locates the classes of a contender, which is one of the compared systems. They are either in this program or in a
 * directory of jars for that contender. Separate directories keep the contenders' libraries from conflicting.
 */
public record ClassPaths(Path contenders)
{
    private static final Pattern NODE_JAR = Pattern.compile("synod-node-(\\d.*?)(-SNAPSHOT)?\\.jar");
    private static final Pattern PRODUCT_JAR = Pattern.compile("synod-(?!contender-).*");
    /** The modules whose libraries a contender needs from an older checkout, if not those of {@code tools}. */
    private static final Map<String, String> MODULES = Map.of(
        "gateway", "gateways/etcd", "zookeeper-gateway", "gateways/zookeeper", "kafka-gateway", "gateways/kafka");

    /** Returns contenders in the order of a table's columns. Unless {@code checkout} is null, the second is older. */
    public List<Build> builds(final List<String> names, final Path checkout)
    {
        final List<Build> builds = new ArrayList<>(names.stream().map(this::build).toList());
        if (checkout != null)
        {
            builds.add(1, older(names.get(0), checkout));
        }
        return builds;
    }

    /** Returns a contender with the classes of this checkout. */
    public Build build(final String name)
    {
        return new Build(name, load(name), of(name), Build.isSynod(name) ? JvmFlags.file() : null);
    }

    /**
     * Returns a contender whose members and clients run the Synod of another built checkout, with the JVM flags of that
     * checkout. Only the benchmark's own classes come from this one. With more, the older release would load newer
     * service providers, and fail.
     */
    private Build older(final String name, final Path checkout)
    {
        Scenario.require(Build.isSynod(name), "--older: the first system must be Synod, but is " + name);
        final String module = MODULES.getOrDefault(name, "tools");
        final List<File> jars = jarsIn(checkout.toAbsolutePath().resolve(module).resolve("target/lib"));
        final String version = jars.stream().map(jar -> NODE_JAR.matcher(jar.getName())).filter(Matcher::matches)
            .map(match -> match.group(1)).findFirst().orElseThrow(() -> new ConfigException("--older: " + checkout +
                " is not a built checkout of Synod; run ./mvnw -DskipTests package -pl " + module + " -am there"));
        final Path flags = checkout.toAbsolutePath().resolve("config/jvm.flags");
        final List<File> libraries =
            jars(name).stream().filter(jar -> !PRODUCT_JAR.matcher(jar.getName()).matches()).toList();
        return new Build(name + "-" + version, load(name), join(jars) + join(libraries) + Harness.classPath(),
            flags.toString());
    }

    /** The class path of a contender's processes. Its own libraries take precedence over this program's. */
    public String of(final String contender)
    {
        return join(jars(contender)) + System.getProperty("java.class.path");
    }

    private static String join(final List<File> jars)
    {
        return jars.stream().map(jar -> jar + File.pathSeparator).collect(Collectors.joining());
    }

    /** Whether a contender with separate libraries has been built. */
    public boolean isBuilt(final String contender)
    {
        return !jars(contender).isEmpty();
    }

    /** Loads a contender in this process, to read its name and settings. */
    public Contender load(final String name)
    {
        final URL[] urls = jars(name).stream().map(ClassPaths::url).toArray(URL[]::new);
        return Contender.find(name, new URLClassLoader(urls, ClassPaths.class.getClassLoader())).orElseThrow(() ->
            new ConfigException("--against " + name + ": there is no such system in " + contenders + ". There is " +
                "aeron, floor and store, and after ./mvnw -Pcontenders -DskipTests package also aeron-cluster, " +
                "zookeeper, etcd, jraft, gateway and zookeeper-gateway, and for bench topic nats, kafka and " +
                "kafka-gateway, and for bench compare jgroups"));
    }

    private List<File> jars(final String contender)
    {
        return jarsIn(contenders.resolve(contender).resolve("target/contender"));
    }

    private static List<File> jarsIn(final Path directory)
    {
        final File[] jars = directory.toFile().listFiles((parent, name) -> name.endsWith(".jar"));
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
