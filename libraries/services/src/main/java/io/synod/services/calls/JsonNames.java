// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.TextNode;

import io.synod.services.json.Mappers;
import io.synod.services.types.Instances;

/**
 * The names that Jackson's annotations give to the fields of one class. A name loses nothing, and Jackson's mapping
 * uses it, so calls keep it. They ignore the annotations that hide or reshape a field.
 */
final class JsonNames
{
    private static final ObjectMapper JACKSON = Mappers.forRequests();

    /** Properties that only a getter has. Jackson's mapping sends them, and nobody reads them. */
    final List<String> derived = new ArrayList<>();
    /** Whether Jackson's mapping may send a field's value under another name. */
    final boolean isReshaped;

    private final Map<String, String> names = new HashMap<>();

    JsonNames(final JavaType type, final List<Field> fields)
    {
        boolean hasOtherNames = false;
        for (final BeanPropertyDefinition property : propertiesOf(type))
        {
            if (fields.stream().anyMatch(field -> field.getName().equals(property.getInternalName())))
            {
                names.put(property.getInternalName(), property.getName());
                hasOtherNames |= property.getAccessor().hasAnnotation(JsonUnwrapped.class);
            }
            else if (property.hasSetter() || property.hasConstructorParameter())
            {
                hasOtherNames = true;
            }
            else
            {
                derived.add(property.getName());
            }
        }
        isReshaped = hasOtherNames ||
            Stream.of(type.getRawClass().getMethods()).anyMatch(each -> each.isAnnotationPresent(JsonAnyGetter.class));
    }

    private static List<BeanPropertyDefinition> propertiesOf(final JavaType type)
    {
        try
        {
            return JACKSON.getSerializationConfig().introspect(type).findProperties().stream()
                .filter(property -> property.getAccessor() != null).toList();
        }
        catch (final RuntimeException contradictoryAnnotations)
        {
            return List.of();
        }
    }

    /** A field that an annotation hides gets the name that it would have without that. */
    String of(final Field field)
    {
        final JsonProperty property = field.getAnnotation(JsonProperty.class);
        final JsonNaming naming = field.getDeclaringClass().getAnnotation(JsonNaming.class);
        if (names.containsKey(field.getName()) || (property != null && !property.value().isEmpty()))
        {
            return names.containsKey(field.getName()) ? names.get(field.getName()) : property.value();
        }
        return naming != null && Instances.empty(naming.value()) instanceof PropertyNamingStrategies.NamingBase rule ?
            rule.translate(field.getName()) : field.getName();
    }

    /** Returns a string or a number for each constant: its name, unless annotations give each its own. */
    static Map<Object, JsonNode> ofConstants(final Class<?> type)
    {
        final Map<Object, JsonNode> labels = new HashMap<>();
        final List<Object> constants = List.of((Object[])type.getEnumConstants());
        constants.forEach(constant -> labels.put(constant, labelOf(constant)));
        if (labels.values().stream().filter(Objects::nonNull).map(JsonNode::asText).distinct().count() < labels.size())
        {
            constants.forEach(constant -> labels.put(constant, TextNode.valueOf(((Enum<?>)constant).name())));
        }
        return labels;
    }

    /** Returns null if annotations make a constant anything but a string, a number or a boolean. */
    private static JsonNode labelOf(final Object constant)
    {
        try
        {
            final JsonNode label = JACKSON.valueToTree(constant);
            return label.isTextual() || label.isBoolean() || (label.isNumber() && Double.isFinite(label.asDouble())) ?
                label : null;
        }
        catch (final RuntimeException failingAnnotations)
        {
            return null;
        }
    }
}
