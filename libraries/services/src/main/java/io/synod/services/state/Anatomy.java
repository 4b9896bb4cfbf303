// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.text.Collator;
import java.util.ArrayList;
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
 * What the proof looks at in the instances of one class. It comes from reflection alone, and deliberately shares no
 * table with the encoder.
 */
final class Anatomy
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

    /** Whether {@code equals} shows all that an instance has. */
    final boolean isValue;
    final boolean isContext;
    final boolean isCollection;

    /** Whether this is a wrapper of the JDK, whose fields show all that it has. */
    final boolean isWrapper;
    final boolean isMutable;

    /** Whether a program can tell an instance from a copy, apart from the objects that it holds. */
    final boolean hasIdentity;

    /** Whether an instance without identity may lead back to itself. */
    final boolean mayRecur;
    final boolean isCustom;
    final boolean isNamed;
    final boolean definesEquals;
    final List<Part> parts;

    /** The application's; usually null. */
    final Rule adapter;

    /** Null unless the class has its own code to say what its contents are. */
    final SerialForm serialForm;

    Anatomy(final Class<?> type, final Marks marks)
    {
        final boolean isOfJdk = Shapes.isOfJdk(type);
        final List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass())
        {
            Stream.of(each.getDeclaredFields()).filter(field -> !has(field, Modifier.STATIC)).forEach(fields::add);
        }
        final Class<?> outer = isOfJdk ? type.getEnclosingClass() : null;
        final boolean isFixed = type.getName().startsWith("java.util.ImmutableCollections$");
        isContext = marks.contextType.isAssignableFrom(type);
        isNamed = marks.named.contains(type);
        isCollection = (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) && !isNamed;
        definesEquals = StoredClass.definesEquals(type);
        adapter = marks.adapters.containsKey(type) || isNamed ? marks.adapters.get(type) :
            marks.adapters.entrySet().stream().filter(each -> each.getKey().isAssignableFrom(type))
                .min(Comparator.comparing(each -> each.getKey().getName())).map(Map.Entry::getValue).orElse(null);
        isValue = adapter == null && (Enum.class.isAssignableFrom(type) || Collator.class.isAssignableFrom(type) ||
            type == Class.class || (definesEquals && !isCollection && (isOfJdk ?
            type != Optional.class && !Comparator.class.isAssignableFrom(type) : !isNamed && isMessage(type))));
        isWrapper = isCollection && (outer == Collections.class || outer == Arrays.class);
        isMutable = isCollection ? !isWrapper && !isFixed :
            fields.stream().anyMatch(field -> !has(field, Modifier.FINAL) && !has(field, Modifier.TRANSIENT));
        isCustom = !isNamed && marks.customClasses.stream().anyMatch(custom -> custom.isAssignableFrom(type));
        hasIdentity = isMutable || (!isCollection && !isCustom &&
            (!definesEquals || fields.stream().anyMatch(field -> has(field, Modifier.TRANSIENT))));
        mayRecur = !isOfJdk && !type.isRecord() &&
            fields.stream().anyMatch(field -> !field.getType().isPrimitive() && field.getType() != String.class);
        serialForm = isOfJdk ? null :
            SerialForm.of(type, isCollection, fields.stream().anyMatch(field -> has(field, Modifier.TRANSIENT)));
        final Set<Field> inactive = marks.inactive.getOrDefault(type, Set.of());
        parts = isValue || isFixed || isContext ? List.of() : fields.stream()
            .filter(field -> !inactive.contains(field) && (marks.kept.contains(field) || matters(field, marks)))
            .map(field -> new Part(
                field, Internals.reader(field), marks.customFields.contains(field), marks.opaque.contains(field)))
            .toList();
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
            return !isTransient && !(isCollection && isBufferOfLibrary(field, marks));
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
