// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

/** Generates the declared types of calls, and values for them. */
final class RandomValues
{
    private static final TypeFactory TYPES = TypeFactory.defaultInstance();
    private static final String CHARACTERS = "a1\"\\\n\0/\u00e9\u20ac\ud83d\ude00\ufffd";
    private static final List<Double> DOUBLES =
        List.of(0.0, -0.0, 0.1, 2e23, Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, Double.MAX_VALUE);

    enum Side
    {
        BUY, SELL
    }

    sealed interface Step
    {
    }

    record Put(String key, long amount, double rate) implements Step
    {
    }

    record Stop() implements Step
    {
    }

    record Box<T>(T content, int count)
    {
    }

    static class Entity
    {
        long id;
    }

    static final class Account extends Entity
    {
        String owner = "nobody";

        @Override
        public String toString()
        {
            return id + " " + owner;
        }
    }

    /** A declared type, with a source of its values. */
    record Type(JavaType declared, Supplier<?> values)
    {
    }

    private final SplittableRandom random;
    private final List<Type> leaves;

    RandomValues(final SplittableRandom random)
    {
        this.random = random;
        leaves = List.of(leaf(Boolean.class, random::nextBoolean), leaf(Byte.class, () -> (byte)number()),
            leaf(Short.class, () -> (short)number()), leaf(Integer.class, () -> (int)number()),
            leaf(Long.class, this::number), leaf(Float.class, () -> (float)real()), leaf(Double.class, this::real),
            leaf(Character.class, this::character), leaf(String.class, this::text),
            leaf(BigInteger.class, () -> BigInteger.valueOf(number()).pow(3)),
            leaf(BigDecimal.class, () -> BigDecimal.valueOf(number(), random.nextInt(-30, 30))),
            leaf(UUID.class, () -> new UUID(number(), number())),
            leaf(Duration.class, () -> Duration.ofNanos(number())),
            leaf(Instant.class, () -> Instant.ofEpochMilli(number())),
            leaf(LocalDate.class, () -> LocalDate.ofEpochDay(number() % Integer.MAX_VALUE)),
            leaf(byte[].class, () -> BigInteger.valueOf(number()).toByteArray()),
            leaf(long[].class, () -> new long[] {number(), number()}),
            leaf(Side.class, () -> Side.values()[random.nextInt(2)]), leaf(Account.class, this::account),
            leaf(Step.class, () -> random.nextBoolean() ? new Stop() : new Put(text(), number(), real())));
    }

    private static <T> Type leaf(final Class<T> type, final Supplier<T> values)
    {
        return new Type(TYPES.constructType(type), values);
    }

    private long number()
    {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private double real()
    {
        return random.nextBoolean() ?
            DOUBLES.get(random.nextInt(DOUBLES.size())) : Double.longBitsToDouble(random.nextLong());
    }

    private char character()
    {
        return CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
    }

    private String text()
    {
        return several(this::character).map(String::valueOf).collect(Collectors.joining());
    }

    private Account account()
    {
        final Account account = new Account();
        account.id = number();
        account.owner = random.nextBoolean() ? null : text();
        return account;
    }

    private Stream<Object> several(final Supplier<?> values)
    {
        return Stream.<Object>generate(values).limit(random.nextInt(4));
    }

    @SuppressWarnings("JdkObsolete")
    Type type(final int depth)
    {
        if (depth == 0)
        {
            return leaves.get(random.nextInt(leaves.size()));
        }
        final Type item = type(random.nextInt(depth));
        return switch (random.nextInt(item.declared.hasRawClass(Optional.class) ? 6 : 7))
        {
            case 0 -> generic(List.class, item, () -> several(item.values).toList());
            case 1 -> generic(Set.class, item, () -> new LinkedHashSet<>(several(item.values).toList()));
            case 2 -> generic(Deque.class, item, () -> new LinkedList<>(several(item.values).toList()));
            case 3 -> generic(Box.class, item, () -> new Box<>(item.values.get(), random.nextInt(2)));
            case 4 -> new Type(TYPES.constructArrayType(item.declared), () -> several(item.values)
                .toArray(length -> (Object[])Array.newInstance(item.declared.getRawClass(), length)));
            case 5 -> map(type(random.nextInt(depth)), item);
            default -> generic(Optional.class, item, () -> several(item.values).findFirst());
        };
    }

    private static Type generic(final Class<?> type, final Type item, final Supplier<?> values)
    {
        return new Type(TYPES.constructParametricType(type, item.declared), values);
    }

    private Type map(final Type key, final Type value)
    {
        return new Type(TYPES.constructParametricType(Map.class, key.declared, value.declared), () ->
        {
            final Map<Object, Object> map = new LinkedHashMap<>();
            several(key.values).forEach(each -> map.put(each, value.values.get()));
            return map;
        });
    }

    /** Returns nested lists that are equal if two values have the same contents in the same order. */
    static Object contentsOf(final Object value)
    {
        if (value != null && value.getClass().isArray())
        {
            return IntStream.range(0, Array.getLength(value)).mapToObj(i -> contentsOf(Array.get(value, i))).toList();
        }
        if (value instanceof Collection<?> items)
        {
            return contentsOf(items.toArray());
        }
        if (value instanceof Map<?, ?> map)
        {
            return contentsOf(List.of(map.keySet(), new ArrayList<>(map.values())));
        }
        if (value instanceof Box<?> box)
        {
            return contentsOf(new Object[] {box.content, box.count});
        }
        return value instanceof Optional<?> optional ? optional.map(RandomValues::contentsOf) :
            value instanceof Account ? value.toString() : value;
    }
}
