// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import io.synod.services.StateTest.Anything;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Members have the same state, whether they have restored or replayed, and whether their code is old or new. */
@SuppressWarnings("SameNameButDifferent")
class ReplicasAgreeTest
{
    static final class Plain implements Anything
    {
        record Order(List<String> items)
        {
        }

        final List<Order> orders = new ArrayList<>();
    }

    static final class Noted implements Anything
    {
        record Order(List<String> items, List<String> notes)
        {
        }

        final List<Order> orders = new ArrayList<>();
    }

    @Test
    void aMigrationDoesNotDependOnTheIdentityOfImmutableRecords() throws IOException
    {
        final Host<Noted> replayed =
            new Host<>(noting()).activate(Service.of(Anything.class, ReplicasAgreeTest::eachOrderTwice));
        final Host<Noted> restored = replayed.restoredAs(noting());
        assertArrayEquals(replayed.activate(noting()).snapshot(), restored.activate(noting()).snapshot());
        assertSame(restored.service.state().orders.get(2), restored.service.state().orders.get(3));
    }

    private static Service<Noted> noting()
    {
        return Service.of(Anything.class, Noted::new).withVersion(2).replacing(
            Service.of(Anything.class, ReplicasAgreeTest::eachOrderTwice),
            new Migration().set("Order.notes", order -> new ArrayList<String>()));
    }

    private static Plain eachOrderTwice()
    {
        final Plain state = new Plain();
        state.orders.addAll(Collections.nCopies(2, new Plain.Order(List.of("tea"))));
        state.orders.addAll(Collections.nCopies(2, new Plain.Order(new ArrayList<>())));
        return state;
    }

    interface Defaults
    {
        List<String> GUEST = Arrays.asList("read");
    }

    static final class Roles implements Anything, Defaults
    {
        static final List<String> USER = Collections.unmodifiableList(new ArrayList<>(GUEST));
        static final Map<String, List<String>> BY_TEAM = Map.of("sales", new ArrayList<>(GUEST));
        static final List<String> ADMIN = List.of("write");

        List<String> granted;
    }

    /** Only a member that has not restored would share the constant between earlier and later commands. */
    @Test
    void aMutableObjectInsideAConstantIsRefused() throws IOException
    {
        final Host<Roles> host = Host.active(Service.of(Anything.class, Roles::new));
        Map.of("Roles.USER", Roles.USER, "Defaults.GUEST", Defaults.GUEST, "Roles.BY_TEAM", Roles.BY_TEAM.get("sales"))
            .forEach((name, constant) ->
            {
                host.service.state().granted = constant;
                assertTrue(assertThrows(IOException.class, host::snapshot).getMessage().contains(name), name);
            });
        host.service.state().granted = Roles.ADMIN;
        assertEquals(Roles.ADMIN, host.restoredAs(Service.of(Anything.class, Roles::new)).service.state().granted);
    }

    interface Undeclared
    {
        @Command
        int parse(String text);
    }

    interface Declared
    {
        @Command
        int parse(String text) throws NumberFormatException;
    }

    static final class Parser implements Undeclared, Declared
    {
        @Override
        public int parse(final String text)
        {
            return Integer.parseInt(text);
        }
    }

    @Test
    void anExceptionCountsAsDeclaredFromItsActivation()
    {
        final Host<?> old = Host.active(Service.of(Undeclared.class, Parser::new));
        final Host<?> next = new Host<>(Service.of(Declared.class, Parser::new).withVersion(2)).activate(old.service);
        old.command("{'parse':['x']}");
        next.command("{'parse':['x']}");
        assertEquals(old.service.digest(), next.service.digest());
        assertTrue(next.activate(next.service).command("{'parse':['x']}").contains("'error':'NumberFormatException'"));
    }

    interface Brief
    {
        record Receipt(long cents)
        {
        }

        @Command
        Receipt pay();

        final class State implements Brief
        {
            @Override
            public Receipt pay()
            {
                return new Receipt(5);
            }
        }
    }

    interface Detailed
    {
        record Receipt(long cents, String currency)
        {
            public Receipt
            {
                Objects.requireNonNull(currency);
            }
        }

        @Command
        Receipt pay();

        final class State implements Detailed
        {
            @Override
            public Receipt pay()
            {
                return new Receipt(5, "EUR");
            }
        }
    }

    @Test
    void aRequiredComponentThatWasAddedInFormat1StillReplays()
    {
        final Host<?> host = new Host<>(Service.of(Detailed.class, Detailed.State::new).withVersion(2))
            .activateInFormat1(Service.of(Brief.class, Brief.State::new));
        assertEquals("'result':{'cents':5}", host.command("{'pay':[]}"));
        assertTrue(host.activateInFormat1(host.service).command("{'pay':[]}").contains("EUR"));
    }
}
