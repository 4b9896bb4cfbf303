// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.json.Schema;
import io.synod.services.json.TypeScan;

/**
 * Converts the state of one set of classes to another. It writes the old objects under the names of the new classes,
 * and restores those from the stream, so shared objects stay shared.
 */
public final class MigrationPlan
{
    private final Set<String> problems = new TreeSet<>();
    private final Set<String> unusedRules = new TreeSet<>();
    private final StateTypes from;
    private final StateTypes to;
    private final MigrationRules rules;
    private final Layout layout;

    /** Throws {@link IllegalArgumentException} unless the rules account for every difference. */
    public MigrationPlan(final StateTypes from, final StateTypes to, final MigrationRules rules)
    {
        this.from = from;
        this.to = to;
        this.rules = rules;
        Stream.of(rules.renamed().keySet(), rules.removed(), rules.computed().keySet()).forEach(unusedRules::addAll);
        // The application's functions return objects of the new classes.
        layout = new Layout(new HashMap<>(to.complete.forms()), to.complete.marks());
        for (final StoredClass old : from.classes.values())
        {
            final StoredClass next = successorOf(old);
            if (next != null)
            {
                layout.forms().put(old.type,
                    new Layout.Form(next.name, old, partsOf(old, next), constantsOf(old, next), old.isValueClass()));
            }
        }
        if (from.timer != null && rules.timers() == null && (to.timer == null || !converts(from.timer, to.timer)))
        {
            problems.add("pending timers have the payload " + TypeScan.nameOf(from.timer) + ": add timers(...)");
        }
        unusedRules.forEach(name -> problems.add("the rule for " + name + " matches nothing in the state"));
        if (!problems.isEmpty())
        {
            throw new IllegalArgumentException("the migration is incomplete: " + String.join("; ", problems));
        }
    }

    /** Returns a new instance from {@code instances}, filled with the converted state. */
    public Object convertState(final Object state, final Supplier<?> instances) throws IOException
    {
        return convert(state, to.newRoot(instances));
    }

    /** Returns null to cancel the timer. */
    public Object convertTimer(final Object payload) throws IOException
    {
        final Object given = rules.timers() == null ? payload : rules.timers().apply(payload);
        if (given != null && to.timer == null)
        {
            throw new IOException("the new version has no timers: return null from the function in timers(...)");
        }
        return given == null ? null : convert(given, new Place(to.timer));
    }

    private Object convert(final Object value, final Place place) throws IOException
    {
        final GraphWriter writer = GraphWriter.forMigration(value, from.complete, layout);
        return new GraphReader(to, new Input(writer)).migrating().read(place);
    }

    private static String nameOf(final StoredClass owner, final String part)
    {
        return owner.name.equals(Schema.STATE) ? part : owner.name + "." + part;
    }

    /** Returns the new simple name; null if a rule removes the element. */
    private String newName(final String name, final String simpleName)
    {
        if (rules.removed().contains(name) || rules.renamed().containsKey(name))
        {
            unusedRules.remove(name);
        }
        return rules.removed().contains(name) ? null : rules.renamed().getOrDefault(name, simpleName);
    }

    /** Returns null if instances of a class do not carry over. */
    private StoredClass successorOf(final StoredClass old)
    {
        final StoredClass next = to.classes.get(newName(old.name, old.name));
        return next != null && next.isRecord == old.isRecord && next.type.isEnum() == old.type.isEnum() &&
            (next.json == null) == (old.json == null) && (next.rule == null) == (old.rule == null) ? next : null;
    }

    private IdentityHashMap<Object, String> constantsOf(final StoredClass old, final StoredClass next)
    {
        final IdentityHashMap<Object, String> names = new IdentityHashMap<>();
        old.constants.forEach((name, constant) ->
        {
            names.put(constant, newName(nameOf(old, name), name));
            if (names.get(constant) != null && !next.constants.containsKey(names.get(constant)))
            {
                onMissing(nameOf(old, name));
            }
        });
        return names;
    }

    private void onMissing(final String name)
    {
        problems.add(name + " has no successor: add rename(\"" + name + "\", ...) or remove(\"" + name + "\")");
    }

    private List<Layout.Part> partsOf(final StoredClass old, final StoredClass next)
    {
        final Map<String, Layout.Part> parts = new HashMap<>();
        for (final Layout.Part part : from.complete.forms().get(old.type).parts())
        {
            final String name = nameOf(old, part.field().name());
            final String newName = newName(name, part.field().name());
            final StoredField target = next.fields.get(newName);
            if (newName != null && (target == null || target.isOpaque()))
            {
                onMissing(name);
            }
            else if (newName != null && !rules.computed().containsKey(nameOf(next, newName)) &&
                parts.put(newName, carriedOver(old, part.field(), next, target)) != null)
            {
                problems.add("two fields become " + nameOf(next, newName) + ": remove one of them");
            }
        }
        next.fields.values().stream().filter(field -> rules.computed().containsKey(nameOf(next, field.name())))
            .forEach(field -> parts.put(field.name(), computed(next, field)));
        final List<String> required = !next.lacksConstructor() ? NewComponents.required(next.type, parts::containsKey) :
            next.fields.values().stream().filter(field -> !field.isOpaque() && !parts.containsKey(field.name()))
                .map(StoredField::name).toList();
        required.forEach(component -> problems.add(
            nameOf(next, component) + " needs a value: add set(\"" + nameOf(next, component) + "\", ...)"));
        return Layout.inOrder(parts.values().stream());
    }

    private Layout.Part computed(final StoredClass owner, final StoredField field)
    {
        final String name = nameOf(owner, field.name());
        final UnaryOperator<Object> function = rules.computed().get(name);
        unusedRules.remove(name);
        return new Layout.Part(field, old ->
        {
            try
            {
                return function.apply(old);
            }
            catch (final RuntimeException ex)
            {
                throw new StateException("the function in set(\"" + name + "\", ...) throws " + ex, ex);
            }
        }, initialOf(to, owner, field) != null);
    }

    private Layout.Part carriedOver(
        final StoredClass old, final StoredField source, final StoredClass next, final StoredField target)
    {
        final JavaType was = old.typeOf(source);
        final JavaType is = next.typeOf(target);
        final boolean isOtherCollection = !is.isTypeOrSuperTypeOf(was.getRawClass()) && canHold(was, is);
        final boolean isCustom = source.json() != null || target.json() != null;
        if (isCustom ? source.json() == null || target.json() == null :
            !(isOtherCollection ? contentsConvert(was, is) : converts(was, is)))
        {
            problems.add(nameOf(old, source.name()) + " cannot be converted from " + TypeScan.nameOf(was) + " to " +
                TypeScan.nameOf(is) + ": add set(\"" + nameOf(next, target.name()) + "\", ...), or rename or " +
                "remove the types that the new version lacks");
        }
        final Container initial = initialOf(to, next, target);
        return new Layout.Part(new StoredField(target.name(), target.field(), source.json(), false), source::get,
            isOtherCollection || (initial != null && initial != initialOf(from, old, source)));
    }

    /** The mutable collection that a field's initializer creates; null if there is none. */
    private static Container initialOf(final StateTypes types, final StoredClass owner, final StoredField field)
    {
        final Object initial = field.get(owner.prototype);
        final Container kind = initial == null ? null : types.complete.containerOf(initial);
        return kind != null && kind.isMutable() ? kind : null;
    }

    /** A set cannot hold the duplicates of a list. */
    private static boolean canHold(final JavaType was, final JavaType is)
    {
        return (was.isMapLikeType() && is.isMapLikeType()) || (was.isCollectionLikeType() &&
            is.isCollectionLikeType() && (was.isTypeOrSubTypeOf(Set.class) || !is.isTypeOrSubTypeOf(Set.class)));
    }

    private boolean contentsConvert(final JavaType was, final JavaType is)
    {
        return allConvert(StateTypes.contentsOf(was), StateTypes.contentsOf(is));
    }

    private boolean allConvert(final List<JavaType> were, final List<JavaType> are)
    {
        return were.size() == are.size() &&
            IntStream.range(0, were.size()).allMatch(i -> converts(were.get(i), are.get(i)));
    }

    /** Whether every value of an old type has a counterpart in a new type. */
    private boolean converts(final JavaType was, final JavaType is)
    {
        final Class<?> old = Values.boxed(was.getRawClass());
        final Class<?> next = Values.boxed(is.getRawClass());
        if (old.isArray())
        {
            return next.isArray() && (old != byte[].class || next == old) && contentsConvert(was, is);
        }
        if (from.find(old) == null && !StateTypes.contentsOf(was).isEmpty())
        {
            return next.isAssignableFrom(old) && contentsConvert(was, is);
        }
        if (Internals.isOfJdk(old) && !from.shapes.isAdapted(old))
        {
            return (was.isPrimitive() || !is.isPrimitive()) && (old == next || Values.widens(old, next));
        }
        return allConvert(was.getBindings().getTypeParameters(), is.getBindings().getTypeParameters()) &&
            from.classes.values().stream().filter(each -> old.isAssignableFrom(each.type))
                .filter(each -> each.type == old || (old.isSealed() && !rules.removed().contains(each.name)))
                .map(this::successorOf).allMatch(each -> each != null && next.isAssignableFrom(each.type));
    }
}
