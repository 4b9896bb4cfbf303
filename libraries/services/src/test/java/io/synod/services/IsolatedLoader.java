// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.stream.Stream;

/**
 * Loads the whole class path again, as a container loads a shaded jar: all classes have one location, and only the JDK
 * is shared. That saves building a jar of a hundred megabytes.
 */
final class IsolatedLoader extends URLClassLoader
{
    private final CodeSource jar = new CodeSource(urlOf("shaded.jar"), (CodeSigner[])null);

    IsolatedLoader()
    {
        super(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(IsolatedLoader::urlOf)
            .toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static URL urlOf(final String path)
    {
        try
        {
            return new File(path).toURI().toURL();
        }
        catch (final MalformedURLException ex)
        {
            throw new IllegalArgumentException(ex);
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException
    {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class"))
        {
            if (file == null)
            {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length, jar);
        }
        catch (final IOException ex)
        {
            throw new ClassNotFoundException(name, ex);
        }
    }
}
