// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.CustomJson;

/** A class, record or enum of the application that occurs in the state. Only {@link StateTypes} changes it. */
final class StoredClass
{
    /** The part that marks a value class in a schema. It affects hashes, so the active version decides. */
    static final String VALUE_MARK = "equals()";

    final String name;
    final Class<?> type;
    final boolean isRecord;

    /** By name. A record's are in the order of its components. */
    final Map<String, StoredField> fields = new LinkedHashMap<>();
    final Map<String, Object> constants = new LinkedHashMap<>();

    /** Null unless the class needs its custom encoding. */
    CustomJson json;

    /** Null for the service's class, an enum, and a class with a custom encoding. */
    Constructor<?> constructor;

    /** An instance as its constructor has left it; null unless this is a plain class. */
    Object prototype;

    StoredClass(final String name, final Class<?> type)
    {
        this.name = name;
        this.type = type;
        isRecord = type.isRecord();
    }

    /** Returns a record's canonical constructor, or the one without parameters. */
    static Constructor<?> constructorOf(final Class<?> type)
    {
        try
        {
            final Constructor<?> found = type.getDeclaredConstructor(!type.isRecord() ? new Class<?>[0] :
                Stream.of(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new));
            found.setAccessible(true);
            return found;
        }
        catch (final NoSuchMethodException ex)
        {
            throw new StateException(type.getName() + " needs a constructor without parameters", ex);
        }
    }

    static boolean definesEquals(final Class<?> type)
    {
        return Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("equals") &&
            method.getParameterCount() == 1 && method.getParameterTypes()[0] == Object.class &&
            method.getDeclaringClass() != Object.class);
    }

    /** Whether this is a plain class that overrides {@code equals}, and whose fields are final and plainly stored. */
    boolean isValueClass()
    {
        return !isRecord && constructor != null && fields.values().stream().allMatch(field ->
            Modifier.isFinal(field.field().getModifiers()) && field.json() == null && !field.isOpaque()) &&
            !hasTransientFields() && definesEquals(type);
    }

    /** Such a field may hold an index, which all that share the object must see. */
    private boolean hasTransientFields()
    {
        return Internals.fieldsOf(type).anyMatch(field -> Modifier.isTransient(field.getModifiers()) &&
            !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic());
    }

    /** A type parameter is its bound. */
    JavaType typeOf(final StoredField field)
    {
        return field.typeIn(TypeFactory.defaultInstance().constructType(type));
    }

    Object create(final Object... arguments)
    {
        if (constructor == null)
        {
            throw new StateException("it holds a second " + type.getSimpleName());
        }
        try
        {
            return constructor.newInstance(arguments);
        }
        catch (final ReflectiveOperationException ex)
        {
            if (ex.getCause() instanceof VirtualMachineError error)
            {
                throw error;
            }
            throw new StateException("the constructor of " + name + " throws " + ex.getCause() +
                ". It must accept all that the state holds, and null, 0 or false for a new component", ex);
        }
    }
}
