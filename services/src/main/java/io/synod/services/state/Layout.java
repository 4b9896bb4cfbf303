// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;

/** What is written for each class of the application: in one version, or on the way to the next. */
record Layout(Map<Class<?>, Form> forms)
{
    /**
     * How the instances of one class are written.
     *
     * @param constants    the names of an enum's constants.
     * @param isValueClass whether an instance with immutable contents has no identity.
     */
    record Form(String name, StoredClass source, List<Part> parts, Map<Object, String> constants, boolean isValueClass)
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
    static Layout of(final StateTypes types, final Schema active)
    {
        return of(types, name -> active.has(StateTypes.element(name)));
    }

    /** {@code isActive} selects among names such as {@code Order} and {@code Order.price}. */
    static Layout of(final StateTypes types, final Predicate<String> isActive)
    {
        final Map<Class<?>, Form> forms = new HashMap<>();
        types.classes.values().stream().filter(stored -> isActive.test(stored.name)).forEach(stored ->
        {
            final Predicate<String> hasPart = part -> isActive.test(stored.name + "." + part);
            forms.put(stored.type, new Form(stored.name, stored,
                inOrder(stored.fields.values().stream().filter(field -> !field.isOpaque() && hasPart.test(field.name()))
                    .map(field -> new Part(field, field::get, false))),
                stored.constants.keySet().stream().filter(hasPart)
                    .collect(Collectors.toMap(stored.constants::get, name -> name)),
                hasPart.test(StoredClass.VALUE_MARK) && stored.isValueClass()));
        });
        return new Layout(forms);
    }

    /** Numbers and strings come first, so that an object in a cycle has them when a record's constructor sees it. */
    static List<Part> inOrder(final Stream<Part> parts)
    {
        return parts.sorted(Comparator.comparing((Part part) -> !Values.isLeafType(part.field.field().getType()))
            .thenComparing(part -> part.field.name())).toList();
    }

    Form formOf(final Object value)
    {
        final Form exact = forms.get(SealedTypes.classOf(value));
        return exact != null ? exact : forms.values().stream()
            .filter(form -> form.source.json != null && form.source.type.isInstance(value))
            .min(Comparator.comparing(Form::name)).orElseThrow(() -> new StateException("it holds a " +
                value.getClass().getName() + ", which is not a type of the active version: make its supertype " +
                "sealed, and store a new subtype only if context.version() is new enough"));
    }
}
