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
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;

/** The JDK types that are encoded as a single JSON value. */
public final class Scalars
{
    /** Arithmetic on a number such as 1e999999999 would block all members. */
    private static final int MAX_SCALE = 1000;

    private static final Set<Class<?>> KEYS =
        Set.of(String.class, Long.class, Integer.class, Short.class, UUID.class);
    private static final Set<Class<?>> OTHERS = Set.of(Boolean.class, Byte.class, Character.class, Float.class,
        Double.class, BigInteger.class, BigDecimal.class, byte[].class, char[].class);
    private static final Map<Class<?>, Function<String, Object>> TEXTS = Map.ofEntries(
        Map.entry(Instant.class, Instant::parse), Map.entry(Duration.class, Duration::parse),
        Map.entry(LocalDate.class, LocalDate::parse), Map.entry(LocalTime.class, LocalTime::parse),
        Map.entry(LocalDateTime.class, LocalDateTime::parse), Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
        Map.entry(OffsetTime.class, OffsetTime::parse), Map.entry(ZonedDateTime.class, ZonedDateTime::parse),
        Map.entry(ZoneId.class, ZoneId::of), Map.entry(ZoneOffset.class, ZoneOffset::of),
        Map.entry(Period.class, Period::parse), Map.entry(MonthDay.class, MonthDay::parse),
        Map.entry(Currency.class, Currency::getInstance),
        // The methods parse of these two reject what toString returns for some years.
        Map.entry(Year.class, text -> Year.of(Integer.parseInt(text))),
        Map.entry(YearMonth.class, text -> YearMonth.parse(text.replaceFirst("^\\d{5}", "+$0"))));

    private Scalars()
    {
    }

    static boolean isScalar(final Class<?> type)
    {
        return type.isPrimitive() || KEYS.contains(type) || OTHERS.contains(type) || TEXTS.containsKey(type);
    }

    /** The types that are written with {@code toString}. */
    public static Set<Class<?>> textTypes()
    {
        return TEXTS.keySet();
    }

    public static Object parse(final Class<?> textType, final String text)
    {
        return TEXTS.get(textType).apply(text);
    }

    /** Whether a type is a mutable counter or flag, which only the state may have. */
    public static boolean isAtomic(final Class<?> type)
    {
        return type == AtomicLong.class || type == AtomicInteger.class || type == AtomicBoolean.class;
    }

    /** Whether values of this type can be the names of a JSON object. */
    public static boolean isKey(final Class<?> type)
    {
        return KEYS.contains(type) || type.isEnum();
    }

    /** Encodes times as in ISO 8601, and currencies as in ISO 4217. */
    static void addTimes(final SimpleModule module)
    {
        TEXTS.forEach((type, parser) -> addTime(module, type, parser));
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
                catch (final DateTimeException | IllegalArgumentException ex)
                {
                    return context.reportInputMismatch(type, "not in the format of ISO 8601");
                }
            }
        });
    }

    /** Whether a request may have this decimal. */
    public static boolean hasUsualScale(final BigDecimal value)
    {
        return value.scale() >= -MAX_SCALE && value.scale() <= MAX_SCALE;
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
                return hasUsualScale(value) ? value :
                    context.reportInputMismatch(BigDecimal.class, "the exponent is too large");
            }
        });
    }
}
