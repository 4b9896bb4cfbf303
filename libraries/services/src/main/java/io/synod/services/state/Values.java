// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import io.synod.services.json.Scalars;

/** Encodes the immutable types of the JDK: numbers, strings and times. */
public final class Values
{
    private static final Map<Class<?>, Tag> TAGS = new HashMap<>();
    private static final Map<String, Class<?>> TEXTS = new HashMap<>();
    private static final Map<Class<?>, Class<?>> BOXES = Map.of(boolean.class, Boolean.class, byte.class, Byte.class,
        short.class, Short.class, char.class, Character.class, int.class, Integer.class, long.class, Long.class,
        float.class, Float.class, double.class, Double.class);

    /** In each list, a type can hold all values of the types before it. */
    private static final List<List<Class<?>>> WIDER = List.of(
        List.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class, BigDecimal.class),
        List.of(Byte.class, Short.class, Integer.class, Double.class), List.of(Float.class, Double.class));

    static
    {
        Scalars.textTypes().forEach(type -> TEXTS.put(type.getSimpleName(), type));
        Scalars.textTypes().forEach(type -> TAGS.put(type, Tag.TEXT));
        TAGS.putAll(Map.of(Boolean.class, Tag.BOOLEAN, Byte.class, Tag.BYTE, Short.class, Tag.SHORT, Character.class,
            Tag.CHAR, Integer.class, Tag.INT, Long.class, Tag.LONG, Float.class, Tag.FLOAT, Double.class, Tag.DOUBLE));
        TAGS.putAll(Map.of(String.class, Tag.STRING, BigInteger.class, Tag.BIG_INTEGER, BigDecimal.class,
            Tag.BIG_DECIMAL, UUID.class, Tag.ID, Instant.class, Tag.INSTANT));
    }

    private Values()
    {
    }

    static Class<?> boxed(final Class<?> type)
    {
        return type.isPrimitive() ? BOXES.get(type) : type;
    }

    /** Whether a type is one of these, or an enum. */
    public static boolean isLeafType(final Class<?> type)
    {
        return type.isPrimitive() || TAGS.containsKey(type) || type.isEnum();
    }

    static boolean isLeaf(final Object value)
    {
        return value == null || value instanceof Enum || tagOf(value) != null;
    }

    /** Whether two values are identical, or equal leaves. */
    static boolean isSame(final Object left, final Object right)
    {
        return left == right || (isLeaf(left) && Objects.equals(left, right));
    }

    /** Returns null for a value of another type. */
    static Tag tagOf(final Object value)
    {
        return value instanceof ZoneId ? Tag.TEXT : TAGS.get(value.getClass());
    }

    /** The value of a record component that a snapshot lacks. */
    static Object absent(final Class<?> type)
    {
        if (type.isPrimitive())
        {
            return Array.get(Array.newInstance(type, 1), 0);
        }
        return type == Optional.class ? Optional.empty() : null;
    }

    static boolean widens(final Class<?> from, final Class<?> to)
    {
        return WIDER.stream().anyMatch(types -> types.contains(from) && types.indexOf(from) < types.indexOf(to));
    }

    static Object widen(final Number number, final Class<?> to)
    {
        return switch (TAGS.get(to))
        {
            case SHORT -> Short.valueOf(number.shortValue());
            case INT -> Integer.valueOf(number.intValue());
            case LONG -> Long.valueOf(number.longValue());
            case DOUBLE -> Double.valueOf(number.doubleValue());
            case BIG_INTEGER -> BigInteger.valueOf(number.longValue());
            default -> new BigDecimal(number.toString());
        };
    }

    static void write(final Tag tag, final Object value, final Output out)
    {
        out.code(tag);
        switch (tag)
        {
            case BOOLEAN -> out.unsigned((Boolean)value ? 1 : 0);
            case BYTE, SHORT, INT, LONG -> out.signed(((Number)value).longValue());
            case CHAR -> out.unsigned((Character)value);
            case FLOAT -> out.signed(Float.floatToIntBits((Float)value));
            case DOUBLE -> out.unsigned(Double.doubleToLongBits((Double)value));
            case STRING -> out.text((String)value);
            case BIG_INTEGER -> out.block(((BigInteger)value).toByteArray());
            case BIG_DECIMAL ->
            {
                out.block(((BigDecimal)value).unscaledValue().toByteArray());
                out.signed(((BigDecimal)value).scale());
            }
            case ID ->
            {
                out.unsigned(((UUID)value).getMostSignificantBits());
                out.unsigned(((UUID)value).getLeastSignificantBits());
            }
            case INSTANT ->
            {
                final Instant instant = (Instant)value;
                out.signed(instant.getEpochSecond());
                out.unsigned(instant.getNano());
            }
            default ->
            {
                out.name(value instanceof ZoneId ? "ZoneId" : value.getClass().getSimpleName());
                out.text(value.toString());
            }
        }
    }

    static Object read(final Tag tag, final Input in) throws IOException
    {
        return switch (tag)
        {
            case BOOLEAN -> Boolean.valueOf(in.below(2) == 1);
            case BYTE -> Byte.valueOf((byte)in.signed());
            case SHORT -> Short.valueOf((short)in.signed());
            case CHAR -> Character.valueOf((char)in.unsigned());
            case INT -> Integer.valueOf((int)in.signed());
            case LONG -> Long.valueOf(in.signed());
            case FLOAT -> Float.valueOf(Float.intBitsToFloat((int)in.signed()));
            case DOUBLE -> Double.valueOf(Double.longBitsToDouble(in.unsigned()));
            case STRING -> in.text();
            case BIG_INTEGER -> new BigInteger(in.block());
            case BIG_DECIMAL -> new BigDecimal(new BigInteger(in.block()), (int)in.signed());
            case ID -> new UUID(in.unsigned(), in.unsigned());
            case INSTANT -> Instant.ofEpochSecond(in.signed(), in.unsigned());
            default ->
            {
                final Class<?> type = TEXTS.get(in.name());
                Input.require(tag == Tag.TEXT && type != null);
                yield Scalars.parse(type, in.text());
            }
        };
    }
}
