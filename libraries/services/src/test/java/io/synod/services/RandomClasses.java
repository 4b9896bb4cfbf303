// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.services.runtime.DigestChain;

/** Generates the source of a service with random classes. Its field {@code FILL} builds a random object graph. */
final class RandomClasses
{
    /** What the generated code uses. Objects and collections are shared at random, which also makes cycles. */
    static final String SUPPORT = """
        import java.util.*;
        import java.util.function.*;
        public class Dice extends Random {
            public interface Probe { @io.synod.services.Command default void touch() {} }
            final Map<String, List<Object>> made = new HashMap<>();
            int left = 60;
            Dice(long seed) { super(seed); }
            @SuppressWarnings("unchecked")
            <T> T make(String type, Supplier<T> create, Consumer<T> fill) {
                List<Object> known = made.computeIfAbsent(type, key -> new ArrayList<>());
                if (!known.isEmpty() && (left <= 0 || nextInt(3) == 0)) return (T)known.get(nextInt(known.size()));
                left--;
                T value = create.get();
                known.add(value);
                fill.accept(value);
                return value;
            }
            void some(Runnable add) { for (int i = left > 0 ? nextInt(4) : 0; i > 0; i--) add.run(); }
            static <T> Comparator<T> order(int sign) { return (a, b) -> sign * a.toString().compareTo(b.toString()); }
        }
        """;

    private static final int CLASSES = 3;
    private static final List<String> ANNOTATIONS = List.of("", "", "", "", "@JsonIgnore",
        "@JsonProperty(access = JsonProperty.Access.READ_ONLY)", "@JsonInclude(JsonInclude.Include.NON_EMPTY)");
    private static final List<Type> LEAVES = List.of(new Type("Long", "d.nextLong()"),
        new Type("String", "\"a\" + (char)d.nextInt()"), new Type("Double", "d.nextGaussian()"),
        new Type("BigDecimal", "BigDecimal.valueOf(d.nextInt(), d.nextInt(5))"),
        new Type("DayOfWeek", "DayOfWeek.of(1 + d.nextInt(7))"), new Type("UUID", "new UUID(d.nextLong(), 1)"),
        new Type("OffsetDateTime", "Instant.ofEpochMilli(d.nextLong()).atOffset(ZoneOffset.ofHours(3))"));

    /** {@code empty} creates a collection, and {@code add} is a call that adds an item; both null for other types. */
    private record Type(String name, String value, String empty, String add)
    {
        Type(final String name, final String value)
        {
            this(name, value, null, null);
        }
    }

    private final Random random;
    private final boolean hasHazards;
    private int variables;

    /** Only with hazards may a state be refused. */
    RandomClasses(final long seed, final boolean hasHazards)
    {
        random = new Random(DigestChain.mix(seed));
        this.hasHazards = hasHazards;
    }

    String source(final String name)
    {
        return "import com.fasterxml.jackson.annotation.*; import java.math.*; import java.time.*;" +
            "import java.util.*; import java.util.concurrent.atomic.*; import java.util.function.*;\n" +
            "public class " + name + " implements Dice.Probe {\n" + members() +
            "public static final BiConsumer<" + name + ", Long> FILL = (s, seed) -> s.fill(new Dice(seed));\n" +
            "record Pair<A, B>(A a, B b) {}\nsealed interface Any {}\n" +
            "static final class Held<A> { final A a; Held(A a) { this.a = a; } }\n" +
            "static class Outer { long n; class Inner { } Inner inner(long m) { n = m; return new Inner(); } }\n" +
            "record Copy<A>(List<A> items) { Copy { items = new ArrayList<>(items); } }\n" +
            IntStream.range(0, CLASSES).mapToObj(i -> "static final class C" + i + " implements Any {\n" +
                members() + "}\n").collect(Collectors.joining()) + "}\n";
    }

    private String members()
    {
        final StringBuilder fields = new StringBuilder();
        final StringBuilder fill = new StringBuilder();
        for (int i = 2 + random.nextInt(3); i > 0; i--)
        {
            final Type type = type(2);
            final boolean isFinal = type.empty != null && random.nextBoolean();
            fields.append(pick(ANNOTATIONS)).append(isFinal ? " final " : " ").append(type.name).append(" f").append(i)
                .append(type.empty != null && (isFinal || random.nextBoolean()) ? " = " + type.empty : "")
                .append(";\n");
            fill.append(isFinal ? "d.some(() -> f" + i + type.add + ");\n" :
                "f" + i + " = d.nextInt(9) == 0 ? null : " + type.value + ";\n");
        }
        return fields + "int number; void fill(Dice d) { number = d.nextInt();\n" + fill + "}\n";
    }

    private <T> T pick(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    private Type object()
    {
        final String name = "C" + random.nextInt(CLASSES);
        return new Type(random.nextInt(3) == 0 ? "Any" : name, make(name, "new " + name + "()", "%s.fill(d)"));
    }

    private String make(final String type, final String create, final String fill)
    {
        final String variable = "v" + variables++;
        return "d.<" + type + ">make(\"" + type + "\", () -> " + create + ", " + variable + " -> " +
            fill.replace("%s", variable) + ")";
    }

    private Type collection(final String name, final String add, final String... creators)
    {
        return new Type(name, make(name, pick(List.of(creators)), "d.some(() -> %s" + add + ")"),
            pick(List.of(creators)), add);
    }

    private Type library(final String name, final String add)
    {
        return collection(name, add, "new " + name + "()");
    }

    private Type type(final int depth)
    {
        if (depth == 0)
        {
            return random.nextBoolean() ? pick(LEAVES) : object();
        }
        final Type item = type(depth - 1);
        final Type key = pick(LEAVES);
        final Type object = object();
        final String pair = "<" + key.name + ", " + item.name + ">";
        final String of = "<" + item.name + ">";
        final String both = "(" + key.value + ", " + item.value + ")";
        final Type list =
            collection("List" + of, ".add(" + item.value + ")", "new ArrayList<>()", "new LinkedList<>()");
        final Type map = collection("Map" + pair, ".put" + both, "new TreeMap<>()", "new LinkedHashMap<>()",
            "new TreeMap<>(Collections.reverseOrder())");
        final List<Type> hazards = List.of(new Type("Copy" + of, "new Copy" + of + "(" + list.value + ")"),
            collection("Map" + pair, ".put" + both, "new TreeMap<>(Dice.order(1))", "new TreeMap<>(Dice.order(-1))"),
            new Type("Set<" + key.name + ">", map.value + ".keySet()"));
        if (random.nextInt(4) == 0)
        {
            return pick(List.of(
                new Type("Held" + of, make("Held" + of, "new Held" + of + "(" + item.value + ")", "{}")),
                new Type("Outer.Inner", make("Outer.Inner", "new Outer().inner(d.nextLong())", "{}")),
                new Type(list.name, "com.google.common.collect.ImmutableList." + of + "of(" + item.value + ")"),
                library("kotlin.collections.ArrayDeque" + of, ".add(" + item.value + ")"),
                library("org.eclipse.collections.impl.list.mutable.FastList" + of, ".add(" + item.value + ")"),
                library("it.unimi.dsi.fastutil.objects.Object2ObjectLinkedOpenHashMap" + pair, ".put" + both),
                collection("com.google.common.collect.LinkedListMultimap" + pair, ".put" + both,
                    "com.google.common.collect.LinkedListMultimap.create()")));
        }
        return pick(hasHazards && random.nextInt(6) == 0 ? hazards : List.of(item, object, list, map,
            collection("Set<" + object.name + ">", ".add(" + object.value + ")", "new LinkedHashSet<>()"),
            collection("Queue<" + key.name + ">", ".add(" + key.value + ")", "new PriorityQueue<>()",
                "new ArrayDeque<>()"),
            new Type("Pair" + pair, make("Pair" + pair, "new Pair" + pair + both, "{}")),
            new Type("Optional<" + list.name + ">", "Optional.of(" + list.value + ")"),
            new Type(list.name, "List." + of + "of(" + item.value + ", " + item.value + ")"),
            new Type(map.name, "Collections.unmodifiableMap(" + map.value + ")"),
            new Type(object.name + "[]",
                make(object.name + "[]", "new " + object.name + "[2]", "%s[0] = " + object.value)),
            new Type("byte[]", make("byte[]", "new byte[1 + d.nextInt(600)]", "d.nextBytes(%s)")),
            new Type("AtomicLong", make("AtomicLong", "new AtomicLong()", "%s.set(d.nextLong())"))));
    }
}
