// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

/** Recognizes the classes of libraries by their public methods, so that Synod depends on none of them. */
final class Conventions
{
    private static final TypeFactory TYPES = TypeFactory.defaultInstance();

    private Conventions()
    {
    }

    /** Returns null if a class follows no convention. {@code isPlain} says that its fields show all that it has. */
    static Rule ruleFor(final Class<?> type, final boolean isPlain)
    {
        if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
        {
            return isPlain ? null : ReadOnly.of(type);
        }
        final int arguments = type.getTypeParameters().length;
        final boolean isMutable = staticMethod(type, "builder") == null && method(type, "clear") != null;
        if (isMutable && arguments == 2 && method(type, "entries") != null && method(type, "asMap") != null &&
            method(type, "put", Object.class, Object.class) != null)
        {
            return new Multimaps(type);
        }
        if (isMutable && arguments == 3 && method(type, "rowMap") != null &&
            method(type, "put", Object.class, Object.class, Object.class) != null)
        {
            return new Tables(type);
        }
        return isPlain ? null : Stream.of(messageOf(type), primitiveListOf(type), holderOf(type))
            .filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** A message or a byte string of protobuf. */
    private static Rule messageOf(final Class<?> type)
    {
        final Method write = method(type, "toByteArray");
        final Method read = Stream.of("parseFrom", "copyFrom").map(name -> staticMethod(type, name, byte[].class))
            .filter(each -> each != null && type.isAssignableFrom(each.getReturnType())).findFirst().orElse(null);
        return write == null || write.getReturnType() != byte[].class || read == null ?
            null : new OnePart(write, null, read);
    }

    /** Such as the {@code LongArrayList} of Eclipse Collections. */
    private static Rule primitiveListOf(final Class<?> type)
    {
        final Method get = method(type, "get", int.class);
        final Method toArray = method(type, "toArray");
        final Method addAll = toArray == null ? null : method(type, "addAll", toArray.getReturnType());
        final Method clear = method(type, "clear");
        return get == null || addAll == null || clear == null || !get.getReturnType().isPrimitive() ||
            get.getReturnType() != toArray.getReturnType().getComponentType() ?
            null : new OnePart(toArray, clear, addAll);
    }

    /** Such as Guava's {@code AtomicDouble}. */
    private static Rule holderOf(final Class<?> type)
    {
        final Method get = method(type, "get");
        final Method set = get == null ? null : method(type, "set", get.getReturnType());
        return set == null || !get.getReturnType().isPrimitive() || Modifier.isAbstract(type.getModifiers()) ?
            null : new OnePart(get, null, set);
    }

    /** Returns a public method of the instances; null if there is none. */
    static Method method(final Class<?> type, final String name, final Class<?>... parameters)
    {
        final Method found = find(type, name, parameters);
        return found == null || Modifier.isStatic(found.getModifiers()) ? null : found;
    }

    static Method staticMethod(final Class<?> type, final String name, final Class<?>... parameters)
    {
        final Method found = find(type, name, parameters);
        return found != null && Modifier.isStatic(found.getModifiers()) ? found : null;
    }

    private static Method find(final Class<?> type, final String name, final Class<?>... parameters)
    {
        try
        {
            final Method found = type.getMethod(name, parameters);
            return found.trySetAccessible() ? found : null;
        }
        catch (final NoSuchMethodException absent)
        {
            return null;
        }
    }

    static Object call(final Method method, final Object target, final Object... arguments)
    {
        try
        {
            return method.invoke(target, arguments);
        }
        catch (final ReflectiveOperationException ex)
        {
            if (ex.getCause() instanceof Error error)
            {
                throw error;
            }
            throw new IllegalArgumentException(method.getDeclaringClass().getSimpleName() + "." + method.getName() +
                " throws " + Objects.requireNonNullElse(ex.getCause(), ex).getClass().getName(), ex);
        }
    }

    static JavaType listOf(final JavaType items)
    {
        return TYPES.constructCollectionType(List.class, items);
    }

    /** One method returns the contents, and another takes them. {@code clear} may be null. */
    private record OnePart(Method write, Method clear, Method read) implements Rule
    {
        @Override
        public List<JavaType> parts(final JavaType declared)
        {
            return List.of(TYPES.constructType(write.getReturnType()));
        }

        @Override
        public List<Object> split(final Object value)
        {
            return List.of(call(write, value));
        }

        @Override
        public boolean refills()
        {
            return !Modifier.isStatic(read.getModifiers());
        }

        @Override
        public Object join(final Object target, final List<Object> parts)
        {
            if (clear != null)
            {
                call(clear, target);
            }
            final Object result = call(read, target, parts.get(0));
            return refills() ? target : result;
        }
    }
}
