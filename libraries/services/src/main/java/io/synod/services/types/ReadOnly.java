// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;

/**
 * A collection or map that is made from its items: by a static {@code copyOf}, as in Guava, or by filling an instance
 * and calling {@code build}, as in Kotlin. Its parts are lists: the items, or the keys and the values.
 */
record ReadOnly(Class<?> type, Method factory) implements Rule
{
    /** Returns null for any other class. */
    static Rule of(final Class<?> type)
    {
        final List<Class<?>> sources =
            Map.class.isAssignableFrom(type) ? List.of(Map.class) : List.of(Iterable.class, Collection.class);
        return Stream.concat(sources.stream().map(source -> Conventions.staticMethod(type, "copyOf", source))
                    .filter(copyOf -> copyOf != null && type.isAssignableFrom(copyOf.getReturnType())),
                Stream.ofNullable(Conventions.method(type, "build"))
                    .filter(build -> build.getReturnType().isAssignableFrom(type) && Instances.empty(type) != null))
            .findFirst().map(factory -> new ReadOnly(type, factory)).orElse(null);
    }

    @Override
    public List<JavaType> parts(final JavaType declared)
    {
        return Stream.of(declared.getKeyType(), declared.getContentType()).filter(Objects::nonNull)
            .map(Conventions::listOf).toList();
    }

    @Override
    public List<Object> split(final Object value)
    {
        return value instanceof Map<?, ?> map ? List.of(new ArrayList<>(map.keySet()), new ArrayList<>(map.values())) :
            List.of(new ArrayList<>((Collection<?>)value));
    }

    @Override
    public boolean refills()
    {
        return false;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object join(final Object target, final List<Object> parts)
    {
        final boolean isCopied = Modifier.isStatic(factory.getModifiers());
        final Object filled = !isCopied ? Instances.empty(type) :
            Map.class.isAssignableFrom(type) ? new LinkedHashMap<>() : new ArrayList<>();
        if (filled instanceof Map<?, ?> map)
        {
            final Iterator<?> values = ((List<?>)parts.get(1)).iterator();
            ((List<?>)parts.get(0)).forEach(key -> ((Map<Object, Object>)map).put(key, values.next()));
        }
        else
        {
            ((Collection<Object>)filled).addAll((List<?>)parts.get(0));
        }
        return isCopied ? Conventions.call(factory, null, filled) : Conventions.call(factory, filled);
    }
}
