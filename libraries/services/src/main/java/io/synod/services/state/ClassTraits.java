// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.text.Collator;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import io.synod.services.types.Rule;
import io.synod.services.types.Shapes;

/**
 * What a {@link Comparison} looks at in the instances of one class. It comes from reflection alone, and deliberately
 * shares no table with the encoder.
 */
final class ClassTraits
{
    /** One instance field. */
    record Part(Field field, Function<Object, Object> reader, boolean isCustom, boolean isOpaque)
    {
        @Override
        public String toString()
        {
            return field.getDeclaringClass().getSimpleName() + "." + field.getName();
        }
    }

    /** What shows all that an instance has. */
    enum Kind
    {
        /** Nothing, because the service's context is not state. */
        CONTEXT,
        /** Its {@code equals}. */
        VALUE,
        /** Its fields, as for a view of the JDK. */
        WRAPPER,
        /** Its items, and its settings. */
        COLLECTION,
        /** Its fields, and its serial form. */
        OBJECT
    }

    /** Whether a program can tell an instance from a copy, apart from the objects that it holds. */
    enum Identity
    {
        /** It cannot. */
        NONE,
        /** It cannot, but an instance may lead back to itself. */
        NONE_BUT_CYCLIC,
        /** It can, by comparing references or through a transient field. */
        OBSERVABLE,
        /** It can, by changing one of the two. */
        MUTABLE
    }

    /** How the application's types declare the class. */
    enum Declaration
    {
        NONE,
        /** It is stored field by field, and messages name those. */
        FIELDS,
        /** It has a custom encoding. */
        CUSTOM
    }

    final Kind kind;
    final Identity identity;
    final Declaration declaration;
    final boolean definesEquals;
    final List<Part> parts;

    /** The application's; usually null. */
    final Rule adapter;

    /** Null unless the class has its own code to say what its contents are. */
    final SerialForm serialForm;

    ClassTraits(final Class<?> type, final Marks marks)
    {
        final List<Field> fields = Internals.fieldsOf(type).filter(field -> !has(field, Modifier.STATIC)).toList();
        declaration = marks.named.contains(type) ? Declaration.FIELDS :
            marks.customClasses.stream().anyMatch(custom -> custom.isAssignableFrom(type)) ?
            Declaration.CUSTOM : Declaration.NONE;
        definesEquals = StoredClass.definesEquals(type);
        adapter = adapterOf(type, marks);
        kind = kindOf(type, marks);
        identity = identityOf(type, fields);
        serialForm = Shapes.isOfJdk(type) ? null : SerialForm.of(type, isCollection(), hasTransient(fields));
        parts = kind == Kind.VALUE || kind == Kind.CONTEXT || isFixed(type) ? List.of() : partsOf(type, fields, marks);
    }

    boolean isCollection()
    {
        return kind == Kind.COLLECTION || kind == Kind.WRAPPER;
    }

    boolean hasIdentity()
    {
        return identity == Identity.OBSERVABLE || identity == Identity.MUTABLE;
    }

    boolean isCustom()
    {
        return declaration == Declaration.CUSTOM;
    }

    boolean isNamed()
    {
        return declaration == Declaration.FIELDS;
    }

    private Rule adapterOf(final Class<?> type, final Marks marks)
    {
        return marks.adapters.containsKey(type) || isNamed() ? marks.adapters.get(type) :
            marks.adapters.entrySet().stream().filter(each -> each.getKey().isAssignableFrom(type))
                .min(Comparator.comparing(each -> each.getKey().getName())).map(Map.Entry::getValue).orElse(null);
    }

    private Kind kindOf(final Class<?> type, final Marks marks)
    {
        if (marks.contextType.isAssignableFrom(type))
        {
            return Kind.CONTEXT;
        }
        if (adapter == null &&
            (Enum.class.isAssignableFrom(type) || Collator.class.isAssignableFrom(type) || type == Class.class))
        {
            return Kind.VALUE;
        }
        if (!isNamed() && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)))
        {
            final Class<?> outer = Shapes.isOfJdk(type) ? type.getEnclosingClass() : null;
            return outer == Collections.class || outer == Arrays.class ? Kind.WRAPPER : Kind.COLLECTION;
        }
        final boolean isEqualsComplete = Shapes.isOfJdk(type) ?
            type != Optional.class && !Comparator.class.isAssignableFrom(type) : !isNamed() && isMessage(type);
        return adapter == null && definesEquals && isEqualsComplete ? Kind.VALUE : Kind.OBJECT;
    }

    private Identity identityOf(final Class<?> type, final List<Field> fields)
    {
        if (isCollection() ? kind != Kind.WRAPPER && !isFixed(type) :
            fields.stream().anyMatch(field -> !has(field, Modifier.FINAL | Modifier.TRANSIENT)))
        {
            return Identity.MUTABLE;
        }
        if (!isCollection() && !isCustom() && (!definesEquals || hasTransient(fields)))
        {
            return Identity.OBSERVABLE;
        }
        return !Shapes.isOfJdk(type) && !type.isRecord() &&
            fields.stream().anyMatch(field -> !field.getType().isPrimitive() && field.getType() != String.class) ?
            Identity.NONE_BUT_CYCLIC : Identity.NONE;
    }

    private List<Part> partsOf(final Class<?> type, final List<Field> fields, final Marks marks)
    {
        final Set<Field> inactive = marks.inactive.getOrDefault(type, Set.of());
        return fields.stream()
            .filter(field -> !inactive.contains(field) && (marks.kept.contains(field) || matters(field, marks)))
            .map(field -> new Part(
                field, Internals.reader(field), marks.customFields.contains(field), marks.opaque.contains(field)))
            .toList();
    }

    private static boolean isFixed(final Class<?> type)
    {
        return type.getName().startsWith("java.util.ImmutableCollections$");
    }

    private static boolean hasTransient(final List<Field> fields)
    {
        return fields.stream().anyMatch(field -> has(field, Modifier.TRANSIENT));
    }

    /** Protobuf caches sizes and hash codes in ordinary fields, and its {@code equals} omits nothing else. */
    static boolean isMessage(final Class<?> type)
    {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass).anyMatch(
            each -> each.getName().matches(".*[.]protobuf[.](ByteString|AbstractMessageLite)"));
    }

    private boolean matters(final Field field, final Marks marks)
    {
        final Class<?> owner = field.getDeclaringClass();
        final boolean isTransient = has(field, Modifier.TRANSIENT);
        if (!Shapes.isOfJdk(owner))
        {
            // A transient field is the application's mark, or else the serial form or the items show its contents.
            return !isTransient && !(isCollection() && isBufferOfLibrary(field, marks));
        }
        if (!Collection.class.isAssignableFrom(owner) && !Map.class.isAssignableFrom(owner))
        {
            return true;
        }
        // The fields of a view say what it shows. Those of other collections depend on their history, except settings.
        return !isTransient && (owner.getEnclosingClass() != null ||
            (has(field, Modifier.FINAL) && (field.getType() == int.class || field.getType() == boolean.class)));
    }

    /** Whether a field is a library's growing array, or a position or an iterator in it. */
    private static boolean isBufferOfLibrary(final Field field, final Marks marks)
    {
        final Class<?> type = field.getType();
        return marks.isOfLibrary.test(field.getDeclaringClass()) && !has(field, Modifier.FINAL) &&
            (type.isArray() || type == int.class || Iterator.class.isAssignableFrom(type)) &&
            Stream.of(field.getDeclaringClass().getDeclaredFields()).anyMatch(each ->
                each.getType().isArray() && !has(each, Modifier.STATIC | Modifier.FINAL | Modifier.TRANSIENT));
    }

    private static boolean has(final Field field, final int modifiers)
    {
        return (field.getModifiers() & modifiers) != 0;
    }
}
