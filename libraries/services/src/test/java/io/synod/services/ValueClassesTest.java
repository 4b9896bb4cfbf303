// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.synod.services.StateTest.Anything;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The identity of an immutable object that overrides {@code equals} affects neither a snapshot nor a hash. */
@SuppressWarnings("SameNameButDifferent")
class ValueClassesTest
{
    abstract static class Amount
    {
        final long cents;

        Amount(final long cents)
        {
            this.cents = cents;
        }

        @Override
        public boolean equals(final Object other)
        {
            return other instanceof Amount amount && amount.cents == cents;
        }

        @Override
        public int hashCode()
        {
            return Long.hashCode(cents);
        }
    }

    static final class Money extends Amount
    {
        static final Money ZERO = new Money(0, List.of());
        static final Money FEE = new Money(5, List.of(ZERO));

        final List<Money> parts;

        /** Creates a cycle. */
        Money()
        {
            super(-1);
            parts = List.of(this);
        }

        Money(final long cents, final List<Money> parts)
        {
            super(cents);
            this.parts = parts;
        }
    }

    record Range(Money low, Money high)
    {
    }

    static final class State implements Anything, ServiceCallbacks<Range>
    {
        final ServiceContext context;
        final List<Money> history = new ArrayList<>();
        Set<Range> ranges;
        List<Money> recent;
        Money balance = Money.ZERO;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public void touch()
        {
            final Range range = new Range(balance, Money.FEE);
            context.schedule("due", context.now().plusSeconds(5), range);
            ranges = Set.of(range, new Range(Money.ZERO, Money.ZERO));
            history.add(Money.ZERO);
            balance = Money.FEE;
        }
    }

    interface WithoutEquals
    {
        final class Price
        {
            final long cents = Long.parseLong("0");
        }

        final class State implements Anything
        {
            Price bid = new Price();
            Price ask = bid;

            @Override
            public void touch()
            {
                ask = bid;
            }
        }
    }

    interface WithEquals
    {
        final class Price extends Amount
        {
            Price()
            {
                super(0);
            }
        }

        final class State implements Anything
        {
            Price bid = new Price();
            Price ask = bid;

            @Override
            public void touch()
            {
                ask = bid;
            }
        }
    }

    interface Mutable
    {
        final class Price extends Amount
        {
            static final Price FREE = new Price();

            long discount;

            Price()
            {
                super(0);
            }
        }

        final class State implements Anything
        {
            Price bid;
            Price ask;

            @Override
            public void touch()
            {
                ask = Price.FREE;
            }
        }
    }

    interface Indexed
    {
        final class Level extends Amount
        {
            transient int orders;

            Level()
            {
                super(0);
            }
        }

        final class State implements Anything, ServiceCallbacks<String>
        {
            final List<Level> levelsOfOrders = new ArrayList<>();
            Level best = new Level();

            @Override
            public void touch()
            {
                levelsOfOrders.add(best);
                best.orders++;
            }

            @Override
            public void onLoaded()
            {
                levelsOfOrders.forEach(level -> level.orders++);
            }
        }
    }

    private static Service<State> create()
    {
        return Service.of(Anything.class, State::new);
    }

    private static void touch(final Host<?> host) throws Exception
    {
        host.call(Anything.class, service ->
        {
            service.touch();
            return null;
        });
    }

    @Test
    void aRestartedMemberAgreesAfterCommandsStoreAConstantAgain() throws Exception
    {
        assertAgreesAfterARestart(Host.active(create()));
    }

    @Test
    void soDoesOneInAnUnshapedVersion() throws Exception
    {
        assertAgreesAfterARestart(new Host<>(create()).activateUnshaped(create()));
    }

    private static void assertAgreesAfterARestart(final Host<State> live) throws Exception
    {
        touch(live);
        final Host<State> restarted = live.restoredAs(create());
        // Enough commands for the digest to include a hash of the whole state.
        for (int i = 0; i < 1100; i++)
        {
            touch(live);
            touch(restarted);
            assertEquals(live.service.digest(), restarted.service.digest());
            if (i % 500 == 0)
            {
                assertArrayEquals(live.snapshot(), restarted.snapshot());
            }
        }
        assertEquals(1101, restarted.service.state().history.size());
        assertEquals(0, Money.ZERO.cents);
    }

    @Test
    void anObjectWithMutableContentsOrACycleStaysShared() throws IOException
    {
        for (final Money inner : List.of(new Money(1, new ArrayList<>()), new Money()))
        {
            final Host<State> host = Host.active(create());
            final Money outer = new Money(2, List.of(Money.FEE, inner));
            host.service.state().history.addAll(List.of(outer, outer, inner));
            final List<Money> restored = host.restoredAs(create()).service.state().history;
            assertSame(restored.get(0), restored.get(1));
            assertSame(restored.get(0).parts.get(1), restored.get(2));
        }
    }

    @Test
    void anObjectWithATransientFieldStaysShared() throws Exception
    {
        final Host<Indexed.State> live = Host.active(Service.of(Anything.class, Indexed.State::new));
        touch(live);
        touch(live);
        assertEquals(2, live.restoredAs(Service.of(Anything.class, Indexed.State::new)).service.state().best.orders);
    }

    @Test
    void aConstantWithAFieldThatIsNotFinalIsRefused() throws Exception
    {
        final Host<Mutable.State> host = Host.active(Service.of(Anything.class, Mutable.State::new));
        touch(host);
        final String message = assertThrows(IOException.class, host::snapshot).getMessage();
        assertTrue(message.contains("Price.FREE"), message);
    }

    @Test
    void aStateThatJsonWouldChangeLeavesFormat1WithItsConstants() throws IOException
    {
        final Host<State> host = new Host<>(create().withVersion(2)).activateInFormat1(create());
        host.service.state().recent = host.service.state().history;
        assertThrows(UncheckedIOException.class, host::snapshot);
        host.activate(host.service);
        assertEquals(Money.ZERO, host.restoredAs(create().withVersion(2)).service.state().balance);
    }

    @Test
    void aNewEqualsMethodWaitsForItsVersion() throws IOException
    {
        final Host<WithoutEquals.State> old = Host.active(Service.of(Anything.class, WithoutEquals.State::new));
        final Host<WithEquals.State> next =
            old.restoredAs(Service.of(Anything.class, WithEquals.State::new).withVersion(2));
        assertSame(next.service.state().bid, next.service.state().ask);
        assertArrayEquals(old.snapshot(), next.snapshot());
    }
}
