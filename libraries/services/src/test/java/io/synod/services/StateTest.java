// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which fields a service may have, and that a restored member behaves like the one that wrote the snapshot. */
class StateTest
{
    interface Anything
    {
        @Command
        default void touch()
        {
        }
    }

    static class Account
    {
        long balance;
        final PriorityQueue<Integer> due = new PriorityQueue<>(Comparator.comparingInt(Math::abs));
    }

    static final class Savings extends Account
    {
    }

    record Key(String name, int number)
    {
        /** Jackson's defaults would write this in place of the component. */
        public boolean isNumber()
        {
            return false;
        }
    }

    static final class Rich implements Anything
    {
        final Map<String, Map<Integer, String>> nested = new LinkedHashMap<>();
        final Set<Key> byNumber = new TreeSet<>(Comparator.comparingInt(Key::number));
        final Map<Key, Account> accounts = new LinkedHashMap<>();
        final Map<Shop.Size, Shop.Payment> payments = new EnumMap<>(Shop.Size.class);
        final List<String> seeded = new ArrayList<>(List.of("first"));
        final Map<Integer, Integer> prices = new TreeMap<>();
        final Set<Integer> byPrice = new TreeSet<>(Comparator.comparing(prices::get));
        final long[] numbers = {1, 2};
        transient Object cache = new Object();
        List<List<String>> lists = new ArrayList<>();
        final Map<String, PriorityQueue<Long>> heaps = new TreeMap<>();
        final List<Set<Shop.Size>> sizes = new ArrayList<>();
        List<Set<String>> others = new ArrayList<>();
        String initial = "set";
        double ratio = Double.NaN;
    }

    private static Host<Rich> rich()
    {
        return Host.active(Service.of(Anything.class, Rich::new));
    }

    private static Host<Rich> richInFormat1()
    {
        return new Host<>(Service.of(Anything.class, Rich::new)).activateInFormat1(rich().service);
    }

    @Test
    void collectionsKeepTheirOrderAndTheirBehavior() throws IOException
    {
        assertKeepsCollections(rich());
        assertKeepsCollections(richInFormat1());
    }

    private static void assertKeepsCollections(final Host<Rich> host) throws IOException
    {
        final Rich state = host.service.state();
        state.nested.put("\ud800", new TreeMap<>(Map.of(1, "a", 3, "c")));
        state.nested.put("down", new TreeMap<>(Comparator.reverseOrder()));
        state.byNumber.add(new Key("z", 5));
        state.accounts.computeIfAbsent(new Key("ann", 1), key -> new Account()).due.addAll(List.of(-9, 4, -2));
        state.payments.put(Shop.Size.LARGE, new Shop.Cash(new BigDecimal("1.50")));
        state.seeded.set(0, null);
        state.numbers[1] = 7;
        state.others.addAll(List.of(Set.of("b", "a"), new HashSet<>(Set.of("d", "c"))));
        state.lists.addAll(List.of(List.of("x"), Stream.of("y").toList(), Arrays.asList("z")));
        state.heaps.put("ann", new PriorityQueue<>(List.of(3L, 1L, 2L)));
        state.sizes.addAll(
            List.of(EnumSet.noneOf(Shop.Size.class), Collections.unmodifiableSet(EnumSet.allOf(Shop.Size.class))));
        state.initial = null;

        final Host<Rich> restored = host.restoredAs(Service.of(Anything.class, Rich::new));
        assertArrayEquals(host.snapshot(), restored.snapshot());
        final Rich copy = restored.service.state();
        copy.nested.values().forEach(map -> map.putAll(Map.of(2, "b", 0, "")));
        assertEquals("[{0=, 1=a, 2=b, 3=c}, {2=b, 0=}]", copy.nested.values().toString());
        assertTrue(copy.nested.containsKey("\ud800"));
        copy.byNumber.add(new Key("zz", 1));
        assertEquals(1, copy.byNumber.iterator().next().number());
        assertEquals(-2, copy.accounts.get(new Key("ann", 1)).due.peek());
        assertEquals(state.payments, copy.payments);
        assertEquals(Collections.singletonList(null), copy.seeded);
        assertArrayEquals(new long[] {1, 7}, copy.numbers);
        copy.lists.forEach(list -> assertThrows(UnsupportedOperationException.class, () -> list.add("y")));
        assertThrows(NullPointerException.class, () -> copy.lists.get(0).contains(null));
        assertFalse(copy.lists.get(1).contains(null));
        assertEquals("z", copy.lists.get(2).set(0, "y"));
        assertEquals(1, copy.heaps.get("ann").peek());
        assertEquals("[[], [SMALL, LARGE]]", copy.sizes.toString());
        assertEquals(new Key("z", 5), new ArrayList<>(copy.byNumber).get(1));
        assertNull(copy.initial);
        assertTrue(Double.isNaN(copy.ratio));
    }

    @Test
    void aStateThatFormat1WouldChangeHasNoSnapshot()
    {
        final Account account = new Account();
        assertNoSnapshot("refers to one Account twice",
            state -> state.accounts.putAll(Map.of(new Key("a", 1), account, new Key("b", 2), account)));
        assertNoSnapshot("refers to one ArrayList twice", state -> state.lists.add(state.seeded));
        assertNoSnapshot("reads only its arguments", state ->
        {
            state.prices.putAll(Map.of(1, 5, 2, 4));
            state.byPrice.addAll(List.of(1, 2));
        });
        assertNoSnapshot("a Savings would be read back", state -> state.accounts.put(new Key("a", 1), new Savings()));
        assertNoSnapshot("java.util.TreeSet cannot be restored here",
            state -> state.others.add(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
    }

    private static void assertNoSnapshot(final String message, final Consumer<Rich> change)
    {
        final Host<Rich> host = richInFormat1();
        change.accept(host.service.state());
        final String thrown = assertThrows(UncheckedIOException.class, host::snapshot).getMessage();
        assertTrue(thrown.contains(message), thrown);
    }

    @Test
    void aDifferenceThatNoResponseShowsReachesTheDigest()
    {
        final Host<Rich> left = rich();
        final Host<Rich> right = rich();
        right.service.state().numbers[0]++;
        for (int i = 0; i < 1000; i++)
        {
            assertEquals(left.command("{'touch':[]}"), right.command("{'touch':[]}"));
        }
        assertNotEquals(left.service.digest(), right.service.digest());
    }

    static final class Hashed implements Anything
    {
        final Map<String, Long> balances = new HashMap<>();
    }

    static final class Drawn implements Anything
    {
        final Random random = new Random(1);
    }

    static final class Untyped implements Anything
    {
        final List<Object> things = new ArrayList<>();
    }

    record Loader(Class<?> type)
    {
    }

    interface Loading
    {
        @Command
        default void load(final List<Loader> loaders)
        {
        }
    }

    static final class Loads implements Loading
    {
    }

    interface Overloaded
    {
        @Query
        long get();

        @Query
        long get(String key);
    }

    interface Unmarked
    {
        long get();
    }

    @Test
    void whatCannotBeReplicatedIsRejectedByName()
    {
        assertRejected("Hashed.balances uses java.util.HashMap", () -> Service.of(Anything.class, Hashed::new));
        assertRejected("Drawn.random uses java.util.Random", () -> Service.of(Anything.class, Drawn::new));
        assertRejected("Untyped.things uses java.lang.Object", () -> Service.of(Anything.class, Untyped::new));
        assertRejected("Loader.type uses java.lang.Class", () -> Service.of(Loading.class, Loads::new));
        assertRejected("Overloaded.get is overloaded", () -> Service.encode(Overloaded.class, Overloaded::get));
        assertRejected("Unmarked.get needs either", () -> Service.encode(Unmarked.class, Unmarked::get));
        final Rich shared = new Rich();
        rich();
        assertRejected("must return a new", () -> Service.of(Anything.class, () -> shared));
    }

    private static void assertRejected(final String message, final Runnable start)
    {
        final String thrown = assertThrows(IllegalArgumentException.class, start::run).getMessage();
        assertTrue(thrown.contains(message), thrown);
    }

    /** A type with its own encoding. */
    static final class Bits
    {
        final BitSet set;

        @JsonCreator
        Bits(final byte[] bytes)
        {
            set = BitSet.valueOf(bytes);
        }

        @JsonValue
        byte[] toBytes()
        {
            return set.toByteArray();
        }
    }

    static final class Custom implements Anything
    {
        Bits bits = new Bits(new byte[0]);
    }

    static final class Manual implements Anything, ManualState
    {
        final AtomicLong count = new AtomicLong();

        @Override
        public ReplicatedStateMachine.Snapshot snapshot()
        {
            final long frozen = count.get();
            return out -> new DataOutputStream(out).writeLong(frozen);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            count.set(new DataInputStream(in).readLong());
        }

        @Override
        public long digest()
        {
            return count.get();
        }
    }

    @Test
    void theEncodingTheSnapshotAndTheDigestCanBeOverridden() throws IOException
    {
        final Host<Custom> custom = Host.active(Service.of(Anything.class, Custom::new));
        custom.service.state().bits.set.set(9);
        assertTrue(custom.restoredAs(Service.of(Anything.class, Custom::new)).service.state().bits.set.get(9));

        final Host<Manual> manual = Host.active(Service.of(Anything.class, Manual::new));
        final long before = manual.service.digest();
        manual.service.state().count.set(5);
        assertNotEquals(before, manual.service.digest());
        assertEquals(5, manual.restoredAs(Service.of(Anything.class, Manual::new)).service.state().count.get());
    }
}
