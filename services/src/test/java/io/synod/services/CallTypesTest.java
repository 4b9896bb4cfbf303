// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.math.BigDecimal;
import java.net.URI;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a call keeps of its arguments, results and exceptions, and what it refuses. */
class CallTypesTest
{
    sealed interface Step
    {
    }

    record Put(String key) implements Step
    {
    }

    static final class Stop implements Step
    {
        static final Stop INSTANCE = new Stop();

        private Stop()
        {
        }
    }

    /** As Lombok's {@code Value} generates it. */
    static final class Money
    {
        private final long cents;
        private final String currency;

        Money(final long cents, final String currency)
        {
            this.cents = cents;
            this.currency = currency;
        }
    }

    record Secret(String shown, String hidden)
    {
        @JsonCreator
        static Secret parse(final String text)
        {
            return new Secret(text, null);
        }

        @JsonValue
        String text()
        {
            return shown;
        }
    }

    static final class Ranking
    {
        @JsonSerialize(using = ToStringSerializer.class)
        long id;
        final NavigableSet<Put> byKey = new TreeSet<>(Comparator.comparing(Put::key));
    }

    static final class Links implements Adapter<URI, String>
    {
        @Override
        public String store(final URI link)
        {
            return link.getPath();
        }

        @Override
        public URI restore(final String path)
        {
            return URI.create(path);
        }
    }

    static final class Overdrawn extends Exception
    {
        private static final long serialVersionUID = 1;
        final long missing;

        Overdrawn(final String account, final long missing)
        {
            super(account + " is overdrawn");
            this.missing = missing;
        }
    }

    interface Repo<K, V>
    {
        @Query
        default List<V> all(final K key, final V value)
        {
            return List.of(value);
        }

        @Command
        K save(K key);
    }

    @Adapters(Links.class)
    interface Echo extends Repo<Long, Put>
    {
        @Override
        @Command
        Long save(Long key);

        @Query
        default String lists(
            final List<BigDecimal> prices, final Set<LocalDate> days, final Map<Put, List<Step>> steps)
        {
            return prices + " " + days + " " + steps;
        }

        @Query
        default Step step(final Step step)
        {
            return step;
        }

        @Query
        default Money money(final Money money)
        {
            return money;
        }

        @Query
        default Secret secret(final Secret secret)
        {
            return secret;
        }

        @Query
        default SortedMap<String, Integer> sorted(final SortedMap<String, Integer> map)
        {
            return map;
        }

        @Query
        default Queue<Integer> queue(final Queue<Integer> queue)
        {
            return queue;
        }

        @Query
        default Ranking ranking(final Ranking ranking)
        {
            return ranking;
        }

        @Query
        default URI link(final URI link)
        {
            return link;
        }

        @Command
        default void pay(final long amount) throws Overdrawn
        {
            throw new Overdrawn("ann", amount);
        }
    }

    static final class State implements Echo
    {
        @Override
        public Long save(final Long key)
        {
            return key;
        }
    }

    private final Host<State> host = Host.active(Service.of(Echo.class, State::new));
    private final Echo echo = host.client(Echo.class);

    @Test
    void collectionsHoldAnySupportedType()
    {
        assertEquals("[1.50] [1970-01-01] {Put[key=a]=[Put[key=b]]}", echo.lists(
            List.of(new BigDecimal("1.50")), Set.of(LocalDate.EPOCH), Map.of(new Put("a"), List.of(new Put("b")))));
        assertEquals("'result':'[] [] {Put[key=a]=[]}'", host.query("{'lists':[[],[],[[{'key':'a'},[]]]]}"));
    }

    @Test
    void aGenericParentHasTheTypesOfItsChild()
    {
        final Repo<Long, Put> parent = echo;
        assertEquals(List.of(new Put("a")), parent.all(1L, new Put("a")));
        assertEquals(2, parent.save(2L));
        assertEquals(3, echo.save(3L));
        assertEquals(2, host.sequence);
    }

    @Test
    void aSingletonStaysOneAndAClassNeedsNoConstructor()
    {
        assertSame(Stop.INSTANCE, echo.step(Stop.INSTANCE));
        final Money money = echo.money(new Money(5, "EUR"));
        assertEquals("5 EUR", money.cents + " " + money.currency);
    }

    @Test
    void aCustomEncodingIsUsedOnlyIfItKeepsTheValue()
    {
        assertEquals("'result':'a'", host.query("{'secret':['a']}"));
        assertEquals(new Secret("a", "b"), echo.secret(new Secret("a", "b")));
    }

    @Test
    void aSortedTypeKeepsItsComparatorOrTheCallFails()
    {
        for (final Comparator<String> order :
            Arrays.asList(null, Comparator.<String>reverseOrder(), String.CASE_INSENSITIVE_ORDER))
        {
            assertSame(order, echo.sorted(new TreeMap<>(order)).comparator());
        }
        final Ranking ranking = new Ranking();
        ranking.id = 7;
        ranking.byKey.addAll(List.of(new Put("b"), new Put("a")));
        assertEquals(new Put("b"), echo.ranking(ranking).byKey.higher(new Put("a")));
        assertEquals(7, echo.ranking(ranking).id);
        assertFails(() -> echo.sorted(new TreeMap<>(Comparator.comparing(String::length))),
            "of sorted cannot be encoded: a SortedMap<String, Integer> has a comparator");
    }

    @Test
    void aHeapArrivesInTheOrderInWhichItIsPolled()
    {
        assertEquals(List.of(1, 2, 3), echo.queue(new PriorityQueue<>(List.of(1, 3, 2))));
    }

    @Test
    void anAdapterMustKeepTheValue()
    {
        assertEquals(URI.create("/a"), echo.link(URI.create("/a")));
        assertFails(() -> echo.link(URI.create("/a?b")), "a URI would arrive changed");
    }

    @Test
    void anExceptionKeepsItsMessageAndItsFields()
    {
        final Overdrawn thrown = assertThrows(Overdrawn.class, () -> echo.pay(30));
        assertEquals("ann is overdrawn 30", thrown.getMessage() + " " + thrown.missing);
    }

    @Test
    void everyLevelActivatesTheNewEncodingIfNoEarlierReleaseAcceptsTheTypes()
    {
        final Service<State> service = Service.of(Echo.class, State::new);
        assertSame(
            Stop.INSTANCE, new Host<>(service).activateInRelease100(service).client(Echo.class).step(Stop.INSTANCE));
    }

    record Outer(List<Inner> inner)
    {
    }

    record Inner(Thread worker)
    {
    }

    interface Nested
    {
        @Command
        void take(Outer outer);
    }

    interface Open<T>
    {
        @Command
        void take(T value);
    }

    @Test
    void aRefusalNamesTheMethodTheFieldAndTheNextStep()
    {
        assertFails(() -> Service.client(Nested.class, host.log()),
            "Nested.take, in Inner.worker uses java.lang.Thread, which cannot be replicated: use");
        assertFails(() -> Service.client(Open.class, host.log()), "Open.take uses java.lang.Object");
    }

    private static void assertFails(final Runnable call, final String part)
    {
        final String message = assertThrows(IllegalArgumentException.class, call::run).getMessage();
        assertTrue(message.contains(part), message);
    }
}
