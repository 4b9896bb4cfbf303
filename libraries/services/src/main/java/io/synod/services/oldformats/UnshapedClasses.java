// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.synod.services.json.Scalars;
import io.synod.services.state.Internals;
import io.synod.services.state.Values;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/**
 * The shapes that release 1.0.0 gives to the classes of a state. The versions that it has activated keep them. They
 * omit synthetic fields and those that a library declares transient, so verification fails if such a field has data.
 */
public final class UnshapedClasses
{
    private UnshapedClasses()
    {
    }

    public static Shape of(final Class<?> type)
    {
        final boolean isCollection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        if (type.isEnum() || Values.isLeafType(type) || Scalars.isAtomic(type))
        {
            return shape(type.isEnum() ? Shape.Kind.ENUM : Shape.Kind.VALUE, type, List.of());
        }
        if (type.isArray() || type == Optional.class || (isCollection && Shapes.isOfJdk(type)))
        {
            return shape(Shape.Kind.COLLECTION, type, List.of());
        }
        if (isCollection || Shapes.isOfJdk(type))
        {
            return shape(Shape.Kind.REFUSED, type, List.of());
        }
        if (Modifier.isAbstract(type.getModifiers()))
        {
            return shape(type.isSealed() ? Shape.Kind.SEALED : Shape.Kind.REFUSED, type, List.of());
        }
        final List<String> components = !type.isRecord() ? List.of() :
            Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
        return shape(Shape.Kind.TRANSPARENT, type, Internals.stateFieldsOf(type).filter(field -> !field.isSynthetic())
            .sorted(Comparator.comparingInt(field -> components.indexOf(field.getName()))).toList());
    }

    private static Shape shape(final Shape.Kind kind, final Class<?> type, final List<Field> fields)
    {
        return new Shape(kind, type, fields, null, null, ", which release 1.0.0 does not store");
    }
}
