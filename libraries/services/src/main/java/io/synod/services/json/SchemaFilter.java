// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;

/**
 * Writes only the fields that a schema has, sorted by name, so that new code writes the same bytes as the code of that
 * version. It also rejects objects that would come back changed.
 */
public final class SchemaFilter extends BeanSerializerModifier
{
    /** The attribute with the set of mutable objects that have been written. Without it, objects may repeat. */
    static final String WRITTEN = "synod.written";

    private static final long serialVersionUID = 1;

    private final transient Schema schema;
    private final Class<?> stateClass;
    private final boolean isSorted;

    SchemaFilter(final Schema schema, final Class<?> stateClass, final boolean isSorted)
    {
        this.schema = schema;
        this.stateClass = stateClass;
        this.isSorted = isSorted;
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
        final SerializationConfig config, final BeanDescription bean, final List<BeanPropertyWriter> properties)
    {
        final String type = bean.getBeanClass().equals(stateClass) ? Schema.STATE : bean.getBeanClass().getSimpleName();
        properties.removeIf(property -> !schema.has(type + "." + property.getName()));
        if (isSorted)
        {
            properties.sort(Comparator.comparing(BeanPropertyWriter::getName));
        }
        return properties;
    }

    @Override
    public JsonSerializer<?> modifySerializer(
        final SerializationConfig config, final BeanDescription bean, final JsonSerializer<?> serializer)
    {
        return serializer instanceof BeanSerializer fields && !bean.getBeanClass().isRecord() ?
            new MutableObjects(bean.getBeanClass(), fields) : serializer;
    }

    /** Fails if a mutable object has been written before. */
    @SuppressWarnings("unchecked")
    public static void rejectAlias(final Object value, final SerializerProvider provider) throws JsonMappingException
    {
        final Set<Object> written = (Set<Object>)provider.getAttribute(WRITTEN);
        if (written != null && !written.add(value))
        {
            provider.reportMappingProblem("the state refers to one %s twice, and a restore would make two of it: " +
                "keep it in one place, and refer to it by an id", value.getClass().getSimpleName());
        }
    }

    private static final class MutableObjects extends JsonSerializer<Object> implements ResolvableSerializer
    {
        private final Class<?> type;
        private final BeanSerializer fields;

        MutableObjects(final Class<?> type, final BeanSerializer fields)
        {
            this.type = type;
            this.fields = fields;
        }

        @Override
        public void resolve(final SerializerProvider provider) throws JsonMappingException
        {
            fields.resolve(provider);
        }

        @Override
        public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
            throws IOException
        {
            if (value.getClass() != type)
            {
                provider.reportMappingProblem("a %s would be read back as a %s: declare a sealed interface for them",
                    value.getClass().getSimpleName(), type.getSimpleName());
            }
            rejectAlias(value, provider);
            fields.serialize(value, out, provider);
        }
    }
}
