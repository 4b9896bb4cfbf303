// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import io.synod.services.json.Schema;
import io.synod.services.types.JdkCollections;

/** Stores the payloads of timers as object graphs. */
public final class PayloadCodec
{
    /** No JSON starts with this byte, so pending timers need no conversion at an activation. */
    private static final byte MARK = 0;

    /** What JSON would lose of a payload. */
    public enum Loss
    {
        NOTHING,
        /** Which objects are shared, or the class of a collection that sorts. The payload would still be equal. */
        STRUCTURE,
        /** A comparator or a subclass. */
        MEANING
    }

    private final StateTypes types;
    private final Layout layout;

    public PayloadCodec(final StateTypes types, final Schema active)
    {
        this.types = types;
        layout = Layout.of(types, active);
    }

    public Loss lossOf(final Object payload)
    {
        if (Values.isLeaf(payload))
        {
            return Loss.NOTHING;
        }
        final ObjectNumbers mutables = new ObjectNumbers();
        final MutableSearch search = new MutableSearch(layout);
        Loss loss = Loss.NOTHING;
        final Deque<Object> pending = new ArrayDeque<>(List.of(payload));
        for (Object value = pending.poll(); value != null; value = pending.poll())
        {
            final Layout.Form form = types.complete.forms().get(value.getClass());
            final Container kind = Container.of(value);
            final boolean isMutable;
            final Stream<?> parts;
            if (value.getClass().isArray())
            {
                isMutable = Array.getLength(value) > 0;
                parts = value instanceof Object[] items ? Stream.of(items) : Stream.empty();
            }
            else if (kind != null && JdkCollections.comparatorOf(value) == null)
            {
                loss = kind.reorders() ? Loss.STRUCTURE : loss;
                isMutable = kind.isMutable();
                parts = kind.itemsOf(value);
            }
            else if (form != null)
            {
                isMutable = !form.source().isRecord && !search.isValueObject(value);
                parts = activePartsOf(value);
            }
            else
            {
                return Loss.MEANING;
            }
            if (isMutable && mutables.meet(value) != ObjectNumbers.NONE)
            {
                loss = Loss.STRUCTURE;
            }
            else
            {
                parts.filter(part -> !Values.isLeaf(part)).forEach(pending::add);
            }
        }
        return loss;
    }

    private Stream<?> activePartsOf(final Object owner)
    {
        return Stream.ofNullable(layout.forms().get(owner.getClass())).flatMap(form -> form.parts().stream())
            .map(part -> part.field().get(owner));
    }

    public static boolean hasWritten(final byte[] bytes)
    {
        return bytes.length > 0 && bytes[0] == MARK;
    }

    /** Throws {@link IllegalArgumentException}, and names the field, if the payload would come back changed. */
    public byte[] write(final Object payload)
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(MARK);
        try
        {
            GraphWriter.forHash(payload, layout).writeTo(out);
            final byte[] bytes = out.toByteArray();
            Comparison.ofGraphs(layout.marks(), () -> {}).check(payload, read(bytes));
            return bytes;
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException("in the timer's payload, " + ex.getMessage(), ex);
        }
    }

    public Object read(final byte[] bytes) throws IOException
    {
        final ByteBuffer graph = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
        return new GraphReader(types, new Input(() -> graph)).read(new Place(types.timer));
    }
}
