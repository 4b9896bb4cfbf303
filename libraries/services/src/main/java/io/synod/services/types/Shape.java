// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.List;

/**
 * How the instances of one class are kept.
 *
 * @param fields   those of a transparent class, all accessible; a record's are in the order of its components.
 * @param rule     null unless the kind is {@link Kind#RULE}.
 * @param instance null unless the kind is {@link Kind#SINGLETON}.
 * @param refusal  the cause and the remedy, to follow the name of the class; null unless it is refused.
 */
public record Shape(Kind kind, Class<?> type, List<Field> fields, Rule rule, Object instance, String refusal)
{
    /** The ways to keep a class. */
    public enum Kind
    {
        /** A primitive, or an immutable class of the JDK, such as a string or a time. */
        VALUE,
        ENUM,
        /** It has one instance, as a Kotlin {@code object} does. */
        SINGLETON,
        ARRAY,
        OPTIONAL,
        /** An {@code AtomicLong}, {@code AtomicInteger} or {@code AtomicBoolean}. */
        ATOMIC,
        /** A {@code Collection} or {@code Map}. An empty one is refilled in the order of iteration. */
        COLLECTION,
        /** A {@link Rule} takes it apart. */
        RULE,
        /** An abstract type whose subclasses are known. */
        SEALED,
        /** Its fields are all that it has. */
        TRANSPARENT,
        REFUSED
    }

    static Shape of(final Kind kind, final Class<?> type)
    {
        return new Shape(kind, type, List.of(), null, null, null);
    }

    static Shape of(final Class<?> type, final Rule rule)
    {
        return new Shape(Kind.RULE, type, List.of(), rule, null, null);
    }

    static Shape refusing(final Class<?> type, final String refusal)
    {
        return new Shape(Kind.REFUSED, type, List.of(), null, null, refusal);
    }

    /**
     * Creates an instance of a transparent class: a record from its components, and any other for its fields to be
     * set. That runs the constructor without parameters, or else none.
     */
    public Object create(final Object... components) throws ReflectiveOperationException
    {
        final Constructor<?> constructor = Instances.constructorOf(type);
        return constructor == null ? Instances.allocate(type) : constructor.newInstance(components);
    }
}
