// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;

import io.synod.MachineKind;

/**
 * Finds the {@link MachineKind}s that are registered as service providers.
 * <p>
 * A shaded jar keeps only one {@code META-INF/services} file of each name, unless its build merges them. So each of
 * Synod's artifacts also has a copy of its file under a unique name: {@code META-INF/synod/kinds-1}, {@code kinds-2}
 * and so on. Each artifact depends on the one with the previous number, so the numbers have no gap.
 */
public final class KindProviders
{
    private static final String COPY = "META-INF/synod/kinds-";
    /** Bounds the search, because a {@link ServiceLoader} may keep failing at the same provider. */
    private static final int MAX_FAILURES = 16;

    private final Map<String, MachineKind> kinds = new HashMap<>();
    private final Set<String> classNames = new HashSet<>();
    private final ClassLoader loader;

    private KindProviders(final ClassLoader loader)
    {
        this.loader = loader == null ? ClassLoader.getSystemClassLoader() : loader;
    }

    /**
     * The kinds of the thread's context class loader and of Synod's, by name. In a Spring Boot jar, the context class
     * loader of the JDK's common pool sees neither Synod nor the application.
     *
     * @throws ServiceConfigurationError if a provider cannot be loaded.
     */
    public static Map<String, MachineKind> load()
    {
        final Consumer<ServiceConfigurationError> rethrow = error ->
        {
            throw error;
        };
        final ClassLoader own = MachineKind.class.getClassLoader();
        final ClassLoader ofThread = Thread.currentThread().getContextClassLoader();
        final Map<String, MachineKind> all = load(ofThread, rethrow);
        if (!Objects.equals(own, ofThread))
        {
            load(own, rethrow).forEach(all::putIfAbsent);
        }
        return all;
    }

    /** The kinds of a class loader, by name. The first of a name wins. {@code onError} gets the broken providers. */
    public static Map<String, MachineKind> load(
        final ClassLoader loader, final Consumer<ServiceConfigurationError> onError)
    {
        final KindProviders providers = new KindProviders(loader);
        providers.addServices(onError);
        providers.addCopies(onError);
        return providers.kinds;
    }

    private void addServices(final Consumer<ServiceConfigurationError> onError)
    {
        final Iterator<MachineKind> services = ServiceLoader.load(MachineKind.class, loader).iterator();
        for (int failures = 0; failures < MAX_FAILURES; failures++)
        {
            try
            {
                services.forEachRemaining(this::add);
                return;
            }
            catch (final ServiceConfigurationError ex)
            {
                onError.accept(ex);
            }
            catch (final LinkageError ex)
            {
                onError.accept(new ServiceConfigurationError("cannot load a MachineKind: " + ex, ex));
            }
        }
    }

    private void addCopies(final Consumer<ServiceConfigurationError> onError)
    {
        try
        {
            for (final String className : readCopies())
            {
                if (!classNames.contains(className))
                {
                    addIfPresent(className);
                }
            }
        }
        catch (final IOException | ReflectiveOperationException | ClassCastException | LinkageError ex)
        {
            onError.accept(new ServiceConfigurationError("cannot load a MachineKind of " + COPY + "*: " + ex, ex));
        }
    }

    private List<String> readCopies() throws IOException
    {
        final List<String> names = new ArrayList<>();
        for (int number = 1; loader.getResource(COPY + number) != null; number++)
        {
            try (InputStream in = loader.getResourceAsStream(COPY + number))
            {
                new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(names::add);
            }
        }
        return names;
    }

    private void addIfPresent(final String className) throws ReflectiveOperationException
    {
        try
        {
            add(loader.loadClass(className).asSubclass(MachineKind.class).getConstructor().newInstance());
        }
        catch (final ClassNotFoundException ignored)
        {
            // The application's build has renamed or removed the class. A log that needs a missing kind reports it.
        }
    }

    private void add(final MachineKind kind)
    {
        classNames.add(kind.getClass().getName());
        kinds.putIfAbsent(kind.name(), kind);
    }
}
