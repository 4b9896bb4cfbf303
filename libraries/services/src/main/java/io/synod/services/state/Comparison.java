// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.IntConsumer;

import io.synod.services.state.ClassTraits.Identity;
import io.synod.services.state.ClassTraits.Kind;
import io.synod.services.types.JdkCollections;
import io.synod.services.types.Shapes;

/**
 * Walks a live and a restored state together. It compares classes, fields, order, comparators, and which objects are
 * identical, and so finds what an encoding omits. It knows the objects only through their {@link ClassTraits}.
 */
public final class Comparison
{
    /** The contents of two values that remain to be compared. */
    private static final class Frame
    {
        private final int count;
        private final IntConsumer comparison;
        private final ClassTraits.Part field;
        private final Scope scope;
        private int index;

        Frame(final int count, final IntConsumer comparison, final ClassTraits.Part field, final Scope scope)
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
        HIDDEN("Synod does not store all that this object holds. If the service's version has an old format, " +
            "raise it. Otherwise create the object in a field's initializer, or name an Adapter for it"),
        ADAPTER("Its Adapter must keep all that it holds"),
        FORMAT_1("This version still stores its state in format 1: make the field transient, or raise the " +
            "version. That resets a field that an annotation hides, and keeps it from then on"),
        CUSTOM_ENCODING("Its custom encoding must keep every field that is not transient"),
        COLLECTION("A restore only adds the items to a new collection. If it has a comparator or is a view, create " +
            "it in the field's initializer, with a separate class or field for each order. If its class keeps other " +
            "data, such as a setting or a position, use a collection of the JDK, or name an Adapter for it");

        private final String advice;

        Scope(final String advice)
        {
            this.advice = advice;
        }
    }

    /** Whether a restore keeps the order of a collection's items. */
    private enum Order
    {
        KEPT, HASHED
    }

    private final Deque<Frame> stack = new ArrayDeque<>();
    private final ObjectNumbers liveNumbers = new ObjectNumbers();
    private final ObjectNumbers restoredNumbers = new ObjectNumbers();

    /** The last counterpart of each object whose identity does not matter, so that a cycle ends. */
    private final IdentityHashMap<Object, Object> visited = new IdentityHashMap<>();

    /** The counterpart of each live object with an adapter, which may restore equal ones as one. */
    private final IdentityHashMap<Object, Object> adapted = new IdentityHashMap<>();

    /** The mutable objects inside custom encodings, which a restore always copies. */
    private final ObjectNumbers encodedParts = new ObjectNumbers();
    private final Marks marks;
    private final Progress progress;
    private final boolean isFormat1;
    private boolean checksOpaqueFields = true;
    private ClassTraits.Part field;
    private Scope scope;

    private Comparison(final Marks marks, final Scope scope, final Progress progress)
    {
        this.marks = marks;
        this.scope = scope;
        this.progress = progress;
        isFormat1 = scope == Scope.FORMAT_1;
    }

    static Comparison ofGraphs(final Marks marks, final Progress progress)
    {
        return new Comparison(marks, Scope.STATE, progress);
    }

    /** Ignores what JSON does not keep: which objects are shared, and the classes of immutable collections. */
    public static Comparison ofJson(final Marks marks, final Progress progress)
    {
        return new Comparison(marks, Scope.FORMAT_1, progress);
    }

    /** Such fields may differ between members, so they must not affect what an activation does. */
    public Comparison withoutOpaqueFields()
    {
        checksOpaqueFields = false;
        return this;
    }

    /** Throws at the first difference, and names its field. It names no value, because those may be secret. */
    public void check(final Object live, final Object restored) throws IOException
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
            throw new StateException("it comes back with " + (scope == Scope.COLLECTION ?
                "the same items, but with " + what + " inside the collection" : what) + ". " + scope.advice);
        }
    }

    /** Changes the advice, unless that already says why the state's own rules do not apply. */
    private void enter(final Scope inner)
    {
        scope = scope == Scope.STATE || scope == Scope.HIDDEN || scope == Scope.ADAPTER ? inner : scope;
    }

    private void compare(final Object live, final Object restored)
    {
        if (live == restored)
        {
            return;
        }
        require(live != null && restored != null, "another value");
        final ClassTraits traits = marks.traitsOf(live);
        if (traits.kind == Kind.CONTEXT)
        {
            require(marks.traitsOf(restored).kind == Kind.CONTEXT, "another value");
        }
        else if (traits.kind == Kind.VALUE)
        {
            require(Objects.equals(live, restored), "another value");
        }
        else if (traits.adapter != null)
        {
            compareAdapted(traits, live, restored);
        }
        else if (live.getClass().isArray())
        {
            compareArrays(live, restored);
        }
        else if (traits.serialForm == null || !compareReplacements(traits, live, restored))
        {
            if (traits.isCollection() && !traits.isCustom())
            {
                compareCollections(traits, live, restored);
            }
            else
            {
                compareObjects(traits, live, restored);
            }
        }
    }

    private boolean isFirstVisit(final Object live, final Object restored)
    {
        return visited.put(restored, live) != live;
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
            return isFirstVisit(live, restored);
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

    private void compareAdapted(final ClassTraits traits, final Object live, final Object restored)
    {
        final Object earlier = adapted.putIfAbsent(live, restored);
        require(earlier == null || earlier == restored || traits.identity != Identity.MUTABLE ||
            scope == Scope.CUSTOM_ENCODING, "a copy of an object that it shares with another field");
        if (earlier != restored)
        {
            enter(Scope.ADAPTER);
            final Object stored = traits.adapter.split(live).get(0);
            final Object again = traits.adapter.split(restored).get(0);
            // Items without equals would make equal contents look different.
            require(!traits.definesEquals || !Objects.deepEquals(stored, again) || live.equals(restored),
                "another value");
            push(1, i -> compare(stored, again));
        }
    }

    /** Returns false unless other objects stand for both values, whose own classes then do not matter. */
    private boolean compareReplacements(final ClassTraits traits, final Object live, final Object restored)
    {
        final SerialForm other = marks.traitsOf(restored).serialForm;
        final Object replacement = traits.serialForm.replacementOf(live);
        if (replacement == live || other == null || traits.isNamed() || traits.isCustom())
        {
            return false;
        }
        if (isFirstVisit(live, restored))
        {
            enter(Scope.HIDDEN);
            final Object counterpart = other.replacementOf(restored);
            push(1, i -> compare(replacement, counterpart));
        }
        return true;
    }

    private void compareObjects(final ClassTraits traits, final Object live, final Object restored)
    {
        require(live.getClass() == restored.getClass(), "another class");
        final boolean isInState = scope != Scope.CUSTOM_ENCODING && scope != Scope.COLLECTION;
        final boolean isShareable = traits.hasIdentity() && (isInState || traits.isNamed());
        if (isShareable ? !areNew(live, restored) :
            traits.identity != Identity.NONE && !isFirstVisit(live, restored))
        {
            return;
        }
        if (traits.isCustom() && scope != Scope.COLLECTION)
        {
            scope = Scope.CUSTOM_ENCODING;
        }
        compareFields(traits, live, restored);
        if (traits.isCollection())
        {
            compareItems(live, restored, Order.KEPT);
        }
        else if (traits.serialForm != null)
        {
            enter(Scope.HIDDEN);
            compareSerialForms(traits.serialForm, live, restored);
        }
    }

    private void compareSerialForms(final SerialForm form, final Object live, final Object restored)
    {
        final List<Object> left = form.contentsOf(live);
        final List<Object> right = contentsUnlessBroken(form, restored);
        require(right != null && left.size() == right.size(), "other contents");
        push(left.size(), i -> compare(left.get(i), right.get(i)));
        final Object replacement = form.replacementOf(live);
        push(replacement == live ? 0 : 1, i -> compare(replacement, form.replacementOf(restored)));
    }

    /** Returns null if an object lacks so much that its own code fails. */
    private static List<Object> contentsUnlessBroken(final SerialForm form, final Object restored)
    {
        try
        {
            return form.contentsOf(restored);
        }
        catch (final StateException broken)
        {
            return null;
        }
    }

    private void compareFields(final ClassTraits traits, final Object live, final Object restored)
    {
        push(traits.parts.size(), i ->
        {
            final ClassTraits.Part part = traits.parts.get(i);
            final Object left = part.reader().apply(live);
            final Object right = part.reader().apply(restored);
            if (traits.isNamed() || field == null)
            {
                field = part;
                enter(part.field().isSynthetic() || Shapes.isOfJdk(part.field().getDeclaringClass()) ?
                    Scope.HIDDEN : Scope.STATE);
            }
            else if (part.field().isSynthetic() && scope == Scope.STATE)
            {
                scope = Scope.HIDDEN;
            }
            scope = part.isCustom() ? Scope.CUSTOM_ENCODING : scope;
            if (!part.isOpaque() && !(left == live && right == restored))
            {
                compare(left, right);
            }
            else if (part.isOpaque() && checksOpaqueFields && !Objects.deepEquals(left, right))
            {
                throw new StateException("its type cannot be stored: make the field transient, or use another type");
            }
        });
    }

    private void compareCollections(final ClassTraits traits, final Object live, final Object restored)
    {
        final boolean isJson = isFormat1 || scope == Scope.CUSTOM_ENCODING;
        if (scope == Scope.CUSTOM_ENCODING && orderOf(live) == Order.HASHED && live.equals(restored))
        {
            return;
        }
        if (isJson && JdkCollections.isImmutable(live))
        {
            // JSON keeps only the contents of these.
            compareItems(live, restored, orderOf(live));
            return;
        }
        require(areOfOneKind(live, restored), "another kind of collection");
        if (traits.hasIdentity() && !areNew(live, restored))
        {
            return;
        }
        if (traits.kind != Kind.WRAPPER)
        {
            compareItems(live, restored, Shapes.isOfJdk(live.getClass()) ? orderOf(live) : Order.KEPT);
            scope = Scope.COLLECTION;
        }
        compareFields(traits, live, restored);
        if (live instanceof TreeSet && !(Internals.MAP_OF_TREE_SET.apply(live) instanceof TreeMap))
        {
            throw new StateException("it is a view of a TreeSet: create the view where you use it");
        }
        compare(comparatorOf(live), comparatorOf(restored));
    }

    /** The classes of {@code List.of} and its relatives depend on how they were made. */
    private static boolean areOfOneKind(final Object live, final Object restored)
    {
        final Class<?> outer = live.getClass().getEnclosingClass();
        if (outer == null || !outer.getName().equals("java.util.ImmutableCollections"))
        {
            return live.getClass() == restored.getClass();
        }
        return outer == restored.getClass().getEnclosingClass() && (live instanceof Map) == (restored instanceof Map) &&
            (live instanceof List<?> list ? restored instanceof List<?> other &&
            JdkCollections.rejectsNull(list) == JdkCollections.rejectsNull(other) : !(restored instanceof List));
    }

    private static Object comparatorOf(final Object collection)
    {
        final Object order = collection instanceof PriorityBlockingQueue<?> queue ?
            queue.comparator() : JdkCollections.comparatorOf(collection);
        return Comparator.naturalOrder().equals(order) ? null : order;
    }

    private static Order orderOf(final Object collection)
    {
        return !(collection instanceof Set || collection instanceof Map) || collection instanceof EnumSet ||
            collection instanceof EnumMap || collection instanceof SortedSet || collection instanceof SortedMap ||
            JdkCollections.keysOf(collection).spliterator().hasCharacteristics(Spliterator.ORDERED) ?
            Order.KEPT : Order.HASHED;
    }

    private void compareItems(final Object live, final Object restored, final Order order)
    {
        final int count = JdkCollections.keysOf(live).size();
        require(count == JdkCollections.keysOf(restored).size(), "another number of items");
        final Iterator<?> left = Pairing.contentsOf(live).iterator();
        final Iterator<?> right = order == Order.KEPT || count < 2 ?
            Pairing.contentsOf(restored).iterator() : new Pairing(marks).counterparts(live, restored);
        final boolean isHashed = order == Order.HASHED || live instanceof HashMap || live instanceof HashSet;
        final Object[] values = new Object[2];
        push(live instanceof Map ? 2 * count : count, i ->
        {
            if (live instanceof Map && i % 2 == 1)
            {
                compare(values[0], values[1]);
                return;
            }
            Object item = left.next();
            Object counterpart = right.next();
            if (live instanceof Map)
            {
                require(counterpart != null, "other keys");
                values[0] = ((Map.Entry<?, ?>)item).getValue();
                values[1] = ((Map.Entry<?, ?>)counterpart).getValue();
                item = ((Map.Entry<?, ?>)item).getKey();
                counterpart = ((Map.Entry<?, ?>)counterpart).getKey();
            }
            if (isHashed && item != counterpart && counterpart != null &&
                !(JdkCollections.keysOf(live).contains(item) && JdkCollections.keysOf(restored).contains(counterpart)))
            {
                throw new StateException("the hash code of a key has changed: do not change it while it is a key");
            }
            compare(item, counterpart);
        });
    }
}
