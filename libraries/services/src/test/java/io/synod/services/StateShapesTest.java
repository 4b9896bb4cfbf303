// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

import com.google.common.collect.Range;
import com.google.common.collect.TreeRangeSet;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import kotlin.Lazy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The classes that people write keep their meaning in a state, and others are refused with a path and a remedy. */
class StateShapesTest
{
    private static final String LOMBOK = """
        import java.util.*;
        import lombok.*;
        public class Orders implements io.synod.services.Shown {
            @Value static class Price { long cents; String currency; }
            @Data @Builder static class Order { long id; Price price; @Builder.Default int left = 7; }
            @Value @Builder @lombok.extern.jackson.Jacksonized static class Tagged { @Singular List<String> tags; }
            @Value @EqualsAndHashCode(cacheStrategy = EqualsAndHashCode.CacheStrategy.LAZY) static class Key { int n; }
            final Map<Key, Order> orders = new LinkedHashMap<>();
            final List<Tagged> tagged = new ArrayList<>();
            public void add(int n) {
                Order order = orders.computeIfAbsent(new Key(n % 2),
                    key -> Order.builder().id(n).price(new Price(n, "EUR")).build());
                order.setLeft(order.getLeft() - 1);
                tagged.add(Tagged.builder().tags(Collections.nCopies(n % 3, "t")).build());
            }
            public String show() { return orders + " " + tagged; }
        }
        """;

    private static void add(final Host<?> host, final int... numbers)
    {
        for (final int number : numbers)
        {
            host.pass(Duration.ofSeconds(1));
            assertEquals("", host.command("{'add':[" + number + "]}"));
        }
    }

    private static String show(final Host<?> host)
    {
        final String shown = host.query("{'show':[]}");
        assertTrue(shown.startsWith("'result'"), shown);
        return shown;
    }

    /** A member that has restarted, and one that has migrated, continue like one that has done neither. */
    private static void assertKept(final Function<ServiceContext, Shown> factory) throws IOException
    {
        final Supplier<Service<Shown>> code = () -> Service.of(Shown.class, factory);
        final Host<Shown> live = Host.active(code.get());
        assertArrayEquals(live.snapshot(), live.restoredAs(code.get()).snapshot());
        add(live, 1, 2, 3, 4);
        final Host<Shown> restored = live.restoredAs(code.get());
        final Host<Shown> migrated = live.restoredAs(code.get().withVersion(2).replacing(code.get(), new Migration()));
        assertNull(migrated.service.serviceState().tryMigration(live.timeNs));
        migrated.activate(migrated.service);
        assertEquals(show(live), show(restored));
        assertEquals(show(live), show(migrated));

        List.of(live, restored, migrated).forEach(host -> add(host, 7, 5, 6));
        assertEquals(show(live), show(restored));
        assertEquals(show(live), show(migrated));
        assertArrayEquals(live.snapshot(), restored.snapshot());
        assertEquals(show(live), show(migrated.restoredAs(code.get().withVersion(2))));
    }

    @Test
    void kotlin() throws IOException
    {
        assertKept(KotlinState::new);
    }

    @Test
    void lombok(@TempDir final Path directory) throws Exception
    {
        Files.writeString(directory.resolve("lombok.config"), "lombok.jacksonized.jacksonVersion += 2");
        try (URLClassLoader loader = Sources.compileWithLombok(directory, List.of(LOMBOK)))
        {
            assertKept(ApiBinding.factoryOf(Shown.class, loader.loadClass("Orders")).andThen(Shown.class::cast));
        }
    }

    @Test
    void collectionsOfLibrariesAndProtobufMessages() throws IOException
    {
        assertKept(context -> new UsualStates.Libraries());
        assertKept(context -> new Notebooks.Storable());
    }

    @Test
    void classesWithAdapters() throws IOException
    {
        assertKept(context -> new UsualStates.Adapted());
    }

    @Test
    void helpersThatHoldTheContext() throws IOException
    {
        assertKept(UsualStates.Helped::new);
    }

    @Test
    void anAdapterThatLosesSomethingFailsVerification()
    {
        final Host<UsualStates.Adapted> host = Host.active(Service.of(Shown.class, UsualStates.Adapted::new));
        host.service.state().ranges.add(Range.open(1, 3));
        assertContains(assertThrows(IOException.class, host::snapshot), "Adapted.ranges", "Its Adapter must keep");
    }

    static final class Ring<T>
    {
        @SuppressWarnings("unchecked")
        final T[] items = (T[])new Object[2];
    }

    static final class Ringed implements StateTest.Anything
    {
        final Ring<String> ring = new Ring<>();
    }

    @Test
    void anArrayOfATypeParameter() throws IOException
    {
        final Host<Ringed> host = Host.active(Service.of(StateTest.Anything.class, Ringed::new));
        final Ring<?> ring = host.service.state().ring;
        final Object[] items = ring.items;
        items[1] = "b";
        final Ring<?> copy = host.restoredAs(Service.of(StateTest.Anything.class, Ringed::new)).service.state().ring;
        assertArrayEquals(items, copy.items);
    }

    record Seat(Random dice)
    {
    }

    static final class Deep implements StateTest.Anything
    {
        final Map<String, List<Seat>> seats = new TreeMap<>();
    }

    static final class Hashed implements StateTest.Anything
    {
        final Long2LongMap balances = new Long2LongOpenHashMap();
    }

    static final class Ranges implements StateTest.Anything
    {
        final TreeRangeSet<Integer> taken = TreeRangeSet.create();
    }

    static final class Lazily implements StateTest.Anything
    {
        Lazy<String> name;
    }

    static final class Indexed
    {
        final transient List<String> index = new ArrayList<>();

        Indexed(final String first)
        {
            index.add(first);
        }
    }

    static final class WithIndex implements StateTest.Anything
    {
        Indexed indexed;
    }

    @Test
    void aRefusalHasThePathAndARemedy()
    {
        assertRefused(Deep::new, "Deep.seats > Seat.dice uses java.util.Random", "name an Adapter");
        assertRefused(Hashed::new, "Hashed.balances uses", "use a Linked");
        assertRefused(Ranges::new, "Ranges.taken uses", "belongs to a library", "name an Adapter");
        assertRefused(Lazily::new, "Lazily.name uses", "in its getter");
        assertRefused(WithIndex::new, "WithIndex.indexed uses", "add a constructor without parameters");
    }

    private static void assertRefused(final Supplier<StateTest.Anything> factory, final String... parts)
    {
        assertContains(
            assertThrows(IllegalArgumentException.class, () -> Service.of(StateTest.Anything.class, factory)), parts);
    }

    private static void assertContains(final Exception thrown, final String... parts)
    {
        List.of(parts).forEach(part -> assertTrue(thrown.getMessage().contains(part), thrown.getMessage()));
    }

    @Test
    void aRefusedClassThatMayBeRunningStartsButHasNoSnapshots()
    {
        assertNoSnapshots(Notebooks.Unordered::new, "Unordered.orders uses", "LinkedListMultimap");
        assertNoSnapshots(Notebooks.Queued::new, "Queued.waiting uses", "name an Adapter");
        assertNoSnapshots(Notebooks.Counting::new, "Counting.hits uses", "inherits hidden fields");
    }

    private static void assertNoSnapshots(final Supplier<StateTest.Anything> factory, final String... parts)
    {
        final Supplier<Service<?>> code = () -> Service.of(StateTest.Anything.class, factory);
        for (final Host<?> host : List.of(Host.active(code.get()),
            new Host<>(code.get()).activateUnshaped(code.get()),
            new Host<>(code.get()).activateInFormat1(code.get())))
        {
            assertEquals("", host.command("{'touch':[]}"));
            assertContains(assertThrows(Exception.class, host::snapshot), parts);
        }
    }

    /** The snapshot is that of an unshaped version, after {@code add(0)}. */
    private static Host<Notebooks.Storable> fromUnshapedSnapshot() throws IOException
    {
        final byte[] snapshot = Base64.getDecoder()
            .decode(Files.readString(ReleasedFormatsTest.UNSHAPED_NOTEBOOK).strip());
        final Host<Notebooks.Storable> host = new Host<>(Service.of(Shown.class, Notebooks.Storable::new));
        host.activateUnshaped(host.service).service.restore(new ByteArrayInputStream(snapshot));
        assertArrayEquals(snapshot, host.snapshot());
        return host;
    }

    @Test
    void aReleasedVersionFailsVerificationOnceItWouldLoseData() throws IOException
    {
        final List<String> fields = List.of(".orders", ".total", ".prices", ".wallet");
        for (int index = 0; index < fields.size(); index++)
        {
            final Host<?> host = fromUnshapedSnapshot();
            add(host, index + 1);
            assertContains(assertThrows(IOException.class, host::snapshot), fields.get(index), "raise it");
        }
    }

    @Test
    void theNextVersionKeepsWhatAReleasedOneCouldNotStore() throws IOException
    {
        final Supplier<Service<?>> next = () -> Service.of(Shown.class, Notebooks.Storable::new).withVersion(2);
        final Host<?> host = new Host<>(next.get()).activateUnshaped(fromUnshapedSnapshot().service);
        add(host, 0, 1, 2, 3, 4);
        assertThrows(IOException.class, host::snapshot);
        host.activate(next.get());
        assertEquals("'result':'{ann=[1]} 2.0 [3] 4 1'", show(host.restoredAs(next.get())));
    }
}
