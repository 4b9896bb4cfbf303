// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.logging.Logger;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** No snapshot has static fields, so they must not change, and a state must not share their objects. */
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
        static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>(Map.of("ann", 0));
        static final Random DICE = new Random(1);
        static final transient List<String> CACHE = new ArrayList<>();
        static long lastId;
        static Logger logger;
        static String greeting;
        static List<String> recent;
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
    void aChangedStaticFieldFailsTheSnapshot() throws IOException
    {
        State.greeting = null;
        assertRefused(state -> State.lastId++, "State.lastId changed");
        assertRefused(state -> State.greeting = "hello", "State.greeting changed");
        assertRefused(state -> State.NAMES.add("ann"), "State.NAMES changed");
        assertRefused(state -> State.TOTALS[0]++, "State.TOTALS changed");
        assertRefused(state -> Tier.GOLD.limit.amount++, "Tier.GOLD changed");
        assertRefused(state -> Defaults.LIMITS.get("ann").amount++, "Defaults.LIMITS changed");
    }

    @Test
    void soDoesOneThatIsMadeForSeveralThreads() throws IOException
    {
        assertRefused(state -> State.CALLS.incrementAndGet(), "State.CALLS changed");
        assertRefused(state -> State.COUNTS.merge("ann", 1, Integer::sum), "State.COUNTS changed");
        assertRefused(state -> State.setting = State.setting == 0 ? 1 : 0, "State.setting changed");
        assertRefused(state -> State.DICE.nextInt(), "State.DICE changed");
    }

    @Test
    void aCacheThatChangesWhileItIsReadFailsNeitherTheStartNorASnapshot() throws IOException
    {
        // Iterating over this view throws, as it would during a change by another thread.
        final List<String> names = new ArrayList<>(List.of("ann"));
        State.recent = names.subList(0, 1);
        names.add("bob");
        try
        {
            assertTrue(Host.active(create()).snapshot().length > 0);
        }
        finally
        {
            State.recent = null;
        }
    }

    @Test
    void anObjectFromAnEnumOrFromAConstantOfAnotherClassIsRefused() throws IOException
    {
        assertRefused(state -> state.limit = Tier.GOLD.limit, "object in a field of the enum constant Tier.GOLD");
        assertRefused(State::touch, "object in the static field Defaults.LIMITS");
    }

    @Test
    void loggersTransientFieldsAndAReferenceToTheServiceMayChange() throws IOException
    {
        State.logger = null;
        final Host<State> host = Host.active(create());
        State.logger = Logger.getLogger("constants");
        State.CACHE.add("ann");
        State.newest = host.service.state();
        State.newest.tier = Tier.GOLD;
        assertEquals(Tier.GOLD, host.restoredAs(create()).service.state().tier);
    }

    @Test
    void aSnapshotOfFormat1FailsToo()
    {
        final Host<State> host = new Host<>(create()).activateInFormat1(create());
        State.lastId++;
        assertTrue(assertThrows(UncheckedIOException.class, host::snapshot).getMessage().contains("State.lastId"));
    }
}
