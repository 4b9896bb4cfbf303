// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.math.BigDecimal;
import java.net.URI;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.SynodException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a call keeps of its arguments, results and exceptions, and what it refuses. */
@Tag("jackson")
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

    static final class Directory
    {
        Map<String, Integer> ages = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        final Queue<Integer> next = new PriorityQueue<>(Comparator.reverseOrder());
        final Map<String, Integer> recent = new LinkedHashMap<>(16, 0.75f, true);
        final AtomicLong visits = new AtomicLong();
        Directory parent;
    }

    record Price(String currency, long cents)
    {
        Price
        {
            currency = currency.trim();
            cents *= 100;
        }
    }

    /** Its annotations would let Jackson load a class that a request names. */
    @JsonSerialize
    static final class Plugin
    {
        @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
        public Object settings;
    }

    @JsonSerialize
    static final class Handler
    {
        public Class<?> type;
    }

    static final class Contradictory
    {
        @JsonValue
        int first;
        @JsonValue
        Level second;
    }

    enum Level
    {
        LOW;

        @JsonValue
        @SuppressWarnings("DoNotCallSuggester")
        String label()
        {
            throw new UnsupportedOperationException();
        }
    }

    static class Animal
    {
    }

    static final class Cat extends Animal
    {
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
        default RandomValues.Box<Optional<Long>> box(final RandomValues.Box<Optional<Long>> box)
        {
            return box;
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

        @Query
        default Directory directory(final Directory directory)
        {
            return directory;
        }

        @Query
        default Price price(final Price price)
        {
            return price;
        }

        @Query
        default void install(final Plugin plugin)
        {
        }

        @Query
        default void handle(final Handler handler)
        {
        }

        @Query
        default Contradictory contradictory(final Contradictory value)
        {
            return value;
        }

        @Query
        default List<Animal> pets()
        {
            return List.of(new Cat());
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
    void anOptionalThatIsATypeArgumentIsNeverNull()
    {
        assertEquals(Optional.empty(), echo.box(new RandomValues.Box<>(Optional.empty(), 1)).content());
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
            "of sorted cannot be encoded: SortedMap<String, Integer> has a comparator");
    }

    @Test
    void aHeapArrivesInTheOrderInWhichItIsPolled()
    {
        assertEquals(List.of(1, 2, 3), echo.queue(new PriorityQueue<>(List.of(1, 3, 2))));
    }

    @Test
    void aFieldBehavesAsItsInitializerSaysUnlessItHasAnotherOrder()
    {
        final Directory sent = new Directory();
        sent.ages.putAll(Map.of("ann", 1, "Bob", 2));
        sent.next.addAll(List.of(1, 3, 3));
        List.of("a", "b").forEach(key -> sent.recent.put(key, 0));
        sent.visits.set(4);
        final Directory received = echo.directory(sent);
        received.next.add(5);
        assertEquals("2 5 0 [b, a] 4", received.ages.get("BOB") + " " + received.next.peek() + " " +
            received.recent.get("a") + " " + received.recent.keySet() + " " + received.visits);
        sent.ages = new TreeMap<>(Map.of("ann", 1, "Bob", 2));
        assertEquals("{Bob=2, ann=1}", echo.directory(sent).ages.toString());
    }

    @Test
    void aConstructorMayNormalizeAValueButNotChangeItAgain()
    {
        assertEquals("'result':{'cents':0,'currency':'EUR'}", host.query("{'price':[{'currency':' EUR'}]}"));
        final String message = assertThrows(SynodException.class, () -> echo.price(new Price("EUR", 1))).getMessage();
        assertTrue(message.contains("at .cents: the constructor of Price changes it each time it runs"), message);
    }

    @Test
    void aRequestCannotNameAClass()
    {
        assertEquals("'error':'@malformed','message':'argument 1 of install is not a valid custom Plugin: expected " +
            "custom Plugin'", host.query("{'install':[{'settings':['java.util.ArrayList',[]]}]}"));
        assertEquals("", host.query("{'handle':[{}]}"));
        assertTrue(host.query("{'handle':[{'type':'java.util.ArrayList'}]}").contains("@malformed"));
    }

    @Test
    void annotationsThatJacksonRejectsDoNotMatter()
    {
        assertEquals("'result':{'first':1,'second':'LOW'}",
            host.query("{'contradictory':[{'first':1,'second':'LOW'}]}"));
    }

    @Test
    void aSubclassOrACycleFailsTheCall()
    {
        final String message = assertThrows(SynodException.class, echo::pets).getMessage();
        assertTrue(message.contains("Cat would arrive as Animal: declare a sealed interface"), message);
        final Directory cycle = new Directory();
        cycle.parent = cycle;
        assertFails(() -> echo.directory(cycle), "Directory has a cycle");
    }

    @Test
    void anAdapterMustKeepTheValue()
    {
        assertEquals(URI.create("/a"), echo.link(URI.create("/a")));
        assertFails(() -> echo.link(URI.create("/a?b")), "URI would arrive changed");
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
            Stop.INSTANCE, new Host<>(service).activateUnshaped(service).client(Echo.class).step(Stop.INSTANCE));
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

    record Tree<T>(Tree<List<T>> left, Tree<Set<T>> right)
    {
    }

    interface Endless
    {
        @Command
        void take(Tree<String> tree);
    }

    @Test
    void aRefusalNamesTheMethodTheFieldAndTheNextStep()
    {
        assertFails(() -> Service.client(Nested.class, host.log()),
            "Nested.take, in Inner.worker uses java.lang.Thread, which cannot be replicated: use");
        assertFails(() -> Service.client(Open.class, host.log()), "Open.take uses java.lang.Object");
        assertFails(() -> Service.client(Endless.class, host.log()), "whose type arguments grow without end: use");
    }

    static void assertFails(final Runnable call, final String part)
    {
        final String message = assertThrows(IllegalArgumentException.class, call::run).getMessage();
        assertTrue(message.contains(part), message);
    }
}
