// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.services.StateTest.Anything;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A trial finds what would stop the members at an activation, and leaves the live state alone. */
@SuppressWarnings("SameNameButDifferent")
class TrialMigrationTest
{
    static class Note
    {
    }

    static final class Draft extends Note
    {
    }

    interface V1
    {
        enum Tier
        {
            LOW, MID
        }

        record Key(String name, int branch)
        {
        }

        @Command
        void add(Tier tier, String name, int branch);

        final class State implements V1, ServiceCallbacks<String>
        {
            final ServiceContext context;
            final Map<Tier, Integer> byTier = new TreeMap<>();
            final Set<Key> keys = new LinkedHashSet<>();
            final Map<String, Integer> byName = new TreeMap<>();
            final long[] totals = {0};
            Note note = new Note();

            State(final ServiceContext context)
            {
                this.context = context;
            }

            @Override
            public void add(final Tier tier, final String name, final int branch)
            {
                byTier.merge(tier, 1, Integer::sum);
                keys.add(new Key(name, branch));
                byName.put(name, branch);
                note = name.equals("unstorable") ? new Draft() : note;
                context.schedule(name, context.now().plusSeconds(5), name);
            }

            @Override
            public void onUpgrade(final int version)
            {
                totals[0] += 1 / byName.getOrDefault("share", 1);
            }
        }
    }

    interface V2
    {
        enum Tier
        {
            LOW
        }

        record Key(String name)
        {
        }

        final class State implements Anything, ServiceCallbacks<String>
        {
            final ServiceContext context;
            final Map<Tier, Integer> byTier = new TreeMap<>();
            final Set<Key> keys = new LinkedHashSet<>();
            final Map<String, Integer> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            long[] totals;

            State(final ServiceContext context)
            {
                this.context = context;
            }

            @Override
            public void onUpgrade(final int version)
            {
                totals[0] += context.newId() / byName.getOrDefault("divisor", 1);
                context.schedule("audit", context.now().plusSeconds(1), "all");
                context.cancel("ann");
            }
        }
    }

    static class Manual implements Anything, ManualState
    {
        int names;

        @Override
        public void adopt(final Migration.Old previous)
        {
            names = 1 / previous.<Map<String, Integer>>get("byName").get("ann");
        }

        @Override
        public ReplicatedStateMachine.Snapshot snapshot()
        {
            return OutputStream::flush;
        }

        @Override
        public void restore(final InputStream in)
        {
            names = 0;
        }
    }

    static final class OnDisk extends Manual
    {
        @Override
        public void restore(final InputStream in)
        {
            names = Files.exists(Path.of("names")) ? 1 : 0;
        }
    }

    private static Service<V1.State> first()
    {
        return Service.of(V1.class, V1.State::new);
    }

    private static Migration rules()
    {
        return new Migration().rename("Tier.MID", "LOW").remove("Key.branch").remove("note")
            .set("totals", old -> old.get("totals"));
    }

    private static Service<V2.State> second(final Migration rules)
    {
        return Service.of(Anything.class, V2.State::new).withVersion(2).replacing(first(), rules);
    }

    /** Runs version 1 with the given code, and adds ann and then other entries. */
    private static <S> Host<S> pending(final Service<S> code, final String... entries)
    {
        final Host<S> host = new Host<>(code).activate(first());
        host.command("{'add':['LOW','ann',0]}");
        for (final String entry : entries)
        {
            assertEquals("", host.command("{'add':[" + entry + "]}"));
        }
        return host;
    }

    private static String trial(final Host<?> host)
    {
        return host.service.serviceState().tryMigration(host.timeNs);
    }

    private static void assertFails(final Host<?> host, final String... parts) throws IOException
    {
        final byte[] before = host.snapshot();
        final String failure = String.valueOf(trial(host));
        for (final String part : parts)
        {
            assertTrue(failure.contains(part), failure);
        }
        assertArrayEquals(before, host.snapshot());
        assertThrows(RuntimeException.class, () -> host.activate(host.service));
    }

    @Test
    void keysThatBecomeEqualAreFound() throws IOException
    {
        assertFails(pending(second(rules()), "'MID','bob',0"), "byTier", "merge their entries with set(");
        assertFails(pending(second(rules()), "'LOW','ann',1"), "keys", "merge their entries with set(");
        assertFails(pending(second(rules()), "'LOW','Ann',0"), "byName", "merge their entries with set(");
    }

    @Test
    void aRemovedConstantAndFailingCodeAreFound() throws IOException
    {
        assertFails(pending(second(new Migration().remove("Tier.MID").remove("Key.branch").remove("note")),
            "'MID','bob',0"), "Tier.MID", "rename it");
        assertFails(pending(second(rules().timers(name -> 7))), "String");
        assertFails(pending(second(rules()), "'LOW','divisor',0"), "ArithmeticException", "onUpgrade");
        assertFails(pending(Service.of(Anything.class, Manual::new).withVersion(2)
            .replacing(first(), new Migration().timers(name -> null))), "ArithmeticException", "adopt");
    }

    @Test
    void aTrialChangesNeitherTheStateNorTheTimers() throws IOException
    {
        for (final int replaced : new int[] {1, 2})
        {
            final Host<V2.State> host = pending(Service.of(Anything.class, V2.State::new).withVersion(3)
                .replacing(first().withVersion(replaced), rules()));
            final byte[] before = host.snapshot();
            final Map<Long, Long> timers = new LinkedHashMap<>(host.timers);

            assertNull(trial(host));

            assertArrayEquals(before, host.snapshot());
            assertEquals(timers, host.timers);
        }
    }

    @Test
    void onUpgradeIsTriedWithoutNewClassesToo() throws IOException
    {
        assertEquals(1, first().withVersion(2).serviceState().migratedVersion());
        assertEquals(0, Service.of(Anything.class, Manual::new).withVersion(2).serviceState().migratedVersion());
        assertFails(pending(first().withVersion(2), "'LOW','share',0"), "ArithmeticException", "onUpgrade");

        final Host<V1.State> host = pending(first().withVersion(2));
        assertNull(trial(host));
        assertEquals(1, host.service.state().totals[0]);
    }

    @Test
    void aStateThatCannotBeCopiedIsOnlyReadAndTheStatusPageSaysSo()
    {
        final List<long[]> seen = new ArrayList<>();
        final Migration rules = new Migration().rename("Tier.MID", "LOW").remove("Key.branch").remove("note")
            .set("totals", old -> seen.add(old.get("totals")) ? old.get("totals") : null);
        for (final Service<?> code : List.of(first().withVersion(2), second(rules)))
        {
            final Host<?> host = pending(code, "'LOW','unstorable',0");
            assertNull(trial(host));
            assertNull(trial(host));
            assertTrue(host.service.tables().get(0).note().contains("onUpgrade of version 2 is not tried"));
        }
        assertEquals(List.of(1L, 1L), seen.stream().map(totals -> totals[0]).toList());
    }

    @Test
    void aManualStateThatUsesFilesIsNotTriedAndTheStatusPageSaysSo()
    {
        final Host<OnDisk> host = pending(Service.of(Anything.class, OnDisk::new).withVersion(2)
            .replacing(first(), new Migration().timers(name -> null)));
        assertNull(trial(host));
        assertTrue(host.service.tables().get(0).note().contains("version 2 is not tried"));
    }

    @Test
    void correctedRulesCanRunAnActivationThatHasFailed()
    {
        final Service<V2.State> corrected = second(rules().set("byTier", old ->
            Map.of("LOW", old.<Map<String, Integer>>get("byTier").values().stream().mapToInt(each -> each).sum())));
        final Host<V2.State> host = pending(corrected, "'MID','bob',0").activate(second(rules()));
        assertEquals(Map.of(V2.Tier.LOW, 2), host.service.state().byTier);
    }
}
