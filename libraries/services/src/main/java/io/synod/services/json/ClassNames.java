// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;

/** Turns off the ways in which Jackson loads a class that its input names. */
final class ClassNames
{
    private static final String WHY = "input must not name a class";

    private ClassNames()
    {
    }

    static ObjectMapper reject(final ObjectMapper mapper)
    {
        return mapper.setPolymorphicTypeValidator(new NoSubtypes()).registerModule(new SimpleModule("class names")
            .addDeserializer(Class.class, new NoValue<>()).addDeserializer(JavaType.class, new NoValue<>())
            .addKeyDeserializer(Class.class, new NoKey()));
    }

    private static final class NoSubtypes extends PolymorphicTypeValidator.Base
    {
        private static final long serialVersionUID = 1;

        @Override
        public Validity validateBaseType(final MapperConfig<?> config, final JavaType base)
        {
            return Validity.DENIED;
        }
    }

    private static final class NoValue<T> extends JsonDeserializer<T>
    {
        @Override
        public T deserialize(final JsonParser in, final DeserializationContext context) throws IOException
        {
            return context.reportInputMismatch(Class.class, WHY);
        }
    }

    private static final class NoKey extends KeyDeserializer
    {
        @Override
        public Object deserializeKey(final String key, final DeserializationContext context) throws IOException
        {
            return context.reportInputMismatch(Class.class, WHY);
        }
    }
}
