// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A value for each class, which keeps no class loader alive. A {@link ClassValue} stores the value in the class, so a
 * class of the JDK or of a container would keep Synod's loader after the application has been undeployed.
 */
public final class ClassCache<T>
{
    private final Function<Class<?>, T> compute;
    private final Map<Class<?>, T> ofParents = new ConcurrentHashMap<>();
    private final ClassValue<T> ofOthers = new ClassValue<>()
    {
        @Override
        protected T computeValue(final Class<?> type)
        {
            return compute.apply(type);
        }
    };

    /** {@code compute} may run more than once for a class, and must not return null. */
    public ClassCache(final Function<Class<?>, T> compute)
    {
        this.compute = compute;
    }

    public T get(final Class<?> type)
    {
        if (!outlivesSynod(type.getClassLoader()))
        {
            return ofOthers.get(type);
        }
        if (!ofParents.containsKey(type))
        {
            ofParents.putIfAbsent(type, compute.apply(type));
        }
        return ofParents.get(type);
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean outlivesSynod(final ClassLoader loader)
    {
        final ClassLoader own = ClassCache.class.getClassLoader();
        return loader == null ||
            loader != own && Stream.iterate(own, Objects::nonNull, ClassLoader::getParent).anyMatch(loader::equals);
    }
}
