// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

import io.synod.MachineKind;
import io.synod.spi.KindProviders;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** This module's class path has all of Synod's kinds. */
class KindProvidersTest
{
    private final Set<String> registered =
        ServiceLoader.load(MachineKind.class).stream().map(each -> each.get().name()).collect(Collectors.toSet());

    @Test
    void findsSynodsKindsInAJarThatHasLostItsServiceFiles()
    {
        final ClassLoader shaded = new ClassLoader(getClass().getClassLoader())
        {
            @Override
            public Enumeration<URL> getResources(final String name) throws IOException
            {
                return name.startsWith("META-INF/services/") ?
                    Collections.emptyEnumeration() : super.getResources(name);
            }
        };

        assertEquals(registered, KindProviders.load(shaded, Assertions::fail).keySet(),
            "copy the service file to META-INF/synod");
    }

    @Test
    void findsThemOnAThreadWhoseClassLoaderDoesNotSeeSynod()
    {
        final ClassLoader original = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try
        {
            assertEquals(registered, KindProviders.load().keySet());
        }
        finally
        {
            Thread.currentThread().setContextClassLoader(original);
        }
    }
}
