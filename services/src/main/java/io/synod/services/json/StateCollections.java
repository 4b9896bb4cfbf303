// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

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
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;

/**
 * Encodes a collection or map of the state as an array: its {@link CollectionKind}, followed by its items or by
 * alternating keys and values. So any type can be a key.
 */
final class StateCollections
{
    private StateCollections()
    {
    }

    static final class Writer extends JsonSerializer<Object> implements ContextualSerializer
    {
        private final JavaType type;
        private final ObjectMapper mapper;
        private final Map<Member, Object> initialValues;

        /** What the constructor puts into the field that is being written; null if it is not a field. */
        private final Object initial;
        private volatile ObjectWriter keys;

        Writer(
            final JavaType type,
            final ObjectMapper mapper,
            final Map<Member, Object> initialValues,
            final Object initial)
        {
            this.type = type;
            this.mapper = mapper;
            this.initialValues = initialValues;
            this.initial = initial;
        }

        @Override
        public JsonSerializer<?> createContextual(final SerializerProvider provider, final BeanProperty property)
        {
            return property == null || !property.getType().equals(type) ? this :
                new Writer(type, mapper, initialValues, initialValues.get(property.getMember().getMember()));
        }

        @Override
        public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
            throws IOException
        {
            final CollectionKind kind = CollectionKind.of(value);
            if (kind == CollectionKind.INITIAL && !CollectionKind.areAlike(initial, value))
            {
                provider.reportMappingProblem("a %s cannot be restored here: create it in a field's initializer, " +
                    "or use an ArrayList, ArrayDeque, LinkedHashMap, or a TreeMap without a comparator",
                    value.getClass().getName());
            }
            final JavaType keyType = type.isMapLikeType() ? type.getKeyType() : type.getContentType();
            if (keys == null)
            {
                keys = mapper.writerFor(keyType);
            }
            final JsonSerializer<Object> keyWriter = provider.findContentValueSerializer(keyType, null);
            final JsonSerializer<Object> values = provider.findContentValueSerializer(type.getContentType(), null);
            out.writeStartArray();
            out.writeString(kind.name());
            for (final Object item : CanonicalOrder.itemsOf(value, keys))
            {
                if (type.isMapLikeType())
                {
                    MessageCollections.write(((Map.Entry<?, ?>)item).getKey(), keyWriter, out, provider);
                    MessageCollections.write(((Map.Entry<?, ?>)item).getValue(), values, out, provider);
                }
                else
                {
                    MessageCollections.write(item, values, out, provider);
                }
            }
            out.writeEndArray();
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
            final Object filled = kind == CollectionKind.INITIAL ? initial : kind.newInstance(type.isMapLikeType());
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
