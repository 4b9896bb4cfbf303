// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.lang.reflect.Constructor;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates a service's class where the application's factory is not available. */
public final class Constructors
{
    private Constructors()
    {
    }

    /** Uses the constructor that takes the context, or else the one without parameters. */
    public static Function<Object, Object> factoryOf(
        final Class<?> service, final Class<?> type, final Class<?> contextType)
    {
        final Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
            .filter(each -> each.getParameterCount() == 0 ||
                List.of(each.getParameterTypes()).equals(List.of(contextType)))
            .max(Comparator.comparingInt(Constructor::getParameterCount))
            .filter(each -> service.isAssignableFrom(type) && each.trySetAccessible())
            .orElseThrow(() -> new IllegalArgumentException(type.getName() + " must implement " + service.getName() +
                ", and have a constructor that takes nothing or the ServiceContext"));
        return context ->
        {
            try
            {
                return constructor.newInstance(Collections.nCopies(constructor.getParameterCount(), context).toArray());
            }
            catch (final ReflectiveOperationException ex)
            {
                throw new IllegalArgumentException("cannot create " + type.getName() + ": " + ex.getCause(), ex);
            }
        };
    }
}
