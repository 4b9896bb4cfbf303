// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.json.Schema;
import io.synod.services.json.TypeScan;

/** Describes the types of calls for a {@link Schema}, and says which of their parts the active version has. */
public final class SentTypes
{
    private static final String ELEMENT = Schema.SINCE_FORMAT_2 + "sent ";
    private static final int MAX_NAME_LENGTH = 500;

    /** Null for a client, which has every part, skips those of newer versions, and accepts null items. */
    private final Schema active;
    private final SortedMap<String, String> elements = new TreeMap<>();
    private final Map<String, Class<?>> classes = new HashMap<>();
    private final List<String> required = new ArrayList<>();
    private final Set<Class<?>> endless;

    SentTypes(final Schema active)
    {
        this(active, new HashSet<>());
    }

    private SentTypes(final Schema active, final Set<Class<?>> endless)
    {
        this.active = active;
        this.endless = endless;
    }

    /** Returns a description whose additions count only after {@link #addAll}. */
    SentTypes newAttempt()
    {
        final SentTypes attempt = new SentTypes(active, endless);
        attempt.classes.putAll(classes);
        return attempt;
    }

    void addAll(final SentTypes attempt)
    {
        elements.putAll(attempt.elements);
        classes.putAll(attempt.classes);
        required.addAll(attempt.required);
    }

    boolean isOfMember()
    {
        return active != null;
    }

    /** The element of a method, an event, a type or a part of a type in a {@link Schema}. */
    public static String element(final String name)
    {
        return ELEMENT + name;
    }

    public SortedMap<String, String> elements()
    {
        return elements;
    }

    /** The application's types so far. */
    public Collection<Class<?>> classes()
    {
        return classes.values();
    }

    /** The fields that the active version lacks, and without which their classes cannot be created. */
    public List<String> required()
    {
        return required;
    }

    boolean rejectsNullPrimitives()
    {
        return active != null && active.has(Schema.STRICT_NULLS);
    }

    /** Adds an element to the description, and returns whether the active version has it. */
    public boolean add(final String name, final String description)
    {
        elements.put(element(name), description);
        return active == null || active.has(element(name));
    }

    void require(final String type, final String part)
    {
        if (active.has(element(type)))
        {
            required.add(type + "." + part);
        }
    }

    /** Throws {@link BadName} unless the name tells the type from all others. */
    String nameOf(final JavaType type)
    {
        final Class<?> raw = type.getRawClass();
        final Class<?> other = classes.putIfAbsent(raw.getSimpleName(), raw);
        final String name = TypeScan.nameOf(type);
        if (other != null && other != raw)
        {
            throw new BadName(", and " + other.getName() + " has the same simple name: rename one of them");
        }
        if (name.length() > MAX_NAME_LENGTH || endless.contains(raw))
        {
            endless.add(raw);
            throw new BadName(", whose type arguments grow without end: use a class without type parameters");
        }
        return name;
    }

    /** A type has no name that tells it from all others. The message follows the name of its class. */
    static final class BadName extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        BadName(final String why)
        {
            super(why);
        }
    }
}
