// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.TreeBasedTable;
import com.google.protobuf.ByteString;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.agrona.collections.IntArrayList;
import org.eclipse.collections.impl.list.mutable.FastList;
import org.eclipse.collections.impl.list.mutable.primitive.DoubleArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.synod.services.CallTypesTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

/** Calls with the classes of Kotlin, Lombok, protobuf and the collection libraries. */
class LibraryCallsTest
{
    private static final String LOMBOK = """
        import com.fasterxml.jackson.annotation.JsonIgnore;
        import io.synod.services.*;
        import java.util.*;
        import java.util.function.Function;
        import lombok.*;
        import lombok.extern.jackson.Jacksonized;

        public class Orders implements Function<Object, Object> {
            @Value public static class Money { long cents; String currency; }
            @Data @Builder public static class Line { String item; Money price; }
            @Value @Builder @Jacksonized public static class Order {
                @NonNull String id;
                @JsonIgnore String secret;
                @Singular List<Line> lines;
                @Builder.Default int copies = 1;
            }
            public interface Desk { @Query default Order echo(Order order) { return order; } }
            public static class State implements Desk {}

            public Object apply(Object log) {
                if (log == null) return Service.of(Desk.class, State::new);
                Order order = Order.builder().id("a").secret("s").copies(0)
                    .line(Line.builder().item("tea").price(new Money(5, "EUR")).build()).build();
                return List.of(order, Service.client(Desk.class, (io.synod.OrderedLog)log).echo(order));
            }
        }
        """;

    static final class Index
    {
        final ListMultimap<String, Integer> byTag = LinkedListMultimap.create();
    }

    record Guava(
        ImmutableList<String> list, ImmutableMap<String, Long> map, TreeBasedTable<Integer, String, Long> table)
    {
    }

    record Primitives(LongArrayList longs, Long2ObjectRBTreeMap<String> tree, IntArrayList ints,
        FastList<String> names, DoubleArrayList doubles)
    {
    }

    record Messages(List<Timestamp> times, Struct struct, ByteString bytes)
    {
    }

    interface Libraries
    {
        @Query
        default Index index(final Index index)
        {
            return index;
        }

        @Query
        default Guava guava(final Guava guava)
        {
            return guava;
        }

        @Query
        default Primitives primitives(final Primitives primitives)
        {
            return primitives;
        }

        @Query
        default Messages messages(final Messages messages)
        {
            return messages;
        }

        @Query
        default Long2LongLinkedOpenHashMap linked(final Long2LongLinkedOpenHashMap map)
        {
            return map;
        }

        @Query
        default ImmutableSortedSet<Integer> sorted(final ImmutableSortedSet<Integer> set)
        {
            return set;
        }
    }

    static final class State implements Libraries
    {
    }

    private final Host<State> host = Host.active(Service.of(Libraries.class, State::new));
    private final Libraries libraries = host.client(Libraries.class);

    private static Host<KotlinCalls.State> kotlin()
    {
        return Host.active(Service.of(KotlinCalls.class, KotlinCalls.State::new));
    }

    @Test
    void kotlinsClassesSurviveCallsAndEvents()
    {
        final Host<?> kotlin = kotlin();
        KotlinCalls.outcomes(kotlin.client(KotlinCalls.class))
            .forEach(outcome -> assertEquals(outcome.getFirst(), outcome.getSecond()));
        assertSame(KotlinCalls.Open.INSTANCE,
            Host.responsesOf(KotlinCalls.class).decodeEvent(kotlin.events(0).items().get(0).json(), Object.class));
    }

    @Test
    void aRequestMeetsTheDefaultsAndChecksOfAKotlinClass()
    {
        final Host<?> kotlin = kotlin();
        assertEquals("'result':{'id':1,'note':null,'price':5,'tags':['new']}",
            kotlin.command("{'save':[{'id':1,'price':5}]}"));
        final String malformed = "'error':'@malformed','message':'argument 1 of ";
        assertEquals(malformed + "save is not a valid Order at .tags: it is null'",
            kotlin.command("{'save':[{'price':5,'tags':null}]}"));
        assertEquals(malformed + "save is not a valid Order: Order cannot be created: IllegalArgumentException: " +
            "the price must be positive'", kotlin.command("{'save':[{'id':1}]}"));
        assertEquals(malformed + "page is not a valid Page<Order> at .next: it is missing'",
            kotlin.query("{'page':[{'items':[],'gaps':[null]}]}"));
    }

    @Test
    @SuppressWarnings("unchecked")
    void lomboksClassesSurviveACall(@TempDir final Path directory) throws Exception
    {
        Files.writeString(directory.resolve("lombok.config"), "lombok.jacksonized.jacksonVersion += 2");
        try (URLClassLoader loader = Sources.compileWithLombok(directory, List.of(LOMBOK)))
        {
            final Function<Object, Object> orders =
                (Function<Object, Object>)loader.loadClass("Orders").getConstructor().newInstance();
            final List<?> both = (List<?>)orders.apply(Host.active((Service<?>)orders.apply(null)).log());
            assertEquals(both.get(0), both.get(1));
        }
    }

    @Test
    void guavasCollectionsKeepTheirOrder()
    {
        final Index index = new Index();
        List.of("b", "a", "b").forEach(tag -> index.byTag.put(tag, index.byTag.size()));
        assertEquals("[b=0, a=1, b=2]", libraries.index(index).byTag.entries().toString());
        final Guava guava =
            new Guava(ImmutableList.of("x"), ImmutableMap.of("b", 1L, "a", 2L), TreeBasedTable.create());
        guava.table.put(1, "c", 3L);
        assertEquals(guava.toString(), libraries.guava(guava).toString());
    }

    @Test
    void primitiveCollectionsKeepTheirOrder()
    {
        final Primitives primitives = new Primitives(LongArrayList.of(2, 1), new Long2ObjectRBTreeMap<>(),
            new IntArrayList(), FastList.newListWith("b", "a"), DoubleArrayList.newListWith(0.1, -0.0));
        primitives.tree.put(4, "four");
        primitives.ints.addInt(3);
        assertEquals(primitives, libraries.primitives(primitives));
        assertEquals("'result':{'9':1,'2':3}", host.query("{'linked':[{'9':1,'2':3}]}"));
    }

    @Test
    void protobufMessagesSurviveACall()
    {
        final Messages messages = new Messages(List.of(Timestamp.newBuilder().setSeconds(5).build()),
            Struct.newBuilder().putFields("a", Value.newBuilder().setBoolValue(true).build()).build(),
            ByteString.copyFromUtf8("abc").substring(1));
        assertEquals(messages, libraries.messages(messages));
    }

    @Test
    void aSettingThatWouldBeLostFailsTheCall()
    {
        final Long2LongLinkedOpenHashMap map = new Long2LongLinkedOpenHashMap();
        map.defaultReturnValue(-1);
        assertFails(() -> libraries.linked(map), "would arrive changed");
        assertEquals(List.of(1, 2), libraries.sorted(ImmutableSortedSet.of(2, 1)).asList());
        assertFails(() -> libraries.sorted(ImmutableSortedSet.copyOf(Comparator.reverseOrder(), List.of(1))),
            "would arrive changed");
        assertFails(() -> libraries.guava(new Guava(null, null,
            TreeBasedTable.create(Comparator.naturalOrder(), Comparator.<String>reverseOrder()))), "at .table");
        assertFails(() -> libraries.primitives(new Primitives(null, null, new IntArrayList(8, 0), null, null)),
            "at .ints");
    }

    interface Hashed
    {
        @Command
        void take(Long2LongOpenHashMap map);
    }

    interface Abstract
    {
        @Command
        void take(Multimap<String, String> map);
    }

    @Test
    void aTypeThatCannotArriveIsRefusedAtStartup()
    {
        assertFails(() -> host.client(Hashed.class), "Hashed.take uses " + Long2LongOpenHashMap.class.getName() +
            ", whose iteration order can differ");
        assertFails(() -> host.client(Abstract.class), "Abstract.take uses " + Multimap.class.getName() +
            ", which the receiver cannot create: declare a class");
    }
}
