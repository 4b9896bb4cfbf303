// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.agrona.UnsafeApi;

/** Creates objects. */
public final class Instances
{
    private static final ClassValue<Optional<Constructor<?>>> CONSTRUCTORS = new ClassValue<>()
    {
        @Override
        protected Optional<Constructor<?>> computeValue(final Class<?> type)
        {
            final List<Class<?>> parameters = !type.isRecord() ? List.of() :
                Stream.of(type.getRecordComponents()).<Class<?>>map(RecordComponent::getType).toList();
            return Stream.of(type.getDeclaredConstructors())
                .filter(each -> List.of(each.getParameterTypes()).equals(parameters) && each.trySetAccessible())
                .filter(each -> !Modifier.isAbstract(type.getModifiers())).findFirst();
        }
    };

    private Instances()
    {
    }

    /** Returns a record's canonical constructor, or the one without parameters; null if there is none. */
    public static Constructor<?> constructorOf(final Class<?> type)
    {
        return CONSTRUCTORS.get(type).orElse(null);
    }

    /** Runs no constructor, so all fields are null, 0 or false. */
    public static Object allocate(final Class<?> type)
    {
        return UnsafeApi.allocateInstance(type);
    }

    /** Calls the constructor without parameters, or else the static {@code create}. Returns null if it cannot. */
    public static Object empty(final Class<?> type)
    {
        try
        {
            if (constructorOf(type) != null)
            {
                return constructorOf(type).newInstance();
            }
            final Method factory = Conventions.staticMethod(type, "create");
            return factory == null || !type.isAssignableFrom(factory.getReturnType()) ? null : factory.invoke(null);
        }
        catch (final ReflectiveOperationException | IllegalArgumentException ex)
        {
            if (ex.getCause() instanceof VirtualMachineError error)
            {
                throw error;
            }
            return null;
        }
    }
}
