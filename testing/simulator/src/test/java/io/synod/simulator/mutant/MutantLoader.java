// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** Loads its own copy of Synod's classes, preferring patched ones, and delegates all others to the test's loader. */
public final class MutantLoader extends ClassLoader
{
    private final Map<String, byte[]> patched;

    public MutantLoader(final Map<String, byte[]> patched)
    {
        super(MutantLoader.class.getClassLoader());
        this.patched = patched;
    }

    /** Returns the unpatched class file. */
    static byte[] original(final String name) throws ClassNotFoundException
    {
        try (InputStream in = MutantLoader.class.getResourceAsStream("/" + name.replace('.', '/') + ".class"))
        {
            if (in == null)
            {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        // The package tally has a state machine that must not count as Synod's own, but links to Synod's classes.
        if (!name.startsWith("io.synod.") && !name.startsWith("tally."))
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
        final byte[] bytes = patched.containsKey(name) ? patched.get(name) : original(name);
        return defineClass(name, bytes, 0, bytes.length);
    }
}
