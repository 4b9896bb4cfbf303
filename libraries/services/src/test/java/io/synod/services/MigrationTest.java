// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import io.synod.ReplicatedStateMachine;
import io.synod.services.StateTest.Anything;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Versions that remove or change something. Each has its own types, as it would in its own jar. */
@SuppressWarnings("SameNameButDifferent")
class MigrationTest
{
    interface V1
    {
        enum Tier
        {
            LOW, MID, HIGH
        }

        record Due(String owner)
        {
        }

        final class Acct
        {
            String owner;
            String fax;
            int cents;
            Tier tier = Tier.MID;
        }

        @Command
        int open(String owner);

        final class State implements V1, ServiceCallbacks<Due>
        {
            final ServiceContext context;
            final Map<String, Acct> accounts = new LinkedHashMap<>();
            final List<Acct> line = new ArrayList<>();
            final Map<Tier, List<Integer>> fees = new TreeMap<>(Map.of(Tier.LOW, List.of(1), Tier.HIGH, List.of(2)));
            int count;

            State(final ServiceContext context)
            {
                this.context = context;
            }

            @Override
            public int open(final String owner)
            {
                final Acct account = accounts.computeIfAbsent(owner, key -> new Acct());
                account.owner = owner;
                account.cents = 150;
                line.add(account);
                context.schedule(owner, context.now().plusSeconds(5), new Due(owner));
                return ++count;
            }
        }
    }

    interface V2
    {
        enum Tier
        {
            HIGH, LOW
        }

        sealed interface Task
        {
        }

        record Due(String holder) implements Task
        {
        }

        record Audit(long number) implements Task
        {
        }

        record Money(BigDecimal amount)
        {
        }

        final class Account
        {
            String holder;
            Money balance;
            Tier tier;
        }

        final class State implements Anything, ServiceCallbacks<Task>
        {
            final Map<String, Account> accounts = new TreeMap<>();
            final Deque<Account> queue = new ArrayDeque<>();
            final Map<Tier, List<Long>> fees = new TreeMap<>();
            final List<String> seen = new ArrayList<>();
            Account first;
            long count;

            @Override
            public void onTimer(final Task task)
            {
                seen.add(task.toString());
            }

            @Override
            public void onUpgrade(final int version)
            {
                seen.add("version " + version + " with " + count);
            }
        }
    }

    static final class Manual implements Anything, ManualState
    {
        long count;

        @Override
        public void adopt(final Migration.Old previous)
        {
            count = previous.<Map<String, Migration.Old>>get("accounts").size();
        }

        @Override
        public ReplicatedStateMachine.Snapshot snapshot()
        {
            final long frozen = count;
            return out -> new DataOutputStream(out).writeLong(frozen);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            count = new DataInputStream(in).readLong();
        }
    }

    private final Host<V1.State> old = opened(Host.active(first()));

    private static <S> Host<S> opened(final Host<S> host)
    {
        host.command("{'open':['bob']}");
        assertEquals("'result':2", host.command("{'open':['ann']}"));
        return host;
    }

    private static Service<V1.State> first()
    {
        return Service.of(V1.class, V1.State::new);
    }

    private static Service<V2.State> second()
    {
        return Service.of(Anything.class, V2.State::new).withVersion(2);
    }

    private static Migration rules()
    {
        return new Migration().rename("Acct", "Account").rename("Acct.owner", "holder").remove("Acct.fax")
            .remove("Acct.cents").rename("Tier.MID", "LOW").rename("line", "queue").rename("Due.owner", "holder")
            .set("Account.balance", account -> new V2.Money(BigDecimal.valueOf(account.<Integer>get("cents"), 2)))
            .set("first", state -> state.<List<?>>get("line").get(0));
    }

    private static void assertFails(final Executable action, final String... parts)
    {
        final String message = assertThrows(RuntimeException.class, action).getMessage();
        Stream.of(parts).forEach(part -> assertTrue(message.contains(part), message));
    }

    @Test
    void theOldCodeRunsUntilTheActivationMigratesItsStateAndTimers() throws IOException
    {
        final Host<V2.State> replayed = opened(new Host<>(second().replacing(first(), rules())).activate(first()));
        assertArrayEquals(old.snapshot(), replayed.snapshot());
        assertEquals(2, replayed.service.state().count);
        final Host<V2.State> restored = old.restoredAs(second().replacing(first(), rules()));
        assertArrayEquals(
            replayed.activate(replayed.service).snapshot(), restored.activate(replayed.service).snapshot());

        final Host<V2.State> clean = restored.restoredAs(second().withOldestVersion(2));
        assertTrue(clean.command("{'open':['cy']}").contains("@inactive"));
        clean.pass(Duration.ofSeconds(5));
        final V2.State state = clean.service.state();
        assertEquals("[version 2 with 2, Due[holder=bob], Due[holder=ann]]", state.seen.toString());
        assertEquals("[ann, bob] [HIGH, LOW]", state.accounts.keySet() + " " + state.fees.keySet());
        assertEquals(List.of(2L), state.fees.get(V2.Tier.HIGH));
        assertSame(state.accounts.get("bob"), state.queue.peek());
        assertSame(state.first, state.queue.peek());
        assertEquals("bob 1.50 LOW", state.first.holder + " " + state.first.balance.amount() + " " + state.first.tier);
    }

    @Test
    void aVersionInFormat1CanBeReplaced()
    {
        final Host<V2.State> host = opened(new Host<>(second().replacing(first(), rules())).activateInFormat1(first()));
        assertEquals("bob", host.activate(host.service).service.state().first.holder);
    }

    @Test
    void aNewLogNeverRunsTheOldCode() throws IOException
    {
        final Host<?> with = Host.active(second().replacing(first(), rules()));
        assertArrayEquals(with.snapshot(), new Host<>(second().withOldestVersion(2)).activate(with.service).snapshot());
    }

    @Test
    void oneActivationCanPassSeveralMigrationsAndEndInManualState() throws IOException
    {
        final Host<Manual> host = old.restoredAs(Service.of(Anything.class, Manual::new).withVersion(4).replacing(
            Service.of(Anything.class, Manual::new).withVersion(3)
                .replacing(second().replacing(first(), rules()), new Migration().timers(payload -> null)),
            new Migration()));
        host.activate(host.service);
        assertEquals(Map.of(), host.timers);
        assertEquals(2, host.restoredAs(Service.of(Anything.class, Manual::new).withVersion(4)).service.state().count);
    }

    @Test
    void anIncompleteMigrationIsRejectedBeforeTheMemberStarts()
    {
        assertFails(() -> second().replacing(first(), new Migration().remove("lien")), "line has no successor",
            "accounts cannot be converted from Map<String, Acct>", "Tier.MID has no", "lien matches nothing");
        assertFails(() -> first().withVersion(3).replacing(second(), new Migration()),
            "count cannot be converted from long to int", "add timers(");
        assertFails(() -> first().replacing(first(), new Migration()), "withVersion(2)");
        assertFails(() -> Service.of(Anything.class, StateTest.Manual::new).withVersion(2)
            .replacing(first(), new Migration()), "must implement ManualState.adopt");
        assertFails(() -> rules().remove("line"), "two rules for line");
        assertFails(() -> Service.fromJar(Path.of("missing.jar"), "a.B", "a.C"), "cannot load a.B from");
    }

    @Test
    void aFunctionThatFailsIsNamed() throws IOException
    {
        final Host<?> typo = old.restoredAs(second().replacing(first(), rules().set("count", each -> each.get("n"))));
        assertFails(() -> typo.activate(typo.service), "set(\"count\"", "State has no field n");
        final Host<?> wrong = old.restoredAs(second().replacing(first(), rules().set("count", each -> "2")));
        assertFails(() -> wrong.activate(wrong.service), "State.count", "needs a Long, but gets a String");
    }

    @Test
    void codeThatWasDeletedTooEarlyIsMissed() throws IOException
    {
        assertFails(() -> old.restoredAs(first().withVersion(2).withOldestVersion(2)), "needs version 1", "backup");
        assertFails(() -> new Host<>(second().withOldestVersion(2)).activate(first()), "needs version 1");
        final Service<?> migrating = first().withVersion(2).replacing(first(), new Migration().set("count", any -> 0));
        assertFails(() -> old.restoredAs(first().withVersion(2)).activate(migrating), "needs version 1");
        assertFails(() -> old.restoredAs(migrating).activate(first().withVersion(2)), "without a migration");
    }

    static final class Before implements Anything
    {
        record Item(String name)
        {
        }

        enum Size
        {
            SMALL, LARGE
        }

        final List<Item> items = new ArrayList<>();
        final Map<Size, Long> stock = new TreeMap<>();
    }

    static final class After implements Anything
    {
        record Item(String name, String unit)
        {
            Item
            {
                Objects.requireNonNull(unit);
            }
        }

        enum Size
        {
            LARGE, SMALL
        }

        final Deque<Item> items = new ArrayDeque<>();
        final Map<Size, Long> stock = new LinkedHashMap<>();
    }

    @Test
    void aChangeOfMeaningNeedsAMigration()
    {
        final Service<?> before = Service.of(Anything.class, Before::new);
        assertFails(() -> new Host<>(Service.of(Anything.class, After::new).withVersion(2)).activate(before),
            "Size.SMALL was changed from position 0 to position 1", "items was changed from List<Item>",
            "TREE_MAP to Map<Size, Long> = LINKED_HASH_MAP", "Item.unit is new", "replacing(");
        assertFails(() -> Service.of(Anything.class, After::new).withVersion(2).replacing(before, new Migration()),
            "Item.unit needs a value");
    }
}
