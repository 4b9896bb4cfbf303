// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** A service that uses every kind of type, and its context. */
@Emits({Shop.Sold.class, Shop.Notice.class})
interface Shop
{
    enum Size
    {
        SMALL, LARGE
    }

    sealed interface Payment
    {
    }

    record Cash(BigDecimal amount) implements Payment
    {
    }

    record Card(UUID id, LocalDate expiry) implements Payment
    {
    }

    record Order(String item, int count, Size size, Payment payment, Set<String> tags, Map<Size, List<Double>> notes)
    {
        public Order
        {
            if (count < 0)
            {
                throw new IllegalArgumentException("count is negative");
            }
        }

        public int getDerived()
        {
            return count + 1;
        }
    }

    record Sold(String item, long number)
    {
    }

    sealed interface Notice
    {
    }

    record Left(String name) implements Notice
    {
    }

    record Rang(String text, Instant at) implements Notice
    {
    }

    final class SoldOut extends Exception
    {
        private static final long serialVersionUID = 1;

        SoldOut(final String message)
        {
            super(message);
        }
    }

    @Command
    long order(String customer, Order order) throws SoldOut;

    @Command
    long sell(String customer);

    @Command
    void remind(String text, Duration delay);

    @Command
    void forget(String text);

    @Command
    long draw();

    @Command
    void crash(boolean withError);

    @Query
    Optional<Order> last(Optional<String> customer);

    @Query
    long sold();

    @Query
    boolean isHere(String name);

    @Query
    Map<String, Set<Integer>> unordered(int size);

    @Query
    void misbehave();

    default long soldTwice()
    {
        return 2 * sold();
    }

    static Service<State> create()
    {
        return Service.of(Shop.class, State::new);
    }

    final class State implements Shop, ServiceCallbacks<String>
    {
        private final ServiceContext context;
        private final Map<String, Order> orders = new TreeMap<>();
        private long sold;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public long order(final String customer, final Order order) throws SoldOut
        {
            if (order.count() > 10)
            {
                throw new SoldOut("only 10 are left");
            }
            orders.put(customer, order);
            return context.sequence();
        }

        @Override
        public long sell(final String customer)
        {
            context.emit(customer, new Sold("tea", ++sold));
            return sold;
        }

        @Override
        public void remind(final String text, final Duration delay)
        {
            context.schedule(text, context.now().plus(delay), text);
        }

        @Override
        public void forget(final String text)
        {
            context.cancel(text);
        }

        @Override
        public void onTimer(final String text)
        {
            context.broadcast(new Rang(text.substring(1), context.now()));
        }

        @Override
        public void onPresenceEnded(final String name)
        {
            context.broadcast(new Left(name));
        }

        @Override
        public long draw()
        {
            return context.random().nextLong();
        }

        @Override
        public void crash(final boolean withError)
        {
            if (withError)
            {
                throw new IllegalStateException(new OutOfMemoryError("test"));
            }
            throw new IllegalStateException("broken");
        }

        @Override
        public Optional<Order> last(final Optional<String> customer)
        {
            return customer.map(orders::get);
        }

        @Override
        public long sold()
        {
            return sold;
        }

        @Override
        public boolean isHere(final String name)
        {
            return context.isPresent(name);
        }

        @Override
        public Map<String, Set<Integer>> unordered(final int size)
        {
            final Map<String, Set<Integer>> map = new HashMap<>(size);
            List.of("zebra", "ant", "mouse").forEach(key -> map.put(key, Set.of(3, 1, 2)));
            return map;
        }

        @Override
        public void misbehave()
        {
            context.broadcast(new Left("nobody"));
        }
    }
}
