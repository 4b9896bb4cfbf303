// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.types.Instances;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/** A record or a class, as an object with every field of the active version. A singleton has no fields. */
final class ObjectCodec extends Codec
{
    /**
     * One field.
     *
     * @param index         in the fields of the {@link Shape}.
     * @param isInitialized whether the class gives it a value if it is not sent.
     */
    private record Part(
        SerializedString name, int index, Field field, Codec codec, boolean isNotNull, boolean isInitialized)
    {
    }

    private final Shapes shapes;
    private final Shape shape;
    private final boolean isOfClient;
    private final KotlinClass kotlin;
    private final Creator creator;
    private final Object[] absent;
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, Part> byName = new HashMap<>();
    private final Set<String> skipped = new HashSet<>();
    /** The fields whose types cannot be sent, although Jackson's mapping accepts them. */
    private final Map<Field, String> unsendable = new LinkedHashMap<>();
    /** As the constructor without parameters leaves it; null if there is none. */
    private final Object prototype;
    private boolean isReshaped;
    private boolean rejectsNullPrimitives;

    ObjectCodec(final String name, final Shapes shapes, final Shape shape, final boolean isOfClient)
    {
        super(name);
        this.shapes = shapes;
        this.shape = shape;
        this.isOfClient = isOfClient;
        kotlin = new KotlinClass(shape.type());
        creator = new Creator(shape, kotlin);
        absent = shape.fields().stream().map(Field::getType).map(type -> type == Optional.class ? Optional.empty() :
            type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null).toArray();
        prototype = shape.instance() != null || Instances.constructorOf(shape.type()) == null ||
            shape.type().isRecord() ? null : Instances.empty(shape.type());
    }

    /** This is a separate step, because a field may have this type again. */
    void addFields(final JavaType type, final Codecs codecs, final String path)
    {
        final JsonNames names = new JsonNames(type, shape.fields());
        final Set<String> used = new HashSet<>();
        for (int i = 0; i < shape.fields().size(); i++)
        {
            final Field field = shape.fields().get(i);
            final String name = names.of(field);
            final String where = shape.type().getSimpleName() + "." + field.getName();
            final Nulls nulls = new KotlinClass(field.getDeclaringClass()).ofProperty(field.getName());
            final Codec codec = used.add(name) ?
                codecs.ofField(type, field, name, nulls, valueOf(field, prototype), path + ", in " + where) :
                codecs.refuse(shape.type(), ", which has two fields named " + name + ", in Java or in JSON: rename " +
                    "one of them", path);
            if (codec.absent() instanceof Optional)
            {
                // The field may be declared with a type parameter.
                absent[i] = Optional.empty();
            }
            final Part part = new Part(new SerializedString(name), i, field, codec,
                nulls.mark() == Nulls.Mark.NOT_NULL && absent[i] == null, creator.initializes(i));
            if (codec instanceof Refused refused)
            {
                unsendable.put(field, refused.why);
            }
            else if (codecs.types.add(description + "." + name, codec.description + (part.isNotNull ? "!" : "")))
            {
                parts.add(part);
                byName.put(name, part);
            }
            else if (part.isNotNull && !part.isInitialized)
            {
                codecs.types.require(description, name);
            }
        }
        names.derived.stream()
            .filter(name -> !used.contains(name) && codecs.types.add(description + "." + name, "derived"))
            .forEach(skipped::add);
        isReshaped = names.isReshaped;
        rejectsNullPrimitives = codecs.types.rejectsNullPrimitives();
        // Idempotency keys compare requests as text, so a client keeps Jackson's order: a superclass comes first.
        parts.sort(isOfClient ? Comparator.comparingInt(part -> depthOf(part.field.getDeclaringClass())) :
            Comparator.comparing(part -> part.name.getValue()));
    }

    private static int depthOf(final Class<?> type)
    {
        return type == null ? 0 : 1 + depthOf(type.getSuperclass());
    }

    private static Object valueOf(final Field field, final Object owner)
    {
        try
        {
            return owner == null ? null : field.get(owner);
        }
        catch (final IllegalAccessException ex)
        {
            throw new IllegalStateException("the fields of a shape must be accessible", ex);
        }
    }

    @Override
    void writeValue(final Object value, final JsonGenerator out) throws IOException
    {
        requireExactly(shape.type(), value);
        try
        {
            out.writeStartObject();
            writeFields(value, out);
            out.writeEndObject();
        }
        catch (final StreamConstraintsException ex)
        {
            throw new CodecException(description + " has a cycle, or is nested too deeply: send ids instead");
        }
    }

    private void writeFields(final Object value, final JsonGenerator out) throws IOException
    {
        for (final Map.Entry<Field, String> field : unsendable.entrySet())
        {
            if (!Objects.deepEquals(valueOf(field.getKey(), value), valueOf(field.getKey(), prototype)))
            {
                throw new CodecException(field.getValue());
            }
        }
        for (final Part part : parts)
        {
            final Object content = valueOf(part.field, value);
            // So a newer client works with an older version, until it uses a new field.
            if (isOfClient && !part.isInitialized &&
                (content == null || (part.field.getType() != Object.class && content.equals(absent[part.index]))))
            {
                continue;
            }
            try
            {
                out.writeFieldName(part.name);
                part.codec.write(content, out);
            }
            catch (final CodecException ex)
            {
                throw ex.at("." + part.name);
            }
        }
    }

    @Override
    Object readValue(final JsonParser in) throws IOException
    {
        if (!in.hasToken(JsonToken.START_OBJECT))
        {
            throw new CodecException("a value of " + description + " must be a JSON object");
        }
        final Object[] values = absent.clone();
        final boolean[] isSent = new boolean[values.length];
        String unknown = null;
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName())
        {
            final Part part = byName.get(name);
            in.nextToken();
            if (part != null)
            {
                values[part.index] = read(part, in);
                isSent[part.index] = true;
            }
            else if (isOfClient || skipped.contains(name))
            {
                unknown = skipped.contains(name) ? unknown : name;
                in.skipChildren();
            }
            else
            {
                throw CodecException.inactive(description, name);
            }
        }
        if (unknown != null && isReshaped && parts.stream().anyMatch(part -> !isSent[part.index]))
        {
            // It is not the field of a newer version, but another name that Jackson's mapping has used.
            throw CodecException.inactive(description, unknown);
        }
        return shape.instance() != null ? shape.instance() : create(values, isSent);
    }

    private Object read(final Part part, final JsonParser in) throws IOException
    {
        try
        {
            if (rejectsNullPrimitives && in.hasToken(JsonToken.VALUE_NULL) && part.field.getType().isPrimitive())
            {
                throw new CodecException("it is null, but has the type " + part.field.getType());
            }
            return in.hasToken(JsonToken.VALUE_NULL) ? absent[part.index] : part.codec.read(in);
        }
        catch (final CodecException ex)
        {
            throw ex.at("." + part.name);
        }
    }

    private Object create(final Object[] values, final boolean[] isSent) throws CodecException
    {
        for (final Part part : parts)
        {
            if (part.isNotNull && values[part.index] == null && (isSent[part.index] || !part.isInitialized))
            {
                throw new CodecException(isSent[part.index] ? "it is null" : "it is missing").at("." + part.name);
            }
        }
        try
        {
            final Object created = creator.create(values, isSent);
            if (shape.type().isRecord())
            {
                requireStable(created, values);
            }
            return created;
        }
        catch (final ReflectiveOperationException ex)
        {
            throw CodecException.thrownBy(description + " cannot be created",
                Objects.requireNonNullElse(ex.getCause(), ex));
        }
    }

    /** The sender has run the constructor already. It may normalize a value, but must keep a normalized one. */
    private void requireStable(final Object record, final Object[] sent)
        throws CodecException, ReflectiveOperationException
    {
        for (final Part part : parts)
        {
            final Object kept = valueOf(part.field, record);
            if (!Objects.deepEquals(kept, sent[part.index]) && !ValueEquality.holds(shapes, kept, valueOf(part.field,
                shape.create(shape.fields().stream().map(field -> valueOf(field, record)).toArray()))))
            {
                throw new CodecException("the constructor of " + description + " changes it each time it runs: " +
                    "move that to a static method").at("." + part.name);
            }
        }
    }
}
