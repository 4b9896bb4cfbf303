// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;


/** Tells Jackson to encode fields and record components, and nothing else. */
final class EncodedFields extends JacksonAnnotationIntrospector
{
    private static final long serialVersionUID = 1;

    private final Mappers.Use use;
    private final Class<?> ignored;

    /** Fields of the type {@code ignored} are not encoded. It may be null. */
    EncodedFields(final Mappers.Use use, final Class<?> ignored)
    {
        this.use = use;
        this.ignored = ignored;
    }

    @Override
    public VisibilityChecker<?> findAutoDetectVisibility(
        final AnnotatedClass type, final VisibilityChecker<?> checker)
    {
        final boolean isCustom = type.hasAnnotation(JsonSerialize.class) ||
            StreamSupport.stream(type.memberMethods().spliterator(), false)
                .anyMatch(method -> method.hasAnnotation(JsonValue.class));
        return isCustom || type.getRawType().isRecord() || type.getRawType().isEnum() ? checker :
            checker.withFieldVisibility(JsonAutoDetect.Visibility.ANY)
                .withGetterVisibility(JsonAutoDetect.Visibility.NONE)
                .withIsGetterVisibility(JsonAutoDetect.Visibility.NONE)
                .withSetterVisibility(JsonAutoDetect.Visibility.NONE);
    }

    @Override
    public boolean hasIgnoreMarker(final AnnotatedMember member)
    {
        return member instanceof AnnotatedField && member.getRawType().equals(ignored) || super.hasIgnoreMarker(member);
    }

    /** A request omits record components that are null, 0 or false, so that older versions accept it. */
    @Override
    public JsonInclude.Value findPropertyInclusion(final Annotated annotated)
    {
        if (use == Mappers.Use.CLIENT && annotated instanceof AnnotatedMember member &&
            member.getDeclaringClass().isRecord())
        {
            return JsonInclude.Value.empty().withValueInclusion(
                member.getRawType() == Optional.class ? JsonInclude.Include.NON_EMPTY :
                member.getRawType().isPrimitive() ? JsonInclude.Include.NON_DEFAULT : JsonInclude.Include.NON_NULL);
        }
        return JsonInclude.Value.empty();
    }

    /** Format 1 fills the collection that a constructor has created. */
    @Override
    public Boolean findMergeInfo(final Annotated annotated)
    {
        return use == Mappers.Use.STATE && annotated instanceof AnnotatedField field &&
            !field.getDeclaringClass().isRecord() &&
            (Collection.class.isAssignableFrom(field.getRawType()) || Map.class.isAssignableFrom(field.getRawType()));
    }
}
