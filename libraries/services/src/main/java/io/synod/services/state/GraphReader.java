// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.json.SealedTypes;
import io.synod.services.types.Instances;
import io.synod.services.types.Shapes;

/** Restores what a {@link GraphWriter} has written, and checks each value against its declared type. */
final class GraphReader
{
    /** Stands for a value whose {@link Assembly} is on the stack. */
    private static final Object OPENED = new Object();

    private final Deque<Assembly> stack = new ArrayDeque<>();
    private final List<Object> numbered = new ArrayList<>();
    private final List<Object> numberedCustom = new ArrayList<>();
    private final List<Heading> headings = new ArrayList<>();
    private final List<ContainerAssembly> unfilled = new ArrayList<>();
    private final List<RuleAssembly> unjoined = new ArrayList<>();
    private final List<Place> rootFields = new ArrayList<>();

    /** The objects of constructors that have been filled. */
    private final ObjectNumbers reused = new ObjectNumbers();
    private final StateTypes types;
    private final Input in;
    private Supplier<Object> originals = () -> null;
    private Progress progress = () -> {};
    private Place start;
    private Object context;
    private boolean isMigration;
    private long mutablesMet;

    GraphReader(final StateTypes types, final Input in)
    {
        this.types = types;
        this.in = in;
    }

    /** Widens numbers, and accepts other classes and orders of collections. */
    GraphReader migrating()
    {
        isMigration = true;
        return this;
    }

    /** Saves heap: an immutable value that has come back equal is replaced by the next of the encoded values. */
    GraphReader verifying(final Supplier<Object> encoded, final Progress observer)
    {
        progress = observer;
        originals = encoded;
        return this;
    }

    Object read(final Place place) throws IOException
    {
        start = place;
        final Object[] result = new Object[1];
        final Assembly outermost = new Assembly.OfArray(result, place);
        stack.push(outermost);
        try
        {
            while (outermost.index == 0)
            {
                step();
            }
            Input.require(!in.hasMore());
        }
        catch (final RuntimeException ex)
        {
            throw StateException.at(Objects.toString(currentField(), "the state"), ex);
        }
        fillCollections();
        return result[0];
    }

    private StoredField currentField()
    {
        for (final Assembly assembly : stack)
        {
            if (assembly instanceof Fields fields && fields.index < fields.count)
            {
                return fields.heading.fields.get(fields.index);
            }
        }
        return null;
    }

    private void fillCollections() throws IOException
    {
        // A comparator or a view may read the other collections.
        unfilled.sort(Comparator.comparing(each -> each.kind == Container.CUSTOM));
        for (final ContainerAssembly collection : unfilled)
        {
            try
            {
                collection.fill(progress);
                if (!isMigration)
                {
                    collection.checkOrder();
                }
            }
            catch (final RuntimeException ex)
            {
                throw StateException.at(Objects.toString(collection.field, "the state"), ex);
            }
        }
        for (final RuleAssembly value : unjoined)
        {
            try
            {
                progress.onStep();
                value.fill();
            }
            catch (final RuntimeException ex)
            {
                throw StateException.at(Objects.toString(value.field, "the state"), ex);
            }
        }
    }

    private void step() throws IOException
    {
        final Assembly top = stack.peek();
        if (top.index == top.count)
        {
            stack.pop();
            if (top instanceof ContainerAssembly collection && collection.isFilledLater())
            {
                collection.field = currentField();
                unfilled.add(collection);
            }
            else if (top instanceof RuleAssembly value && value.isFilledLater())
            {
                value.field = currentField();
                unjoined.add(value);
            }
            deliver(top.finish(), top.destination);
            return;
        }
        final Place place = top.place();
        final Tag tag = in.oneOf(Tag.ALL);
        final Object original = originals.get();
        final Object value = tag == Tag.ROOT_FIELD ? readForRootField(place) : readValue(tag, place);
        if (value == OPENED)
        {
            stack.peek().original = original;
            stack.peek().destination = place;
        }
        else
        {
            deliver(Values.isLeaf(original) && Objects.equals(original, value) ? original : value, place);
        }
    }

    private Object readForRootField(final Place place) throws IOException
    {
        Place best = place;
        Tag tag = Tag.ROOT_FIELD;
        for (; tag == Tag.ROOT_FIELD; tag = in.oneOf(Tag.ALL))
        {
            final int index = in.below(rootFields.size());
            final boolean isFinal = Modifier.isFinal(headings.get(0).fields.get(index).field().getModifiers());
            final Place field = rootFields.get(index);
            best = field.initial() != null && (isFinal || best.initial() == null) ? field : best;
        }
        return readValue(tag, best);
    }

    private void deliver(final Object value, final Place place)
    {
        final Class<?> type = place.type().getRawClass();
        // A constructor may have put an Object[] into a field of the type T[].
        final boolean fits = value == null ? !type.isPrimitive() :
            Values.boxed(type).isInstance(value) || (type.isArray() && value == place.initial());
        final Assembly owner = stack.peek();
        owner.accept(fits ? value : converted(value, Values.boxed(type)));
        owner.index++;
    }

    private Object converted(final Object value, final Class<?> type)
    {
        if (isMigration && value instanceof Number number && Values.widens(value.getClass(), type))
        {
            return Values.widen(number, type);
        }
        if (isMigration && value instanceof String name && type.isEnum())
        {
            return find(types.find(type).constants, name);
        }
        throw new StateException("it needs a " + type.getSimpleName() + ", but gets " +
            (value == null ? "null" : "a " + value.getClass().getSimpleName()));
    }

    private static <T> T find(final Map<String, T> known, final String name)
    {
        final T found = known.get(name);
        if (found == null)
        {
            throw new StateException("this code does not have " + name);
        }
        return found;
    }

    private Object readValue(final Tag tag, final Place place) throws IOException
    {
        return switch (tag)
        {
            case NULL -> null;
            case REFERENCE ->
            {
                mutablesMet++;
                yield in.oneOf(numbered);
            }
            case CONSTANT -> find(find(types.classes, in.name()).constants, in.name());
            case CUSTOM -> readCustom(place);
            case NUMBERED_CUSTOM ->
            {
                mutablesMet++;
                numberedCustom.add(readCustom(place));
                yield numberedCustom.get(numberedCustom.size() - 1);
            }
            case CUSTOM_REFERENCE ->
            {
                mutablesMet++;
                yield in.oneOf(numberedCustom);
            }
            case PARTS, NUMBERED_PARTS -> openParts(find(types.classes, in.name()), place, tag == Tag.NUMBERED_PARTS);
            case CONTEXT -> context();
            case OBJECT -> openObject(place, true);
            case VALUE -> openObject(new Place(place.type()), false);
            case ARRAY -> open(new Assembly.OfArray(newArray(place), new Place(place.type().getContentType())));
            case BYTES ->
            {
                final byte[] bytes = (byte[])newArray(place);
                in.fill(bytes, 0);
                yield bytes;
            }
            case CONTAINER -> openContainer(in.oneOf(Container.ALL), place);
            default -> Values.read(tag, in);
        };
    }

    private Object readCustom(final Place place) throws IOException
    {
        return (place.json() != null ? place.json() : find(types.classes, in.name()).json).read(in.block());
    }

    private Object openParts(final StoredClass stored, final Place place, final boolean isNumbered)
    {
        final JavaType declared = place.type();
        Input.require(stored.rule != null);
        if (!declared.isTypeOrSuperTypeOf(stored.type))
        {
            throw new StateException("it would come back as a " + stored.type.getSimpleName() + ": declare it as " +
                "that, or name an Adapter for " + declared.getRawClass().getSimpleName());
        }
        Object initial = place.initial();
        if (stored.rule.refills())
        {
            initial = number(stored.type.isInstance(initial) && claim(place) ? initial : Instances.empty(stored.type));
            if (initial == null)
            {
                throw new StateException("Synod cannot create its " + stored.name + ": do that in a field's " +
                    "initializer, or declare it with a class that has a constructor without parameters");
            }
        }
        mutablesMet++;
        final int slot = numberedCustom.size();
        if (isNumbered)
        {
            numberedCustom.add(null);
        }
        final JavaType exact = stored.isUndeclared || declared.hasRawClass(stored.type) ?
            declared : SealedTypes.subtype(declared, stored.type);
        return open(new RuleAssembly(stored, stored.rule.parts(exact), initial, stack.peek().needsCompleteItems(),
            isNumbered ? made -> numberedCustom.set(slot, made) : made -> {}));
    }

    /** Methods can pass on only a context that the factory has put into the service's instance, or into its helpers. */
    private Object context()
    {
        final Deque<Object> pending = new ArrayDeque<>();
        final ObjectNumbers met = new ObjectNumbers();
        for (Object next = start.twin(); context == null; next = pending.poll())
        {
            final Object owner = next;
            if (owner == null)
            {
                throw new StateException("it holds the context: keep that in a field of the service's class too, " +
                    "and not in a timer's payload");
            }
            context = types.contextType.isInstance(owner) ? owner : null;
            Internals.fieldsOf(owner.getClass())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !Shapes.isOfJdk(field.getDeclaringClass()))
                .map(field -> Internals.reader(field).apply(owner))
                .filter(value -> value != null && met.meet(value) == ObjectNumbers.NONE).forEach(pending::add);
        }
        return context;
    }

    private Object open(final Assembly assembly)
    {
        stack.push(assembly);
        return OPENED;
    }

    private Object number(final Object mutable)
    {
        mutablesMet++;
        numbered.add(mutable);
        return mutable;
    }

    /** Whether the constructor's object may be filled. Each may be filled only once. */
    private boolean claim(final Place place)
    {
        return place.twin() != null && place.initial() != place.twin() &&
            reused.meet(place.initial()) == ObjectNumbers.NONE;
    }

    private Object newArray(final Place place) throws IOException
    {
        final int length = in.arrayLength();
        final Object array = place.initial() != null && Array.getLength(place.initial()) == length && claim(place) ?
            place.initial() : Array.newInstance(place.type().getContentType().getRawClass(), length);
        return length == 0 ? array : number(array);
    }

    private Object openContainer(final Container kind, final Place place) throws IOException
    {
        Input.require(isMigration || kind != Container.ANY);
        final Container initial = Container.of(place.initial());
        Object target = null;
        if (kind.isMutable())
        {
            final boolean fits = kind == initial || (kind == Container.ANY && initial != null && initial.isMutable());
            target = number(fits && claim(place) ? place.initial() : kind.create(place.type()));
        }
        return open(
            new ContainerAssembly(kind, target, place, in.below(Integer.MAX_VALUE), stack.peek().needsCompleteItems()));
    }

    private Object openObject(final Place place, final boolean hasIdentity) throws IOException
    {
        final int index = in.below(headings.size() + 1);
        if (index == headings.size())
        {
            headings.add(new Heading());
        }
        final Fields fields = new Fields(headings.get(index), place, hasIdentity);
        if (stack.size() == 1)
        {
            IntStream.range(0, fields.count).forEach(i -> rootFields.add(fields.placeOf(i)));
        }
        return open(fields);
    }

    /** A class, and the fields that the input has for it. */
    private final class Heading
    {
        private final StoredClass stored;
        private final List<StoredField> fields = new ArrayList<>();
        private final List<StoredField> components;
        private final Object[] absent;
        private final int[] positions;
        private final Map<JavaType, List<JavaType>> fieldTypes = new HashMap<>();

        Heading() throws IOException
        {
            stored = find(types.classes, in.text());
            for (int left = in.below(stored.fields.size() + 1); left > 0; left--)
            {
                fields.add(find(stored.fields, in.text()));
            }
            components = List.copyOf(stored.fields.values());
            absent = components.stream().map(each -> Values.absent(each.field().getType())).toArray();
            positions = fields.stream().mapToInt(components::indexOf).toArray();
        }

        List<JavaType> typesIn(final JavaType declared)
        {
            return fieldTypes.computeIfAbsent(declared, key ->
                fields.stream().map(field -> field.typeIn(SealedTypes.subtype(key, stored.type))).toList());
        }
    }

    /** Fills an object, or collects the components of a record. */
    private final class Fields extends Assembly
    {
        private final Heading heading;
        private final List<JavaType> declared;
        private final Object target;
        private final Object twin;

        /** Null unless this is a record. */
        private final Object[] arguments;
        private long mutablesBeforeItem;

        Fields(final Heading heading, final Place place, final boolean hasIdentity)
        {
            super(heading.fields.size());
            this.heading = heading;
            final StoredClass stored = heading.stored;
            declared = heading.typesIn(place.type());
            final boolean isReused = place.initial() != null && place.initial().getClass() == stored.type &&
                stored.type.isInstance(place.twin()) && claim(place);
            target = isReused ? place.initial() : stored.isRecord ? null : stored.create();
            twin = isReused ? place.twin() : stored.prototype;
            arguments = stored.isRecord ? heading.absent.clone() : null;
            if (!hasIdentity)
            {
                // Its equals may ignore fields, so an initial value must not stand in for it.
                mutablesMet++;
            }
            else if (!stored.isRecord)
            {
                number(target);
            }
            mutablesBeforeItem = mutablesMet;
        }

        @Override
        boolean needsCompleteItems()
        {
            return arguments != null;
        }

        @Override
        Place place()
        {
            return placeOf(index);
        }

        Place placeOf(final int position)
        {
            final StoredField field = heading.fields.get(position);
            final JavaType type = declared.get(position);
            return type.isPrimitive() ? new Place(type) :
                new Place(type, field.get(target), field.get(twin), field.json());
        }

        @Override
        void accept(final Object item)
        {
            final StoredField field = heading.fields.get(index);
            if (arguments != null)
            {
                arguments[heading.positions[index]] = item;
            }
            else if (!Modifier.isFinal(field.field().getModifiers()) || !isInterchangeable(field.get(target), item))
            {
                field.set(target, item);
            }
            mutablesBeforeItem = mutablesMet;
        }

        private boolean isInterchangeable(final Object initial, final Object item)
        {
            final Container kind = Container.of(item);
            return initial == item ||
                (mutablesMet == mutablesBeforeItem && kind == Container.of(initial) && Objects.equals(item, initial));
        }

        @Override
        Object finish() throws IOException
        {
            if (arguments == null)
            {
                return target;
            }
            final int trailer = in.below(Tag.REPEATED + numbered.size());
            if (trailer >= Tag.REPEATED)
            {
                return numbered.get(trailer - Tag.REPEATED);
            }
            final Object created = heading.stored.create(arguments);
            if (trailer == Tag.NUMBERED)
            {
                return number(hasSameComponents(created, target) ? target : created);
            }
            return hasSameComponents(created, original) ? original : created;
        }

        private boolean hasSameComponents(final Object created, final Object other)
        {
            boolean isSame = other != null;
            for (int i = 0; isSame && i < arguments.length; i++)
            {
                final StoredField component = heading.components.get(i);
                isSame = Values.isSame(component.get(created), component.get(other));
            }
            return isSame;
        }
    }
}
