// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import org.junit.jupiter.api.Test;

import io.synod.services.StateTest.Anything;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state either keeps its meaning through a snapshot, or gets none. */
class ObjectGraphsTest
{
    private static <S extends Anything> Host<S> host(final Supplier<S> factory, final Consumer<S> change)
    {
        final Host<S> host = Host.active(Service.of(Anything.class, factory));
        change.accept(host.service.state());
        return host;
    }

    private static <S extends Anything> S restored(final Supplier<S> factory, final Consumer<S> change)
        throws IOException
    {
        final Host<S> host = host(factory, change);
        final Host<S> copy = host.restoredAs(Service.of(Anything.class, factory));
        assertArrayEquals(host.snapshot(), copy.snapshot());
        return copy.service.state();
    }

    private static <S extends Anything> void assertRefused(
        final Supplier<S> factory, final Consumer<S> change, final String... parts)
    {
        final String message = assertThrows(IOException.class, host(factory, change)::snapshot).getMessage();
        Stream.of(parts).forEach(part -> assertTrue(message.contains(part), message));
    }

    static class Order
    {
        static final Order NONE = new Order();

        long price;
        Order next;
        Side side;
        Link link;
    }

    record Link(Order order)
    {
    }

    record Cart(List<String> items)
    {
        Cart
        {
            Objects.checkIndex(0, items.size());
            items = new ArrayList<>(items);
        }
    }

    static final class Side
    {
        final NavigableSet<Order> orders;

        Side()
        {
            this(1);
        }

        Side(final int sign)
        {
            orders = new TreeSet<>(Comparator.comparingLong(order -> sign * order.price));
        }
    }

    static final class Book implements Anything, ServiceCallbacks<Void>
    {
        final List<Order> all = new ArrayList<>();
        final Side bids = new Side(-1);
        final List<Side> sides = new ArrayList<>();
        final List<Cart> carts = new ArrayList<>();
        final Set<Cart> distinct = new LinkedHashSet<>();
        final NavigableMap<Long, Long> prices = new TreeMap<>();
        final Set<Long> byPrice = new TreeSet<>(Comparator.comparing(prices::get));
        final Map<Long, Long> recent = new LinkedHashMap<>(4, 1, true);
        final transient List<Object> constructed = List.of(all, bids, bids.orders, prices, recent);
        Map<Long, Long> cheap = prices.headMap(10L);
        List<String> names;
        Set<Long> ids;
        Link aLink;
        transient int count = -1;

        Order bid(final long price)
        {
            final Order order = new Order();
            order.price = price;
            order.side = bids;
            all.add(order);
            bids.orders.add(order);
            return order;
        }

        @Override
        public void onLoaded()
        {
            count = all.size();
        }
    }

    @Test
    void sharedObjectsCyclesAndComparatorsAreKept() throws IOException
    {
        final Book copy = restored(Book::new, book ->
        {
            book.aLink = new Link(book.bid(100));
            book.aLink.order().link = book.aLink;
            book.carts.addAll(Collections.nCopies(2, new Cart(List.of("fig"))));
        });
        assertSame(copy.all.get(0), copy.bids.orders.first());
        assertSame(copy.bids, copy.all.get(0).side);
        assertSame(copy.aLink, copy.all.get(0).link);
        assertSame(copy.carts.get(0).items(), copy.carts.get(1).items());
        assertSame(copy.bid(101), copy.bids.orders.first());
    }

    @Test
    void viewsAndComparatorsFollowTheRestoredState() throws IOException
    {
        final Book copy = restored(Book::new, book ->
        {
            book.prices.putAll(Map.of(1L, 5L, 20L, 4L));
            book.byPrice.addAll(book.prices.keySet());
            book.recent.putAll(book.prices);
            book.ids = Collections.unmodifiableSet(book.byPrice);
        });
        copy.prices.put(3L, 1L);
        copy.byPrice.add(3L);
        assertEquals(5, copy.recent.get(1L));
        assertEquals("[3, 20, 1] {1=5, 3=1} {20=4, 1=5}", copy.ids + " " + copy.cheap + " " + copy.recent);
    }

    @Test
    void aRestoreFillsTheObjectsOfFinalFieldsAndThenCallsBack() throws IOException
    {
        final Book copy = restored(Book::new, book -> book.bid(1));
        final List<Object> fields = List.of(copy.all, copy.bids, copy.bids.orders, copy.prices, copy.recent);
        IntStream.range(0, fields.size()).forEach(i -> assertSame(copy.constructed.get(i), fields.get(i)));
        assertEquals(1, copy.count);
    }

    @Test
    void aChainHasNoLimit() throws IOException
    {
        final Book copy = restored(Book::new, book ->
        {
            Order last = book.bid(1);
            for (int i = 1; i < 30_000; i++)
            {
                last.next = new Order();
                last = last.next;
            }
        });
        assertEquals(30_000, Stream.iterate(copy.all.get(0), Objects::nonNull, order -> order.next).count());
    }

    @Test
    void whatWouldComeBackChangedIsRefusedByName()
    {
        assertRefused(Book::new, book -> book.sides.add(new Side(-1)), "Side.orders", "has a comparator");
        assertRefused(Book::new, book -> book.bid(1).price = book.bid(2).price + 1, "Side.orders", "another order");
        assertRefused(Book::new, book -> book.cheap = book.prices.headMap(11L), "Book.cheap", "view");
        assertRefused(Book::new, book -> book.ids = book.prices.keySet(), "Book.ids", "view");
        assertRefused(Book::new, book -> book.ids = new TreeSet<Long>().headSet(5L), "Book.ids", "view");
        assertRefused(Book::new, book -> book.all.add(Order.NONE), "static field Order.NONE");
        assertRefused(Book::new, book -> book.all.add(new Order() {}), "Book.all", "sealed");
        final Cart cart = new Cart(List.of("fig"));
        final Consumer<Book> add = book -> book.distinct.add(cart);
        assertRefused(Book::new, add.andThen(book -> book.names = cart.items()), "Book.names", "shares");
        assertRefused(Book::new, add.andThen(book -> cart.items().add("tea")), "Book.distinct", "hash code");
        assertRefused(Book::new, add.andThen(book -> cart.items().clear()), "Book.distinct", "constructor of Cart");
    }

    static final class Defaults implements Anything
    {
        Order last = Order.NONE;
        List<String> first = new ArrayList<>();
        List<String> second = first;
    }

    @Test
    void aRestoreFillsNoObjectThatOthersUse() throws IOException
    {
        final Defaults copy = restored(Defaults::new, state ->
        {
            state.last = new Order();
            state.last.price = 7;
            state.second = new ArrayList<>(List.of("a"));
        });
        assertEquals("0 7 [] [a]", Order.NONE.price + " " + copy.last.price + " " + copy.first + " " + copy.second);
    }

    record Masked(String number)
    {
        @JsonValue
        String shown()
        {
            return "***";
        }
    }

    @JsonIgnoreProperties("listed")
    static final class Annotated implements Anything
    {
        @JsonIgnore
        long ignored;
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        long written;
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        long read;
        long listed;
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        BigDecimal amount;
        @JsonSerialize(using = ToStringSerializer.class)
        URI address;
        @JsonIgnore
        Random random;
        Masked card;
    }

    @Test
    void annotationsForTheApplicationsJsonHideNothing() throws IOException
    {
        final Annotated copy = restored(Annotated::new, state ->
        {
            state.ignored = 1;
            state.written = 2;
            state.read = 3;
            state.listed = 4;
            state.amount = new BigDecimal("1.50");
            state.address = URI.create("urn:a");
            state.card = new Masked("4711");
        });
        assertEquals("[1, 2, 3, 4, 1.50, urn:a, 4711]", List.<Object>of(copy.ignored, copy.written, copy.read,
            copy.listed, copy.amount, copy.address, copy.card.number()).toString());
        assertRefused(Annotated::new, state -> state.random = new Random(1), "Annotated.random", "transient");
    }

    static final class Days
    {
        final Set<DayOfWeek> days;
        int forgotten;

        @JsonCreator
        Days(final List<DayOfWeek> list)
        {
            days = new HashSet<>(list);
        }

        @JsonValue
        List<DayOfWeek> toList()
        {
            return days.stream().sorted().toList();
        }
    }

    static final class Week implements Anything
    {
        Days open = new Days(List.of(DayOfWeek.MONDAY));
        Days other;
    }

    @Test
    void aCustomEncodingMustKeepEverything() throws IOException
    {
        assertEquals(2, restored(Week::new, week -> week.open.days.add(DayOfWeek.FRIDAY)).open.days.size());
        assertRefused(Week::new, week -> week.open.forgotten++, "Week.open", "custom encoding");
        final Week copy = restored(Week::new, week -> week.other = week.open);
        assertSame(copy.open, copy.other);
    }

    @Test
    void aSnapshotInFormat1ProvesItselfToo()
    {
        final Host<Annotated> host = new Host<>(Service.of(Anything.class, Annotated::new));
        host.activateInFormat1(host.service).service.state().ignored = 1;
        final String message = assertThrows(UncheckedIOException.class, host::snapshot).getMessage();
        assertTrue(message.startsWith("Annotated.ignored cannot be restored"), message);
    }

    @Test
    void aStateThatFormat1CannotHoldSurvivesTheActivationOfFormat2() throws IOException
    {
        final Host<Book> host = new Host<>(Service.of(Anything.class, Book::new).withVersion(2));
        host.activateInFormat1(Service.of(Anything.class, Book::new)).service.state().bid(100);
        assertThrows(UncheckedIOException.class, host::snapshot);
        assertEquals(1, host.activate(host.service).service.state().count);
        final Book copy = host.restoredAs(Service.of(Anything.class, Book::new).withVersion(2)).service.state();
        assertSame(copy.bid(101), copy.bids.orders.first());
    }

    record Pair<A, B>(A first, B second)
    {
    }

    sealed interface Outcome<T>
    {
    }

    record Found<T>(T value) implements Outcome<T>
    {
    }

    abstract static sealed class Shape
    {
        int size;
    }

    static final class Square extends Shape
    {
    }

    record Modern(
        Optional<Pair<Long, Currency>> price, Outcome<Pair<ZoneId, Period>> zone, Shape shape, OffsetDateTime at,
        List<Optional<YearMonth>> months, Pair<ZonedDateTime, Year> when)
    {
    }

    interface Swapping
    {
        @Command
        Modern swap(Modern next);
    }

    static final class Swaps implements Swapping
    {
        final AtomicLong count = new AtomicLong();
        Optional<Modern> last = Optional.empty();

        @Override
        public Modern swap(final Modern next)
        {
            final Modern before = last.orElse(next);
            last = Optional.of(next);
            count.incrementAndGet();
            return before;
        }
    }

    @Test
    void optionalsGenericsSealedClassesAndTimesWorkInCallsAndInTheState() throws Exception
    {
        final String json = "{'at':'2030-01-02T03:04+05:00','months':['12345-01'],'price':{'first':5,'second':'EUR'}," +
            "'shape':{'Square':{'size':2}},'when':{'first':'2030-10-27T02:30+01:00[Europe/Paris]','second':'7'}," +
            "'zone':{'Found':{'value':{'first':'Asia/Tokyo','second':'P1M'}}}}";
        final Host<Swaps> host = Host.active(Service.of(Swapping.class, Swaps::new));
        assertEquals("'result':" + json, host.command("{'swap':[" + json + "]}"));
        assertTrue(host.command("{'swap':[{'price':{'third':1}}]}").contains("@inactive"));
        final Host<Swaps> copy = host.restoredAs(Service.of(Swapping.class, Swaps::new));
        assertEquals(5L, copy.service.state().last.orElseThrow().price().orElseThrow().first());
        assertEquals("'result':" + json, copy.command("{'swap':[{}]}"));
        assertEquals(2, copy.service.state().count.get());
        final Modern empty = new Modern(Optional.empty(), null, null, null, null, null);
        assertEquals(empty, copy.call(Swapping.class, service -> service.swap(empty)));
        assertArrayEquals(Host.bytesOf("{'swap':[{}]}"), Service.encode(Swapping.class, each -> each.swap(empty)));
    }
}
