// SPDX-License-Identifier: Apache-2.0
package examples;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testing.LocalCluster;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Applications whose other dependencies bring other versions of Agrona or Aeron. The pom fetches the jars. */
@Tag("slow")
@Tag("once")
final class OtherLibrariesTest
{
    private static final String OLDEST_AGRONA = "agrona-2.4.1.jar";
    private static final String FLAG = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /** Uses a member, a client and the store. */
    static final class Application
    {
        private Application()
        {
        }

        public static void main(final String[] args) throws Exception
        {
            if (args.length > 0)
            {
                SynodClient.builder(args[0]).connect().close();
            }
            try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(StoreMachine::new).start();
                Store store = Store.on(cluster.newClient()))
            {
                store.put(new byte[]{1}, new byte[]{2}).get(1, TimeUnit.MINUTES);
                System.out.println("stored with Agrona " + DirectBuffer.class.getPackage().getImplementationVersion());
            }
        }
    }

    private static Path jar(final String name) throws Exception
    {
        final Path classes =
            Path.of(OtherLibrariesTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        final Path jar = classes.resolveSibling("other-libraries").resolve(name);
        assumeTrue(Files.exists(jar), "needs " + name + ", which Maven's profile 'full' fetches");
        return jar;
    }

    private static List<Path> classPath()
    {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toList();
    }

    /** The class path of the tests with another version of one library. */
    private static List<Path> classPathWith(final String name) throws Exception
    {
        final String artifact = name.substring(0, name.lastIndexOf('-') + 1);
        return Stream.concat(Stream.of(jar(name)),
            classPath().stream().filter(entry -> !entry.getFileName().toString().startsWith(artifact))).toList();
    }

    private static String run(final List<Path> classPath, final String flag, final String... args) throws Exception
    {
        final List<String> command = new ArrayList<>(List.of(JavaProcess.java(), "-XX:TieredStopAtLevel=1", "-Xmx128m",
            "-XX:+UseSerialGC", flag,
            "-cp", classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
            Application.class.getName()));
        command.addAll(List.of(args));
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try
        {
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    private static void assertMentions(final String expected, final String output)
    {
        assertTrue(output.contains(expected), output);
    }

    @Test
    void runsWithTheAgronaThatAeronBrings() throws Exception
    {
        final String output = run(classPathWith(OLDEST_AGRONA), FLAG);

        assertMentions("stored with Agrona 2.4.1", output);
        assertFalse(output.contains("Exception"), output);
    }

    @Test
    void aNodeNamesAnAgronaThatIsTooOld() throws Exception
    {
        assertMentions("found org.agrona:agrona 1.22.0, but Synod needs 2.4.1 or later",
            run(classPathWith("agrona-1.22.0.jar"), FLAG));
    }

    @Test
    void aClientNamesAnAeronThatIsTooOld() throws Exception
    {
        assertMentions("found io.aeron:aeron-driver 1.50.0, but Synod needs 1.51.0 or later",
            run(classPathWith("aeron-driver-1.50.0.jar"), FLAG, "0=127.0.0.1:20110"));
    }

    /** The test changes the manifest of the driver that it has. */
    @Test
    void aNodeNamesAnAeronThatIsTooNew(@TempDir final Path directory) throws Exception
    {
        final Path driver = Files.copy(driverJar(), directory.resolve("driver.jar"));
        replace(driver, "META-INF/MANIFEST.MF", "Implementation-Version: 1.51.0", "Implementation-Version: 1.53.0");

        assertMentions(
            "found io.aeron:aeron-driver 1.53.0, but Synod needs 1.51.0 or later in the 1.51 series, or 1.52.2",
            run(Stream.concat(Stream.of(driver), classPath().stream()).toList(), FLAG));
    }

    @Test
    void aNodeFindsTheVersionOfAShadedAeron(@TempDir final Path directory) throws Exception
    {
        final Path driver = Files.copy(driverJar(), directory.resolve("driver.jar"));
        replace(driver, "META-INF/MANIFEST.MF", "Implementation-Title: Aeron", "Implementation-Title: Other");
        replace(driver, "io/aeron/driver/MediaDriverVersion.class", "1.51.0", "1.53.0");

        assertMentions("found io.aeron:aeron-driver 1.53.0, but Synod needs 1.51.0",
            run(Stream.concat(Stream.of(driver), classPath().stream()).toList(), FLAG));
    }

    @Test
    void aNodeRejectsAShadedAeronThatHasNoVersionAndIsNot151(@TempDir final Path directory) throws Exception
    {
        final Path driver = Files.copy(driverJar(), directory.resolve("driver.jar"));
        replace(driver, "META-INF/MANIFEST.MF", "Implementation-Title: Aeron", "Implementation-Title: Other");
        replace(driver, "io/aeron/driver/MediaDriverVersion.class", "1.51.0", "absent");
        replace(driver, "io/aeron/driver/MediaDriver$Context.class", "asyncExecutorEnabled", "asyncExecutorRemoved");

        assertMentions("found io.aeron:aeron-driver of an unknown version",
            run(Stream.concat(Stream.of(driver), classPath().stream()).toList(), FLAG));
    }

    private static Path driverJar()
    {
        return classPath().stream().filter(entry -> entry.getFileName().toString().startsWith("aeron-driver-"))
            .findFirst().orElseThrow();
    }

    private static void replace(final Path jar, final String file, final String text, final String replacement)
        throws IOException
    {
        try (FileSystem files = FileSystems.newFileSystem(jar))
        {
            final String content = Files.readString(files.getPath(file), StandardCharsets.ISO_8859_1);
            assertTrue(content.contains(text), text);
            Files.writeString(files.getPath(file), content.replace(text, replacement), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void theMissingFlagIsNamedEvenIfAStateMachineNeedsItFirst() throws Exception
    {
        assertMentions("add --add-opens java.base/jdk.internal.misc=ALL-UNNAMED", run(classPath(), "-ea"));
    }

    /** Covers the code that a short run does not reach. */
    @Test
    void callsNoMethodThatTheOldestAgronaLacks() throws Exception
    {
        final Set<MethodReference> called = new TreeSet<>(Comparator.comparing(MethodReference::toString));
        for (final Path entry : classPath())
        {
            if (Files.isDirectory(entry) && !entry.endsWith("test-classes"))
            {
                addCalls(entry, called);
            }
            else if (entry.getFileName().toString().matches("synod-.*(?<!-tests)\\.jar"))
            {
                try (FileSystem jar = FileSystems.newFileSystem(entry))
                {
                    addCalls(jar.getPath("/"), called);
                }
            }
        }
        assertTrue(called.size() > 100, called::toString);
        try (URLClassLoader oldest =
            new URLClassLoader(new URL[]{jar(OLDEST_AGRONA).toUri().toURL()}, ClassLoader.getPlatformClassLoader()))
        {
            assertEquals(List.of(), called.stream().filter(method -> !method.existsIn(oldest)).toList());
        }
    }

    private static void addCalls(final Path root, final Set<MethodReference> called) throws IOException
    {
        try (Stream<Path> files = Files.walk(root))
        {
            for (final Path file : files.filter(path -> path.toString().endsWith(".class")).toList())
            {
                MethodReference.in(Files.readAllBytes(file)).stream()
                    .filter(method -> method.owner().startsWith("org.agrona.")).forEach(called::add);
            }
        }
    }
}
