// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import io.synod.SynodException;
import io.synod.simulator.mutant.TestScript;
import io.synod.testing.LocalCluster;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Services whose libraries are in the application's jar, and applications that a container unloads. */
@Tag("slow")
class PackagingTest
{
    private static final Path RELEASED = Path.of("src/test/resources/released");

    @TempDir
    private Path directory;

    @TestFactory
    Stream<DynamicTest> theTestsOfStatesAndCallsPassInAShadedJar()
    {
        final IsolatedLoader loader = new IsolatedLoader();
        return Stream.of(StateShapesTest.class, StateTest.class, ObjectGraphsTest.class, ValueClassesTest.class,
            SharedCustomObjectsTest.class, ConstantsTest.class, CallTypesTest.class, LibraryCallsTest.class,
            CallChangesTest.class, MigrationTest.class, TimersTest.class, ReleasedFormatsTest.class,
            ReleasedCallsTest.class)
            .map(test -> DynamicTest.dynamicTest(test.getSimpleName(), () -> assertPasses(test, loader)))
            .onClose(() -> CloseHelper.close(loader));
    }

    private static void assertPasses(final Class<?> test, final ClassLoader loader) throws ReflectiveOperationException
    {
        final ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try
        {
            assertEquals(new TestScript.Result(null, null).toString(), loader.loadClass(TestScript.class.getName())
                .getMethod("run", Class.class).invoke(null, loader.loadClass(test.getName())).toString());
        }
        finally
        {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Compiles an application and its library into one directory. */
    private Path build(final String state, final String annotation) throws IOException
    {
        final Path classes = Files.createTempDirectory(directory, "build");
        final String source = Files.readString(RELEASED.resolve("Tally.java"));
        Sources.compile(classes, List.of(source.replace("STATE", state).replace("/* OWN */", annotation),
            Files.readString(RELEASED.resolve("Parts.java")))).close();
        return classes;
    }

    private static Service<?> load(final Path classes)
    {
        return Service.fromJar(classes, "com.example.Tally", "com.example.Tally$State");
    }

    /** Release 1.1.0 wrote the snapshot after {@code add(42)}, with both packages in one directory. */
    private static Host<?> fromRelease110(final Service<?> code, final String state) throws IOException
    {
        final String line = Files.readAllLines(RELEASED.resolve("one-jar-1.1.0.txt")).stream()
            .filter(each -> each.startsWith(state + " ")).findFirst().orElseThrow();
        final Host<?> host = new Host<>(code);
        code.restore(new ByteArrayInputStream(Base64.getDecoder().decode(line.substring(state.length() + 1))));
        assertEquals("'result':42", host.query("{'sum':[]}"));
        return host;
    }

    private static void assertNoSnapshots(final Host<?> host)
    {
        final String message = assertThrows(Exception.class, host::snapshot).getMessage();
        assertTrue(message.matches(".*transient field last .*@OwnPackages.\"org.parts\".*"), message);
    }

    @Test
    void aTransientFieldOfAnotherPackageIsNotLostInOneJar() throws IOException
    {
        for (final String state : List.of("Cached", "Stepped"))
        {
            final Path classes = build(state, "");
            assertNoSnapshots(Host.active(load(classes)));
            assertNoSnapshots(fromRelease110(load(classes), state));

            final Path declared = build(state, "@OwnPackages(\"org.parts\")");
            assertEquals("'result':42", restored(fromRelease110(load(declared), state), load(declared)));
        }
    }

    @Test
    void aNewVersionDoesNotCarryOnARefusedClass() throws IOException
    {
        final Service<?> next = load(build("Cached", "")).withVersion(2);
        assertTrue(assertThrows(SynodException.class, () -> fromRelease110(next, "Cached"))
            .getMessage().contains("@OwnPackages"));
    }

    @Test
    void aCollectionThatRelease110HasStoredByItsFieldsOpensAndUpgrades() throws IOException
    {
        final Path classes = build("Inheriting", "");
        assertEquals("'result':42", restored(fromRelease110(load(classes), "Inheriting"), load(classes)));

        final Service<?> next = load(classes).withVersion(2);
        assertEquals("'result':42",
            restored(fromRelease110(next, "Inheriting").activate(next), load(classes).withVersion(2)));
    }

    private static String restored(final Host<?> host, final Service<?> code) throws IOException
    {
        final Host<?> restored = new Host<>(code);
        code.restore(new ByteArrayInputStream(host.snapshot()));
        return restored.query("{'sum':[]}");
    }

    /** Runs calls and a snapshot on the caller's thread. */
    public static final class Application implements Callable<Object>
    {
        @Override
        public Object call() throws IOException
        {
            try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(Registry::create).start())
            {
                Service.client(Registry.class, cluster.newClient()).register(Registry.Customer.named("bob"));
            }
            final Host<Registry.State> host = Host.active(Registry.create());
            host.client(Registry.class).register(Registry.Customer.named("ann"));
            return host.snapshot();
        }
    }

    /** Deploys the application, and exits with 0 if its class loader is collected afterward. */
    static final class Container
    {
        private Container()
        {
        }

        private static Reference<ClassLoader> deploy() throws Exception
        {
            try (IsolatedLoader loader = new IsolatedLoader())
            {
                ((Callable<?>)loader.loadClass(Application.class.getName()).getConstructor().newInstance()).call();
                return new WeakReference<>(loader);
            }
        }

        public static void main(final String[] args) throws Exception
        {
            // The JDK's shared threads keep the first loader, and its method handles the last.
            final Reference<ClassLoader> loader = List.of(deploy(), deploy(), deploy()).get(1);
            for (int i = 0; i < 10 && !loader.refersTo(null); i++)
            {
                System.gc();
            }
            System.exit(loader.refersTo(null) ? 0 : 1);
        }
    }

    @Test
    void anUndeployedApplicationIsCollectedWhileItsThreadLives()
    {
        // The JDK's own caches refer to classes softly.
        final List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-XX:SoftRefLRUPolicyMSPerMB=0");
        final String main = Container.class.getName();
        final JavaProcess process = new JavaProcess(main, directory.resolve("container.log"));
        process.start(JavaProcess.command(flags, System.getProperty("java.class.path"), main));
        try
        {
            assertEquals(0, process.awaitExitCode(120), process::toString);
        }
        finally
        {
            process.kill();
        }
    }
}
