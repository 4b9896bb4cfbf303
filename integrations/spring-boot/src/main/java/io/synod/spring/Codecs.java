// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

import io.synod.Codec;
import io.synod.protocol.ConfigException;

/** Chooses the codec of a type: a {@link Codec} bean, a built-in codec, or JSON with the application's Jackson. */
final class Codecs
{
    private static final boolean HAS_JACKSON_3 = isPresent("tools.jackson.databind.json.JsonMapper");
    private static final boolean HAS_JACKSON_2 = isPresent("com.fasterxml.jackson.databind.ObjectMapper");

    private final BeanFactory beans;
    private final Map<Class<?>, Codec<?>> byValueClass = new ConcurrentHashMap<>();

    Codecs(final BeanFactory beans)
    {
        this.beans = beans;
    }

    private static boolean isPresent(final String className)
    {
        return ClassUtils.isPresent(className, Codecs.class.getClassLoader());
    }

    /** Returns the codec of a type. {@code user} is the component that needs it, and is named in the error message. */
    Codec<?> of(final ResolvableType type, final Object user)
    {
        return bean(type).or(() -> builtIn(type.toClass())).or(() -> json(type)).orElseThrow(
            () -> new ConfigException(user + " needs a codec: define a bean of type Codec<" + type +
            ">, or add Spring Boot's Jackson starter for JSON"));
    }

    /**
     * Returns the codec for a value's class. A codec bean for a supertype matches too, because a listener that takes
     * the supertype will decode the value with that bean.
     */
    Codec<?> ofValue(final Class<?> type)
    {
        Codec<?> codec = byValueClass.get(type);
        if (codec == null)
        {
            // Avoid computeIfAbsent: the lookup may create beans that send records, and so reenter the map.
            codec = bean(ResolvableType.forClass(type)).or(() -> builtIn(type))
                .or(() -> supertypesOf(type).flatMap(each -> bean(ResolvableType.forClass(each)).stream()).findFirst())
                .orElseGet(() -> of(ResolvableType.forClass(type), "SynodTemplate"));
            byValueClass.put(type, codec);
        }
        return codec;
    }

    private static Stream<Class<?>> supertypesOf(final Class<?> type)
    {
        return Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(each -> each != Object.class).flatMap(each -> Stream.concat(Stream.of(each), supertypesOf(each)));
    }

    private Optional<Codec<?>> bean(final ResolvableType type)
    {
        return Optional.ofNullable(
            beans.<Codec<?>>getBeanProvider(ResolvableType.forClassWithGenerics(Codec.class, type)).getIfAvailable());
    }

    private static Optional<Codec<?>> builtIn(final Class<?> type)
    {
        return Optional.ofNullable(type == String.class ? Codec.utf8() : type == byte[].class ? Codec.bytes() : null);
    }

    private Optional<Codec<?>> json(final ResolvableType resolvable)
    {
        final Type type = resolved(resolvable);
        return (HAS_JACKSON_3 ? Jackson3.codec(beans, type) : Optional.<Codec<?>>empty())
            .or(() -> HAS_JACKSON_2 ? Jackson2.codec(beans, type) : Optional.empty());
    }

    /** Resolves all type variables, because Jackson would read an object of an unresolved type as a map. */
    private static Type resolved(final ResolvableType type)
    {
        return !type.hasGenerics() ? type.toClass() : ResolvableType.forClassWithGenerics(type.toClass(),
            Stream.of(type.getGenerics()).map(each -> ResolvableType.forType(resolved(each)))
            .toArray(ResolvableType[]::new)).getType();
    }

    /** Loaded only if the library is present. */
    private static final class Jackson3
    {
        static Optional<Codec<?>> codec(final BeanFactory beans, final Type type)
        {
            return Optional.ofNullable(beans.getBeanProvider(JsonMapper.class).getIfAvailable()).map(
                json -> Codec.<Object>of(json::writeValueAsBytes, json.readerFor(json.constructType(type))::readValue));
        }
    }

    /** Loaded only if the library is present. */
    private static final class Jackson2
    {
        static Optional<Codec<?>> codec(final BeanFactory beans, final Type type)
        {
            return Optional.ofNullable(beans.getBeanProvider(ObjectMapper.class).getIfAvailable()).map(
                json -> Codec.<Object>of(json::writeValueAsBytes, json.readerFor(json.constructType(type))::readValue));
        }
    }
}
