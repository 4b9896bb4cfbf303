// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;

/** The JDK types that are encoded as a single JSON value. */
final class Scalars
{
    /** Arithmetic on a number such as 1e999999999 would block all members. */
    private static final int MAX_SCALE = 1000;

    private static final Set<Class<?>> KEYS =
        Set.of(String.class, Long.class, Integer.class, Short.class, UUID.class);
    private static final Set<Class<?>> OTHERS = Set.of(Boolean.class, Byte.class, Character.class, Float.class,
        Double.class, BigInteger.class, BigDecimal.class, byte[].class, char[].class);
    private static final Map<Class<?>, Function<String, Object>> TIMES = Map.of(Instant.class, Instant::parse,
        Duration.class, Duration::parse, LocalDate.class, LocalDate::parse, LocalTime.class, LocalTime::parse,
        LocalDateTime.class, LocalDateTime::parse);

    private Scalars()
    {
    }

    static boolean isScalar(final Class<?> type)
    {
        return type.isPrimitive() || KEYS.contains(type) || OTHERS.contains(type) || TIMES.containsKey(type);
    }

    /** Whether values of this type can be the names of a JSON object. */
    static boolean isKey(final Class<?> type)
    {
        return KEYS.contains(type) || type.isEnum();
    }

    /** Encodes times as in ISO 8601. */
    static void addTimes(final SimpleModule module)
    {
        TIMES.forEach((type, parser) -> addTime(module, type, parser));
    }

    private static <T> void addTime(
        final SimpleModule module, final Class<T> type, final Function<String, Object> parser)
    {
        module.addSerializer(type, ToStringSerializer.instance);
        module.addDeserializer(type, new JsonDeserializer<T>()
        {
            @Override
            public T deserialize(final JsonParser in, final DeserializationContext context) throws IOException
            {
                try
                {
                    return type.cast(parser.apply(in.hasToken(JsonToken.VALUE_STRING) ? in.getText() : ""));
                }
                catch (final DateTimeException ex)
                {
                    return context.reportInputMismatch(type, "not in the format of ISO 8601");
                }
            }
        });
    }

    /** Rejects decimals with a huge exponent. */
    static void limitDecimals(final SimpleModule module)
    {
        module.addDeserializer(BigDecimal.class, new JsonDeserializer<BigDecimal>()
        {
            @Override
            public BigDecimal deserialize(final JsonParser in, final DeserializationContext context)
                throws IOException
            {
                final BigDecimal value = in.getDecimalValue();
                return value.scale() >= -MAX_SCALE && value.scale() <= MAX_SCALE ? value :
                    context.reportInputMismatch(BigDecimal.class, "the exponent is too large");
            }
        });
    }
}
