// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

import io.synod.services.types.Rule;

/**
 * Encodes an object graph, depth first, one chunk at a time. A mutable object gets a number when it is first met, and
 * is written as that number afterward. The stack is on the heap, so depth is no limit.
 */
final class GraphWriter implements Input.Chunks
{
    /** A value whose contents are being written. */
    private abstract static class Frame
    {
        final int count;
        int index = -1;

        Frame(final int count)
        {
            this.count = count;
        }

        abstract void writeItem();

        void end()
        {
            // Most values end with their last item.
        }
    }

    /** What the bytes are for. */
    private enum Purpose
    {
        /** They are equal on all members. An object with a custom encoding is written wherever it occurs. */
        HASH,
        /** As for a hash, without following the references of mutable objects. */
        SORT_KEY,
        /**
         * An object with a custom encoding is written only once, if it may change. It may be an immutable constant
         * after all, whose identity differs between members.
         */
        SNAPSHOT,
        /**
         * As for a snapshot, but an immutable record may get a mutable component. Each occurrence then becomes a
         * separate record, because a member that has restored a snapshot no longer knows which of them were identical.
         */
        MIGRATION
    }

    final ObjectNumbers numbers = new ObjectNumbers();

    /** The number of keys in sets and maps so far. */
    long keysMet;

    private final Output out = new Output();
    private final Map<StoredClass, Integer> headings = new HashMap<>();
    private final Deque<Frame> stack = new ArrayDeque<>();

    /** The values of the root's fields, with their indexes; see {@link Tag#ROOT_FIELD}. */
    private final IdentityHashMap<Object, List<Integer>> rootFields = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Object> unfinished = new IdentityHashMap<>();
    private final Layout layout;
    private final Consumer<Object> observer;
    private final Purpose purpose;
    private final MutableSearch mutables;

    /** Null if an object with a custom encoding is written wherever it occurs. */
    private final ObjectNumbers customNumbers;
    private Fields root;
    private long mutablesMet;

    /** {@code source} is the layout of the graph's own classes. {@code observer} gets each value as it starts. */
    private GraphWriter(
        final Purpose purpose,
        final Object graph,
        final Layout source,
        final Layout layout,
        final Consumer<Object> observer)
    {
        this.purpose = purpose;
        this.layout = layout;
        this.observer = observer;
        mutables = new MutableSearch(source);
        customNumbers = purpose == Purpose.SNAPSHOT || purpose == Purpose.MIGRATION ? new ObjectNumbers() : null;
        push(1, index -> graph);
    }

    static GraphWriter forHash(final Object graph, final Layout layout, final Consumer<Object> observer)
    {
        return new GraphWriter(Purpose.HASH, graph, layout, layout, observer);
    }

    static GraphWriter forHash(final Object graph, final Layout layout)
    {
        return forHash(graph, layout, value -> {});
    }

    static GraphWriter forSnapshot(final Object graph, final Layout layout, final Consumer<Object> observer)
    {
        return new GraphWriter(Purpose.SNAPSHOT, graph, layout, layout, observer);
    }

    static GraphWriter forMigration(final Object graph, final Layout previous, final Layout converted)
    {
        return new GraphWriter(Purpose.MIGRATION, graph, previous, converted, value -> {});
    }

    /** Encodes a key of a hash table. */
    static ByteBuffer sortKeyOf(final Object key, final Layout layout)
    {
        return new GraphWriter(Purpose.SORT_KEY, key, layout, layout, value -> {}).encode(Integer.MAX_VALUE);
    }

    @Override
    public ByteBuffer next() throws IOException
    {
        try
        {
            return encode(Input.CHUNK_LENGTH);
        }
        catch (final RuntimeException ex)
        {
            throw StateException.at(stack.stream().filter(Fields.class::isInstance).findFirst().map(Object::toString)
                .orElse("the state"), ex);
        }
    }

    /** Writes all chunks, and returns their length. */
    long writeTo(final OutputStream stream) throws IOException
    {
        long length = 0;
        for (ByteBuffer chunk = next(); chunk.hasRemaining(); chunk = next())
        {
            stream.write(chunk.array(), chunk.arrayOffset(), chunk.limit());
            length += chunk.limit();
        }
        return length;
    }

    private ByteBuffer encode(final int enough)
    {
        while (out.length() < enough && !stack.isEmpty())
        {
            final Frame top = stack.peek();
            if (++top.index < top.count)
            {
                top.writeItem();
            }
            else
            {
                stack.pop().end();
            }
        }
        return out.take();
    }

    private void push(final int items, final IntFunction<Object> item)
    {
        stack.push(new Frame(items)
        {
            @Override
            void writeItem()
            {
                write(item.apply(index));
            }
        });
    }

    private static Object unwrap(final Object given)
    {
        return given instanceof OldObject old ? old.instance : given;
    }

    private void write(final Object given)
    {
        final Object value = unwrap(given);
        if (writeIfPlain(value))
        {
            return;
        }
        final Container kind = layout.containerOf(value);
        if (kind == null)
        {
            writeObject(value, layout.formOf(value));
        }
        else if (isRecreatedInRoot(value))
        {
            writeRecreatedContainer(value, kind);
        }
        else if (!kind.isMutable() || begin(value))
        {
            writeItems(value, kind, kind);
        }
    }

    /** Writes the value of a field whose collection gets its class from the new code. */
    private void writeRecreated(final Object given)
    {
        final Object value = unwrap(given);
        if (writeIfPlain(value))
        {
            return;
        }
        final Container kind = isReadOnly(value) ? Container.CUSTOM : layout.containerOf(value);
        if (kind == null)
        {
            writeObject(value, layout.formOf(value));
        }
        else
        {
            writeRecreatedContainer(value, kind);
        }
    }

    /** Shows a value to the observer. If it is null, a leaf or an array, also writes it, and returns true. */
    private boolean writeIfPlain(final Object value)
    {
        observer.accept(value);
        final Tag tag = value == null ? Tag.NULL : Values.tagOf(value);
        if (value == null)
        {
            out.code(tag);
        }
        else if (tag != null)
        {
            Values.write(tag, value, out);
        }
        else if (value.getClass().isArray())
        {
            writeArray(value);
        }
        return tag != null || value.getClass().isArray();
    }

    private boolean isReadOnly(final Object value)
    {
        final Layout.Form form = layout.find(value);
        return form != null && form.source().isUndeclared;
    }

    private boolean isRecreatedInRoot(final Object value)
    {
        final List<Integer> fields = rootFields.get(value);
        return fields != null && Container.of(value).isMutable() &&
            fields.stream().anyMatch(field -> root.form.parts().get(field).isRecreated());
    }

    /** Numbers a mutable object. If it has been met before, writes a reference instead, and returns false. */
    private boolean begin(final Object value)
    {
        mutablesMet++;
        final int number = numbers.meet(value);
        if (number != ObjectNumbers.NONE)
        {
            out.code(Tag.REFERENCE);
            out.unsigned(number);
            return false;
        }
        for (final int field : rootFields.getOrDefault(value, List.of()))
        {
            out.code(Tag.ROOT_FIELD);
            out.unsigned(field);
        }
        return true;
    }

    private void writeArray(final Object array)
    {
        final int length = Array.getLength(array);
        if (length > 0 && !begin(array))
        {
            return;
        }
        out.code(array instanceof byte[] ? Tag.BYTES : Tag.ARRAY);
        out.arrayLength(length);
        if (array instanceof byte[] bytes)
        {
            stack.push(new Frame(length / Input.CHUNK_LENGTH + 1)
            {
                @Override
                void writeItem()
                {
                    final int offset = index * Input.CHUNK_LENGTH;
                    out.raw(bytes, offset, Math.min(Input.CHUNK_LENGTH, length - offset));
                }
            });
        }
        else
        {
            push(length, index -> Array.get(array, index));
        }
    }

    private void writeRecreatedContainer(final Object value, final Container kind)
    {
        final Container written = value instanceof Collection || value instanceof Map ? Container.ANY : kind;
        // An immutable collection that becomes mutable must not be shared.
        if (!written.isMutable() || begin(kind.isMutable() && !isReadOnly(value) ? value : new Object()))
        {
            writeItems(value, kind, written);
        }
    }

    private void writeItems(final Object value, final Container kind, final Container written)
    {
        final Items items = new Items(written != kind && kind.isView() ? Container.CUSTOM : kind, value, layout);
        out.code(Tag.CONTAINER);
        out.code(written);
        out.unsigned(items.count);
        keysMet += kind.inspectsItems() ? kind.contentsOf(value).size() : 0;
        push(items.count, index -> items.next());
    }

    private void writeObject(final Object value, final Layout.Form form)
    {
        if (value instanceof Enum || !form.source().constants.isEmpty())
        {
            writeConstant(value, form);
        }
        else if (form.source().isContext)
        {
            out.code(Tag.CONTEXT);
        }
        else if (form.source().rule != null)
        {
            writeParts(value, form);
        }
        else if (form.source().json != null)
        {
            if (beginCustom(value))
            {
                out.name(form.name());
                out.block(form.source().json.write(value));
            }
        }
        else if (form.isValueClass() && mutables.isValueObject(value))
        {
            open(Tag.VALUE, value, form);
        }
        else if ((form.source().isRecord && numbers.numberOf(value) == ObjectNumbers.NONE) || begin(value))
        {
            open(Tag.OBJECT, value, form);
        }
    }

    /** A value that is made from its parts has no identity in a hash, because it may be a constant. */
    private void writeParts(final Object value, final Layout.Form form)
    {
        final Rule rule = form.source().rule;
        final boolean isMade = !rule.refills();
        if (isMade && unfinished.containsKey(value))
        {
            throw new StateException("its " + form.source().type.getSimpleName() + " contains itself, but is made " +
                "from its contents: use a mutable collection or a plain class for the cycle");
        }
        if (isMade ? beginOnce(value, customNumbers != null, Tag.PARTS, Tag.NUMBERED_PARTS) : begin(value))
        {
            if (!isMade)
            {
                out.code(Tag.PARTS);
            }
            out.name(form.name());
            final List<Object> parts = rule.split(value);
            final long mutablesBefore = mutablesMet;
            unfinished.put(value, value);
            stack.push(new Frame(parts.size())
            {
                @Override
                void writeItem()
                {
                    write(parts.get(index));
                }

                @Override
                void end()
                {
                    unfinished.remove(value);
                    // A record must get the same trailer whether it has the parts or a reference to them.
                    mutablesMet = isMade ? mutablesBefore : mutablesMet;
                }
            });
        }
    }

    /** Writes the tag of an object with a custom encoding. Returns false if it has written a reference instead. */
    private boolean beginCustom(final Object value)
    {
        return beginOnce(
            value, customNumbers != null && CustomObjects.mayChange(value), Tag.CUSTOM, Tag.NUMBERED_CUSTOM);
    }

    private boolean beginOnce(final Object value, final boolean isNumbered, final Tag plain, final Tag numbered)
    {
        if (!isNumbered)
        {
            out.code(plain);
            return true;
        }
        final int number = customNumbers.meet(value);
        if (number == ObjectNumbers.NONE)
        {
            out.code(numbered);
            return true;
        }
        out.code(Tag.CUSTOM_REFERENCE);
        out.unsigned(number);
        return false;
    }

    private void open(final Tag tag, final Object value, final Layout.Form form)
    {
        out.code(tag);
        writeHeading(form);
        final Fields fields = new Fields(value, form);
        if (stack.size() == 1)
        {
            fields.becomeRoot();
        }
        stack.push(fields);
    }

    private void writeHeading(final Layout.Form form)
    {
        final Integer known = headings.get(form.source());
        out.unsigned(known == null ? headings.size() : known);
        if (known == null)
        {
            headings.put(form.source(), headings.size());
            out.text(form.name());
            out.unsigned(form.parts().size());
            form.parts().forEach(part -> out.text(part.field().name()));
        }
    }

    private void writeConstant(final Object value, final Layout.Form form)
    {
        final String name = form.constants().get(value);
        if (name == null)
        {
            throw new StateException("it holds " + form.name() + "." + value + ", which is not in the active " +
                "version: store it only if context.version() is new enough. If a migration removes it, rename it");
        }
        out.code(Tag.CONSTANT);
        out.name(form.name());
        out.name(name);
    }

    private final class Fields extends Frame
    {
        private final long mutablesBefore = mutablesMet;
        private final Object owner;
        private final Layout.Form form;
        private final Object[] values;

        Fields(final Object owner, final Layout.Form form)
        {
            super(form.parts().size());
            this.owner = owner;
            this.form = form;
            values = new Object[count];
            Arrays.setAll(values, i -> form.parts().get(i).value().apply(owner));
        }

        void becomeRoot()
        {
            root = this;
            for (int i = 0; i < count; i++)
            {
                rootFields.computeIfAbsent(values[i], value -> new ArrayList<>()).add(i);
            }
        }

        @Override
        void writeItem()
        {
            final Layout.Part part = form.parts().get(index);
            final Object value = values[index];
            if (part.field().json() != null && value != null)
            {
                observer.accept(value);
                if (beginCustom(value))
                {
                    out.block(part.field().json().write(value));
                }
            }
            else if (purpose != Purpose.SORT_KEY || isInSortKey(value))
            {
                if (part.isRecreated())
                {
                    writeRecreated(value);
                }
                else
                {
                    write(value);
                }
            }
        }

        private boolean isInSortKey(final Object value)
        {
            return form.source().isRecord || Values.isLeaf(value) || value instanceof Record ||
                mutables.isValueObject(owner) || mutables.isValueObject(value);
        }

        @Override
        void end()
        {
            if (form.source().isRecord &&
                (mutablesMet == mutablesBefore || (purpose == Purpose.MIGRATION && !mutables.findsIn(owner))))
            {
                out.unsigned(Tag.UNNUMBERED);
            }
            else if (form.source().isRecord)
            {
                final long number = numbers.meet(owner);
                out.unsigned(number == ObjectNumbers.NONE ? Tag.NUMBERED : Tag.REPEATED + number);
            }
        }

        @Override
        public String toString()
        {
            return form.parts().get(index).field().toString();
        }
    }
}
