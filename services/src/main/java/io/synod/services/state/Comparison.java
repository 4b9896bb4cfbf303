// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.text.Collator;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;

import io.synod.services.json.CollectionKind;

/**
 * Walks a live and a restored state together. It compares classes, fields, order, comparators, and which objects are
 * identical, and so finds what an encoding omits.
 */
final class Comparison
{
    /** Reads the fields of a class that {@link StateTypes} does not describe, such as a comparator. */
    private static final ClassValue<List<Function<Object, Object>>> FOREIGN = new ClassValue<>()
    {
        @Override
        protected List<Function<Object, Object>> computeValue(final Class<?> type)
        {
            // The fields of the JDK's collections depend on their history. Those of its views say what they show.
            final boolean isCollection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
            return Internals.stateFieldsOf(type).filter(field -> !isCollection ||
                !Internals.isOfJdk(field.getDeclaringClass()) || field.getDeclaringClass().getEnclosingClass() != null)
                .map(Internals::reader).toList();
        }
    };

    /** The contents of two values that remain to be compared. */
    private static final class Frame
    {
        private final int count;
        private final IntConsumer comparison;
        private final StoredField field;
        private final Scope scope;
        private int index;

        Frame(final int count, final IntConsumer comparison, final StoredField field, final Scope scope)
        {
            this.count = count;
            this.comparison = comparison;
            this.field = field;
            this.scope = scope;
        }
    }

    /** What the compared values are a part of. */
    private enum Scope
    {
        STATE("A constructor must not change what it gets, and onLoaded must change only transient fields"),
        FORMAT_1("This version still has the encoding of release 0.3.0: make the field transient, or raise the " +
            "version. That resets a field that an annotation hides, and keeps it from then on"),
        CUSTOM_ENCODING("Its custom encoding must keep every field that is not transient"),
        COLLECTION("A restore takes a comparator or a view from the field's initializer, and creates objects with " +
            "the constructor without parameters: use a separate class or field for each order");

        private final String advice;

        Scope(final String advice)
        {
            this.advice = advice;
        }
    }

    private final Deque<Frame> stack = new ArrayDeque<>();
    private final ObjectNumbers liveNumbers = new ObjectNumbers();
    private final ObjectNumbers restoredNumbers = new ObjectNumbers();

    /** The last counterpart of each object whose identity does not matter, so that a cycle ends. */
    private final IdentityHashMap<Object, Object> visited = new IdentityHashMap<>();

    /** The mutable objects inside custom encodings, which a restore always copies. */
    private final ObjectNumbers encodedParts = new ObjectNumbers();
    private final Layout layout;
    private final MutableSearch mutables;
    private final Progress progress;
    private final boolean isFormat1;
    private boolean checksOpaqueFields = true;
    private StoredField field;
    private Scope scope;

    Comparison(final Layout layout, final boolean isFormat1, final Progress progress)
    {
        this.layout = layout;
        this.isFormat1 = isFormat1;
        this.progress = progress;
        mutables = new MutableSearch(layout);
        scope = isFormat1 ? Scope.FORMAT_1 : Scope.STATE;
    }

    /** Such fields may differ between members, so they must not affect what an activation does. */
    Comparison withoutOpaqueFields()
    {
        checksOpaqueFields = false;
        return this;
    }

    /** Throws at the first difference, and names its field. It names no value, because those may be secret. */
    void check(final Object live, final Object restored) throws IOException
    {
        try
        {
            compare(live, restored);
            while (!stack.isEmpty())
            {
                progress.onStep();
                final Frame top = stack.peek();
                if (top.index == top.count - 1)
                {
                    stack.pop();
                }
                field = top.field;
                scope = top.scope;
                top.comparison.accept(top.index++);
            }
        }
        catch (final RuntimeException ex)
        {
            throw StateException.at(Objects.toString(field, "the state"), ex);
        }
    }

    private void push(final int count, final IntConsumer comparison)
    {
        if (count > 0)
        {
            stack.push(new Frame(count, comparison, field, scope));
        }
    }

    private void require(final boolean isSame, final String what)
    {
        if (!isSame)
        {
            throw new StateException("it comes back with " +
                (scope == Scope.COLLECTION ? "another comparator or view" : what) + ". " + scope.advice);
        }
    }

    private void compare(final Object live, final Object restored)
    {
        if (live == restored)
        {
            return;
        }
        if (Values.isLeaf(live) || restored == null)
        {
            require(Objects.equals(live, restored), "another value");
            return;
        }
        final Layout.Form form = layout.forms().get(live.getClass());
        final Container kind = form == null ? Container.of(live) : null;
        if (kind != null)
        {
            compareContainers(kind, live, restored);
        }
        else if (live.getClass().isArray())
        {
            compareArrays(live, restored);
        }
        else
        {
            require(live.getClass() == restored.getClass(), "another class");
            if (form != null && form.source().json == null)
            {
                compareObjects(form, live, restored);
            }
            else
            {
                compareForeign(live, restored);
            }
        }
    }

    /** Whether two mutable objects are met for the first time. */
    private boolean areNew(final Object live, final Object restored)
    {
        if (!isFormat1 && !live.getClass().isArray())
        {
            checkNotPartlyEncoded(live);
        }
        if (isFormat1 || scope == Scope.CUSTOM_ENCODING)
        {
            return visited.put(restored, live) != live;
        }
        final int number = liveNumbers.meet(live);
        require(number == restoredNumbers.meet(restored), "a copy of an object that it shares with another field");
        return number == ObjectNumbers.NONE;
    }

    private void checkNotPartlyEncoded(final Object live)
    {
        final boolean isEncoded = scope == Scope.CUSTOM_ENCODING;
        if (isEncoded)
        {
            encodedParts.meet(live);
        }
        if ((isEncoded ? liveNumbers : encodedParts).numberOf(live) != ObjectNumbers.NONE)
        {
            throw new StateException("it shares a mutable object between a custom encoding and the rest of the " +
                "state, and a restore would make two: store a copy in one place");
        }
    }

    private void compareArrays(final Object live, final Object restored)
    {
        final int length = Array.getLength(live);
        require(length == Array.getLength(restored), "another length");
        if (length > 0 && areNew(live, restored))
        {
            if (live instanceof Object[] items)
            {
                push(length, i -> compare(items[i], ((Object[])restored)[i]));
            }
            else
            {
                require(Objects.deepEquals(live, restored), "other items");
            }
        }
    }

    private void compareObjects(final Layout.Form form, final Object live, final Object restored)
    {
        if (!form.source().isRecord && !mutables.isValueObject(live) && !areNew(live, restored))
        {
            return;
        }
        push(form.parts().size(), i ->
        {
            field = form.parts().get(i).field();
            scope = field.json() == null ? scope : Scope.CUSTOM_ENCODING;
            compare(field.get(live), field.get(restored));
        });
        for (final StoredField each : form.source().fields.values())
        {
            if (checksOpaqueFields && each.isOpaque() && !Objects.deepEquals(each.get(live), each.get(restored)))
            {
                field = each;
                throw new StateException("its type cannot be stored: make the field transient, or use another type");
            }
        }
    }

    private void compareForeign(final Object live, final Object restored)
    {
        final boolean isMutable = scope == Scope.STATE &&
            Internals.stateFieldsOf(live.getClass()).anyMatch(each -> !Modifier.isFinal(each.getModifiers()));
        if (isMutable ? areNew(live, restored) : visited.put(restored, live) != live)
        {
            scope = scope == Scope.COLLECTION ? scope : Scope.CUSTOM_ENCODING;
            if (Internals.isOfJdk(live.getClass()) && !(live instanceof Comparator) &&
                StoredClass.definesEquals(live.getClass()))
            {
                require(live.equals(restored), "another value");
            }
            else if (!(live instanceof Collator && live.equals(restored)))
            {
                compareForeignFields(live, restored);
            }
        }
    }

    private void compareForeignFields(final Object live, final Object restored)
    {
        final List<Function<Object, Object>> readers = FOREIGN.get(live.getClass());
        push(readers.size(), i -> compare(readers.get(i).apply(live), readers.get(i).apply(restored)));
    }

    private void compareContainers(final Container kind, final Object live, final Object restored)
    {
        if (scope == Scope.CUSTOM_ENCODING && kind.isUnordered(live) && live.equals(restored))
        {
            // Its keys may have classes that cannot be sorted.
            return;
        }
        if ((isFormat1 || scope == Scope.CUSTOM_ENCODING) && CollectionKind.isImmutable(live))
        {
            // JSON keeps only the contents of these.
            final boolean isOrdered = CollectionKind.hasDefinedOrder(live);
            compareItems(isOrdered ? Container.ANY : Container.HASH_SET, live, restored);
            return;
        }
        require(kind == Container.of(restored) && (kind != Container.CUSTOM || live.getClass() == restored.getClass()),
            "another kind of collection");
        if (kind.isMutable() && !areNew(live, restored))
        {
            return;
        }
        compareItems(kind, live, restored);
        if (kind == Container.CUSTOM)
        {
            scope = Scope.COLLECTION;
            compareForeignFields(live, restored);
            if (live instanceof TreeSet && !(Internals.MAP_OF_TREE_SET.apply(live) instanceof TreeMap))
            {
                throw new StateException("it is a view of a TreeSet: create the view where you use it");
            }
            require(!(live instanceof LinkedHashMap) ||
                Internals.ACCESS_ORDER.apply(live).equals(Internals.ACCESS_ORDER.apply(restored)), "another order");
            compare(CollectionKind.comparatorOf(live), CollectionKind.comparatorOf(restored));
        }
    }

    private void compareItems(final Container kind, final Object live, final Object restored)
    {
        final Items left = new Items(kind, live, layout);
        final Items right = new Items(kind, restored, layout);
        require(left.count == right.count, "another number of items");
        final int stride = kind.hasEntries(live) ? 2 : 1;
        final boolean isHashed = live instanceof HashMap || live instanceof HashSet || kind == Container.SET_OF ||
            kind == Container.MAP_OF;
        push(left.count, i ->
        {
            final Object item = left.next();
            final Object counterpart = right.next();
            if (isHashed && i % stride == 0 && item != counterpart &&
                !(finds(live, item) && finds(restored, counterpart)))
            {
                throw new StateException("the hash code of a key has changed: do not change it while it is a key");
            }
            compare(item, counterpart);
        });
    }

    private static boolean finds(final Object table, final Object key)
    {
        return table instanceof Map<?, ?> map ? map.containsKey(key) : ((Collection<?>)table).contains(key);
    }
}
