// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Loads the classes of an earlier build, although the class path has newer ones with the same names. */
public final class JarLoader extends URLClassLoader
{
    /** Both builds must use the same classes of these packages, even if the jar contains its dependencies. */
    private static final List<String> SHARED = List.of("java.", "io.synod.", "org.agrona.", "com.fasterxml.jackson.");

    private static final String CLASS = ".class";
    private static final String SPRING_BOOT_CLASSES = "!/BOOT-INF/classes/";

    /** Each named log, and each member of a simulation, asks for the same jar. */
    private static final Map<List<Object>, JarLoader> OPEN = new ConcurrentHashMap<>();

    private JarLoader(final URL[] places, final ClassLoader parent)
    {
        super(places, parent);
    }

    /** Throws {@link IllegalArgumentException} unless the jar itself has the class. */
    public static Class<?> load(final Path jar, final String name)
    {
        try
        {
            final URL url = jar.toRealPath().toUri().toURL();
            final URL[] places = Files.isDirectory(jar) ?
                new URL[] {url} : new URL[] {url, URI.create("jar:" + url + SPRING_BOOT_CLASSES).toURL()};
            final JarLoader loader = OPEN.computeIfAbsent(List.of(url.toString(), Files.getLastModifiedTime(jar)),
                key -> new JarLoader(places, JarLoader.class.getClassLoader()));
            if (!loader.has(name))
            {
                throw new ClassNotFoundException(name);
            }
            return loader.loadClass(name);
        }
        catch (final IOException | ClassNotFoundException ex)
        {
            throw new IllegalArgumentException("cannot load " + name + " from " + jar.toAbsolutePath() + " (" + ex +
                "): pass the jar of the earlier build, and the full names that the classes had in it", ex);
        }
    }

    private boolean has(final String name)
    {
        return SHARED.stream().noneMatch(name::startsWith) && findResource(name.replace('.', '/') + CLASS) != null;
    }

    /** The checks of a class read its file, which must not be the new build's. */
    @Override
    public URL getResource(final String name)
    {
        return name.endsWith(CLASS) && has(name.substring(0, name.length() - CLASS.length()).replace('/', '.')) ?
            findResource(name) : super.getResource(name);
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        synchronized (getClassLoadingLock(name))
        {
            final Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : has(name) ? findClass(name) : super.loadClass(name, resolve);
        }
    }
}
