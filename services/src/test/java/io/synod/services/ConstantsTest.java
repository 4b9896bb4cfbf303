// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** No snapshot has static fields, so a state that depends on their identity or their changes gets none. */
class ConstantsTest
{
    @SuppressWarnings("ImmutableEnumChecker")
    enum Tier
    {
        GOLD;

        final Limit limit = new Limit();
    }

    static final class Limit
    {
        long amount;
    }

    static final class Defaults
    {
        static final Map<String, Limit> LIMITS = new TreeMap<>(Map.of("ann", new Limit()));
    }

    static final class Lookup
    {
        static Limit limitOf(final String name)
        {
            return Defaults.LIMITS.get(name);
        }
    }

    static final class State implements StateTest.Anything
    {
        static final List<String> NAMES = new ArrayList<>();
        static final long[] TOTALS = {0};
        static final AtomicLong CALLS = new AtomicLong();
        static final transient List<String> CACHE = new ArrayList<>();
        static long lastId;
        static volatile long setting;
        static State newest;

        Tier tier;
        Limit limit = new Limit();

        @Override
        public void touch()
        {
            limit = Lookup.limitOf("ann");
        }
    }

    private static Service<State> create()
    {
        return Service.of(StateTest.Anything.class, State::new);
    }

    private static void assertRefused(final Consumer<State> change, final String part) throws IOException
    {
        final Host<State> host = Host.active(create());
        host.snapshot();
        change.accept(host.service.state());
        final String message = assertThrows(Exception.class, host::snapshot).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void aChangedStaticFieldIsRefused() throws IOException
    {
        assertRefused(state -> State.lastId++, "State.lastId has changed");
        assertRefused(state -> State.NAMES.add("ann"), "State.NAMES has changed");
        assertRefused(state -> State.TOTALS[0]++, "State.TOTALS has changed");
        assertRefused(state -> Tier.GOLD.limit.amount++, "Tier.GOLD has changed");
    }

    @Test
    void anObjectFromAnEnumOrFromAConstantOfAnotherClassIsRefused() throws IOException
    {
        assertRefused(state -> state.limit = Tier.GOLD.limit, "object in a field of the enum constant Tier.GOLD");
        assertRefused(State::touch, "object in the static field Defaults.LIMITS");
    }

    @Test
    void metricsSettingsCachesAndAReferenceToTheServiceMayChange() throws IOException
    {
        final Host<State> host = Host.active(create());
        State.setting = State.CALLS.incrementAndGet();
        State.CACHE.add("ann");
        State.newest = host.service.state();
        State.newest.tier = Tier.GOLD;
        assertEquals(Tier.GOLD, host.restoredAs(create()).service.state().tier);
    }

    @Test
    void format1KeepsItsSnapshots() throws IOException
    {
        final Host<State> host = new Host<>(create()).activateInFormat1(create());
        State.lastId++;
        assertTrue(host.snapshot().length > 0);
    }
}
