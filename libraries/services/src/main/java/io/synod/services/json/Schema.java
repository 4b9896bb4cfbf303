// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The methods and types of one version of a service. The log stores it with the version's activation, so that newer
 * code can behave like that version.
 * <p>
 * It maps elements to descriptions. An element is a method ({@code transfer()}), a type ({@code Order}), or a part of a
 * type ({@code Order.price}). A value's type is written as a name, as {@code [Order]} for a list, as {@code (Order)}
 * for an array, as {@code <Order>} for a set, or as <code>{String:Order}</code> for a map. An optional value
 * is {@code Order?}, and a generic type has its arguments: {@code Pair(String,Order)}.
 */
public record Schema(SortedMap<String, String> elements)
{
    /** The name of the class that implements the service. That class can therefore be renamed. */
    public static final String STATE = "@state";

    /** Starts the elements that format 1 lacks. */
    public static final String SINCE_FORMAT_2 = "#";

    /** The format of the version's snapshots and digests. Without this element, it is 1. */
    public static final String FORMAT = SINCE_FORMAT_2 + "format";

    /** The version limits its state even without {@code withHeapLimit}. */
    public static final String DEFAULT_LIMIT = SINCE_FORMAT_2 + "defaultHeapLimit";

    /** The version keeps each class as its shape says. Without this element, it is <em>unshaped</em>. */
    public static final String SHAPES = SINCE_FORMAT_2 + "shapes";

    /** Commands may not have null for a primitive field. */
    public static final String STRICT_NULLS = SINCE_FORMAT_2 + "strictNulls";

    public static final String OBJECT = "object";
    public static final String ENUM = "enum";
    public static final String SEALED = "sealed interface";
    static final String CUSTOM = "custom encoding";

    /** A method, an event, a type or a part of a type in format 1, or a detail of one. */
    private static final Pattern OF_JACKSON = Pattern.compile("([^@#]|@event |@state\\.).*|#\\S*(\\.|\\(\\))\\S*");

    /** Copies the elements. */
    public Schema
    {
        elements = Collections.unmodifiableSortedMap(new TreeMap<>(elements));
    }

    /** Reads what {@link #toBytes} has written. */
    public static Schema parse(final byte[] bytes)
    {
        final SortedMap<String, String> elements = new TreeMap<>();
        new String(bytes, StandardCharsets.UTF_8).lines().map(line -> line.split("\t", 2))
            .forEach(parts -> elements.put(parts[0], parts.length > 1 ? parts[1] : ""));
        return new Schema(elements);
    }

    public byte[] toBytes()
    {
        return elements.entrySet().stream().map(element -> element.getKey() + "\t" + element.getValue() + "\n")
            .collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8);
    }

    public boolean has(final String element)
    {
        return elements.containsKey(element);
    }

    /** Returns the schema of the same classes in format 1. */
    public Schema inFormat1()
    {
        return without(element -> element.startsWith(SINCE_FORMAT_2));
    }

    /** Omits the elements that only a version with shapes has. */
    public Schema withoutShapes()
    {
        return without(element -> element.equals(STRICT_NULLS) || element.equals(DEFAULT_LIMIT) ||
            element.equals(SHAPES) || element.startsWith(SINCE_FORMAT_2 + "sent "));
    }

    /**
     * Omits the elements that describe Jackson's view of the types, unless another schema has them too. Versions with
     * {@link #SHAPES} do not depend on that view, which an annotation or the type of a new field can change.
     */
    public Schema forComparisonWith(final Schema other)
    {
        return without(element -> !other.has(element) && OF_JACKSON.matcher(element).matches());
    }

    public Schema without(final Predicate<String> isOmitted)
    {
        final SortedMap<String, String> rest = new TreeMap<>(elements);
        rest.keySet().removeIf(isOmitted);
        return new Schema(rest);
    }

    public Schema with(final String element, final String description)
    {
        final SortedMap<String, String> all = new TreeMap<>(elements);
        all.put(element, description);
        return new Schema(all);
    }

    public boolean isObject(final String element)
    {
        return OBJECT.equals(elements.get(element));
    }

    public boolean isCustom(final String element)
    {
        return CUSTOM.equals(elements.get(element));
    }

    /** Returns the name that a user knows. Several elements may describe one field. */
    public static String subjectOf(final String element)
    {
        return element.replaceFirst("^" + SINCE_FORMAT_2 + "(\\w+ )?", "");
    }

    /** Returns a sentence for each element of an older schema that this one lacks or describes differently. */
    public List<String> changesSince(final Schema older)
    {
        final Map<String, String> changes = new TreeMap<>();
        older.elements.forEach((element, was) ->
        {
            final String is = elements.get(element);
            if (!was.equals(is))
            {
                changes.put(subjectOf(element), is == null ? "removed" : "changed from " + was + " to " + is);
            }
        });
        return changes.entrySet().stream().map(change -> change.getKey() + " was " + change.getValue()).toList();
    }

    /** Returns the elements that an older schema lacks. */
    public List<String> additionsSince(final Schema older)
    {
        return elements.keySet().stream().filter(element -> !older.has(element)).toList();
    }
}
