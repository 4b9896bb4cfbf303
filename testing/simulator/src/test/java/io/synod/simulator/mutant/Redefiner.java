// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

import javax.management.JMException;
import javax.management.ObjectName;

/** Replaces the method bodies of loaded classes, as a debugger does. It is a Java agent that installs itself. */
public final class Redefiner
{
    private static volatile Instrumentation instrumentation;

    private Redefiner()
    {
    }

    /** Called by the JVM. */
    public static void agentmain(final String arguments, final Instrumentation given)
    {
        instrumentation = given;
    }

    /** Replaces all classes or none. Returns false if their fields, methods, lambdas or nested classes differ. */
    static boolean redefine(final ClassLoader loader, final Map<String, byte[]> classes)
    {
        if (instrumentation == null)
        {
            install();
        }
        try
        {
            final List<ClassDefinition> definitions = new ArrayList<>();
            for (final Map.Entry<String, byte[]> each : classes.entrySet())
            {
                definitions.add(new ClassDefinition(loader.loadClass(each.getKey()), each.getValue()));
            }
            instrumentation.redefineClasses(definitions.toArray(ClassDefinition[]::new));
            return true;
        }
        catch (final ClassNotFoundException | UnmodifiableClassException | UnsupportedOperationException differs)
        {
            return false;
        }
    }

    /** The jar needs only a manifest, because this class is already on the class path. */
    private static void install()
    {
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", Redefiner.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        try
        {
            final Path jar = Files.createTempFile("synod-redefiner", ".jar");
            jar.toFile().deleteOnExit();
            new JarOutputStream(Files.newOutputStream(jar), manifest).close();
            final Object output = ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), "jvmtiAgentLoad",
                new Object[]{ new String[]{ "\"" + jar + "\"" } }, new String[]{ String[].class.getName() });
            if (instrumentation == null)
            {
                throw new IOException(String.valueOf(output));
            }
        }
        catch (final IOException | JMException ex)
        {
            throw new AssertionError("The JVM did not load the agent. Pass -XX:+EnableDynamicAgentLoading.", ex);
        }
    }
}
