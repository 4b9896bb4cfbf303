// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.io.IOException;
import java.lang.reflect.Member;
import java.util.Collection;
import java.util.Map;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;

import io.synod.services.json.CanonicalOrder;
import io.synod.services.json.MessageCollections;
import io.synod.services.json.SchemaFilter;

/**
 * Encodes a collection or map of the state as an array: its {@link CollectionKind}, followed by its items or by
 * alternating keys and values. So any type can be a key.
 */
final class Format1Collections
{
    private Format1Collections()
    {
    }

    static final class Writer extends JsonSerializer<Object> implements ContextualSerializer
    {
        private final JavaType type;
        private final ObjectMapper mapper;
        private final Map<Member, Object> initialValues;

        /** The field or record component that contains the collection, perhaps indirectly; null if unknown. */
        private final BeanProperty property;
        private volatile Parts parts;

        /** {@code keys} are a map's keys or a collection's items. */
        private record Parts(ObjectWriter order, JsonSerializer<Object> keys, JsonSerializer<Object> values)
        {
        }

        Writer(
            final JavaType type,
            final ObjectMapper mapper,
            final Map<Member, Object> initialValues,
            final BeanProperty property)
        {
            this.type = type;
            this.mapper = mapper;
            this.initialValues = initialValues;
            this.property = property;
        }

        @Override
        public JsonSerializer<?> createContextual(final SerializerProvider provider, final BeanProperty owner)
        {
            return new Writer(type, mapper, initialValues, owner);
        }

        @Override
        public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
            throws IOException
        {
            final CollectionKind kind = CollectionKind.of(value, type);
            check(value, kind, provider);
            if (parts == null)
            {
                final JavaType keys = CollectionKind.keyTypeOf(type);
                parts = new Parts(mapper.writerFor(keys), provider.findContentValueSerializer(keys, property),
                    provider.findContentValueSerializer(type.getContentType(), property));
            }
            out.writeStartArray();
            out.writeString(kind.name());
            for (final Object item : CanonicalOrder.itemsOf(value, parts.order))
            {
                if (type.isMapLikeType())
                {
                    MessageCollections.write(((Map.Entry<?, ?>)item).getKey(), parts.keys, out, provider);
                    MessageCollections.write(((Map.Entry<?, ?>)item).getValue(), parts.values, out, provider);
                }
                else
                {
                    MessageCollections.write(item, parts.values, out, provider);
                }
            }
            out.writeEndArray();
        }

        private void check(final Object value, final CollectionKind kind, final SerializerProvider provider)
            throws JsonMappingException
        {
            final Member owner = property == null ? null : property.getMember().getMember();
            if (kind == CollectionKind.INITIAL)
            {
                final Object initial =
                    owner != null && property.getType().equals(type) ? initialValues.get(owner) : null;
                if (!CollectionKind.fitsInto(initial, value))
                {
                    provider.reportMappingProblem("a %s cannot be restored here: create it in a field's initializer, " +
                        "with a comparator that reads only its arguments", value.getClass().getName());
                }
            }
            // Records are often shared, and their collections are rarely changed.
            if (kind.isMutable() && owner != null && !owner.getDeclaringClass().isRecord())
            {
                SchemaFilter.rejectAlias(value, provider);
            }
        }
    }

    static final class Reader extends JsonDeserializer<Object>
    {
        private final JavaType type;

        Reader(final JavaType type)
        {
            this.type = type;
        }

        @Override
        public Boolean supportsUpdate(final DeserializationConfig config)
        {
            return true;
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException
        {
            return deserialize(in, context, null);
        }

        @Override
        @SuppressWarnings("unchecked")
        public Object deserialize(final JsonParser in, final DeserializationContext context, final Object initial)
            throws IOException
        {
            final String name = in.isExpectedStartArrayToken() ? in.nextTextValue() : null;
            final CollectionKind kind = CollectionKind.valueOf(String.valueOf(name));
            final Object filled = kind == CollectionKind.INITIAL ? initial : kind.newInstance(type);
            if (filled == null)
            {
                return context.reportInputMismatch(type, "its initializer no longer creates the collection");
            }
            final JsonDeserializer<Object> values =
                context.findContextualValueDeserializer(type.getContentType(), null);
            if (type.isMapLikeType())
            {
                final JsonDeserializer<Object> keys = context.findContextualValueDeserializer(type.getKeyType(), null);
                final Map<Object, Object> map = (Map<Object, Object>)filled;
                map.clear();
                while (in.nextToken() != JsonToken.END_ARRAY)
                {
                    final Object key = read(in, keys, context);
                    in.nextToken();
                    map.put(key, read(in, values, context));
                }
            }
            else
            {
                final Collection<Object> collection = (Collection<Object>)filled;
                collection.clear();
                while (in.nextToken() != JsonToken.END_ARRAY)
                {
                    collection.add(read(in, values, context));
                }
            }
            return kind.finish(filled);
        }

        private static Object read(
            final JsonParser in, final JsonDeserializer<Object> reader, final DeserializationContext context)
            throws IOException
        {
            return in.hasToken(JsonToken.VALUE_NULL) ? null : reader.deserialize(in, context);
        }
    }
}
