// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;

/** What is written for each class of the application: in one version, or on the way to the next. */
public record Layout(Map<Class<?>, Form> forms, Marks marks)
{
    /**
     * How the instances of one class are written.
     *
     * @param constants    the names of an enum's constants.
     * @param isValueClass whether an instance with immutable contents has no identity.
     */
    record Form(
        String name,
        StoredClass source,
        List<Part> parts,
        IdentityHashMap<Object, String> constants,
        boolean isValueClass)
    {
    }

    /**
     * One written field.
     *
     * @param value       computes the field's value from its owner.
     * @param isRecreated whether the new code chooses the class of the field's collection.
     */
    record Part(StoredField field, UnaryOperator<Object> value, boolean isRecreated)
    {
    }

    /** Returns what a version stores in format 2. */
    public static Layout of(final StateTypes types, final Schema active)
    {
        return of(types, name -> active.has(StateTypes.element(name)));
    }

    /** {@code isActive} selects among names such as {@code Order} and {@code Order.price}. */
    public static Layout of(final StateTypes types, final Predicate<String> isActive)
    {
        final Map<Class<?>, Form> forms = new HashMap<>();
        types.classes.values().stream().filter(stored -> stored.isUndeclared || isActive.test(stored.name))
            .forEach(stored -> forms.put(stored.type, formOf(stored, isActive)));
        return new Layout(forms, new Marks(types, isActive));
    }

    private static Form formOf(final StoredClass stored, final Predicate<String> isActive)
    {
        final Predicate<String> hasPart = part -> stored.isUndeclared || isActive.test(stored.name + "." + part);
        final IdentityHashMap<Object, String> constants = new IdentityHashMap<>();
        stored.constants.keySet().stream().filter(hasPart)
            .forEach(name -> constants.put(stored.constants.get(name), name));
        return new Form(stored.name, stored,
            inOrder(stored.fields.values().stream().filter(field -> !field.isOpaque() && hasPart.test(field.name()))
                .map(field -> new Part(field, field::get, false))),
            constants, hasPart.test(StoredClass.VALUE_MARK) && stored.isValueClass());
    }

    /** Numbers and strings come first, so that an object in a cycle has them when a record's constructor sees it. */
    static List<Part> inOrder(final Stream<Part> parts)
    {
        return parts.sorted(Comparator.comparing((Part part) -> !Values.isLeafType(part.field.field().getType()))
            .thenComparing(part -> part.field.name())).toList();
    }

    /** Returns null if a value has no form, as a plain collection does. */
    Form find(final Object value)
    {
        Form best = forms.get(SealedTypes.classOf(value));
        if (best != null)
        {
            return best;
        }
        for (final Form form : forms.values())
        {
            if (form.source.coversSubclasses() && form.source.type.isInstance(value) &&
                (best == null || isPreferred(form, best)))
            {
                best = form;
            }
        }
        return best;
    }

    /** Among custom encodings, the first by name; among rules, that of the most specific class. */
    private static boolean isPreferred(final Form form, final Form other)
    {
        final int deeper = depthOf(form.source) - depthOf(other.source);
        return deeper != 0 ? deeper > 0 : form.name.compareTo(other.name) < 0;
    }

    private static int depthOf(final StoredClass stored)
    {
        return stored.rule == null ? 0 : depthOf(stored.type);
    }

    private static int depthOf(final Class<?> type)
    {
        return 1 + Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .mapToInt(Layout::depthOf).max().orElse(0);
    }

    /** Returns the kind of a value that is written as a container; null for any other. */
    Container containerOf(final Object value)
    {
        final Container kind = forms.containsKey(value.getClass()) ? null : Container.of(value);
        final Form form = kind == Container.CUSTOM ? find(value) : null;
        return form != null && form.source.rule != null ? null : kind;
    }

    Form formOf(final Object value)
    {
        final Form form = find(value);
        if (form == null)
        {
            throw new StateException("it holds a " + value.getClass().getName() + ", which is not a type of the " +
                "active version: make its supertype sealed, and store a new subtype only if context.version() is " +
                "new enough");
        }
        return form;
    }
}
