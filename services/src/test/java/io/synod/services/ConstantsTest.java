// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.logging.Logger;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** No snapshot has static fields, so their changes are reported, and a state must not share their objects. */
class ConstantsTest
{
    /** Static, because a field is logged only once, and the mutants run these tests repeatedly. */
    private static final List<String> LOGGED = new ArrayList<>();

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
        static long logged;
        static String greeting;
        static Limit lastSeen;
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

    private static String noteAfter(final Consumer<State> change) throws IOException
    {
        final Host<State> host = Host.active(create());
        change.accept(host.service.state());
        host.snapshot();
        return host.service.tables().get(0).note();
    }

    private static void assertReported(final Consumer<State> change, final String field) throws IOException
    {
        final String note = noteAfter(change);
        assertTrue(note.contains(field), note);
    }

    @Test
    void aChangedStaticFieldIsReportedAndTheSnapshotIsKept() throws IOException
    {
        State.greeting = null;
        assertReported(state -> State.lastId++, "State.lastId");
        assertReported(state -> State.greeting = "hello", "State.greeting");
        assertReported(state -> State.NAMES.add("ann"), "State.NAMES");
        assertReported(state -> State.TOTALS[0]++, "State.TOTALS");
        assertReported(state -> Tier.GOLD.limit.amount++, "Tier.GOLD");
    }

    @Test
    void eachFieldIsLoggedOnceForAllInstances() throws IOException
    {
        final Logger logger = Logger.getLogger(Service.class.getName());
        logger.setFilter(line -> LOGGED.add(line.getLevel() + " " + line.getMessage()));
        try
        {
            assertReported(state -> State.logged++, "State.logged");
            assertReported(state -> State.logged++, "State.logged");
        }
        finally
        {
            logger.setFilter(null);
        }
        assertEquals(1, LOGGED.stream().filter(line -> line.matches("WARNING .*State.logged.*")).count());
    }

    @Test
    void aCacheMayReferToTheState() throws IOException
    {
        assertReported(state -> State.lastSeen = state.limit, "State.lastSeen");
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
    void metricsSettingsCachesAndAReferenceToTheServiceMayChange() throws IOException
    {
        final Host<State> host = Host.active(create());
        State.setting = State.CALLS.incrementAndGet();
        State.CACHE.add("ann");
        State.newest = host.service.state();
        State.newest.tier = Tier.GOLD;
        assertEquals(Tier.GOLD, host.restoredAs(create()).service.state().tier);
        assertEquals("", host.service.tables().get(0).note());
    }

    @Test
    void format1GetsTheReportToo() throws IOException
    {
        final Host<State> host = new Host<>(create()).activateInFormat1(create());
        State.lastId++;
        assertTrue(host.snapshot().length > 0);
        assertTrue(host.service.tables().get(0).note().contains("State.lastId"));
    }
}
