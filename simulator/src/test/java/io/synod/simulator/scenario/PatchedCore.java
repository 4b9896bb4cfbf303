// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.synod.simulator.MemoryCompiler;

/**
 * The project's classes with mistakes in them: the files with mistakes are compiled in memory, and all classes of the
 * project are loaded anew on top of them. The classes of the test itself are untouched, and nothing is written.
 */
final class PatchedCore extends ClassLoader
{
    private static final String OURS = "io.synod.";

    private final Map<String, byte[]> patched;

    PatchedCore(final List<Patch> patches)
    {
        super(PatchedCore.class.getClassLoader());
        patched = patches.isEmpty() ? Map.of() : MemoryCompiler.compile(
            System.getProperty("java.class.path"), patches.stream().collect(
                Collectors.toMap(Patch::file, patch -> patch.applyTo(Stories.readSource(patch.file())))));
    }

    /** Calls a static method of this core's class that has the name of {@code type}. */
    String call(final Class<?> type, final String method, final String argument)
    {
        try
        {
            final var found = loadClass(type.getName()).getDeclaredMethod(method, String.class);
            found.setAccessible(true);
            return (String)found.invoke(null, argument);
        }
        catch (final InvocationTargetException e)
        {
            throw new AssertionError(e.getCause());
        }
        catch (final ReflectiveOperationException e)
        {
            throw new LinkageError(type.getName() + "." + method, e);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        if (!name.startsWith(OURS))
        {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name))
        {
            final Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException
    {
        final byte[] bytes = patched.containsKey(name) ? patched.get(name) : read(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] read(final String name) throws ClassNotFoundException
    {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class"))
        {
            if (in == null)
            {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
