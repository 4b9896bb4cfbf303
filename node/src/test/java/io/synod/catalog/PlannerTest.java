// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.client.catalog.Answer;
import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Site;
import io.synod.client.catalog.Status;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Zones, priorities and alterations, without replicas: every placement is carried out at once. */
final class PlannerTest
{
    private static final LogOptions DEFAULTS = LogOptions.defaults();

    private Catalog catalog = new Catalog();
    private final CatalogClient client = new CatalogClient(new Link(), new SplittableRandom(1)::nextLong);
    private final List<Request> submitted = new ArrayList<>();
    private final List<Placement> placed = new ArrayList<>();
    private long nodes = 0b11111;
    private long running = -1;
    private long slow;
    /** Runs before the next command. */
    private Runnable interference;

    private final class Link implements CatalogLink
    {
        @Override
        public CompletableFuture<byte[]> submit(final byte[] command)
        {
            final Runnable other = interference;
            interference = null;
            Optional.ofNullable(other).ifPresent(Runnable::run);
            submitted.add(CatalogCodec.decodeRequest(command));
            final Answer answer = machine().apply(catalog.revision() + 1, CatalogCodec.decodeRequest(command));
            settle();
            return CompletableFuture.completedFuture(CatalogCodec.encode(answer));
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        {
            final Answer answer = machine().ask(CatalogCodec.decodeRequest(query));
            return CompletableFuture.completedFuture(CatalogCodec.encode(answer));
        }
    }

    private CatalogMachine machine()
    {
        return new CatalogMachine(catalog, () -> {});
    }

    private Status apply(final Request command)
    {
        return catalog.apply(catalog.revision() + 1, CatalogCodec.decodeRequest(CatalogCodec.encode(command)));
    }

    private void settle()
    {
        for (int round = 0; round < 1000; round++)
        {
            final List<Update> updates = new ArrayList<>();
            new Planner(catalog, new LogMembership(1, nodes, 0), running, running, running | slow).plan(updates, 64);
            if (updates.isEmpty())
            {
                return;
            }
            for (final Update update : updates)
            {
                final Update.Place place = (Update.Place)update;
                final int epoch = catalog.entry(place.id()).actual().epoch() + 1;
                apply(new Request.Updates(List.of(place, new Update.Report(place.id(),
                    new LogMembership(epoch, place.placement().voters(), place.placement().learners())))));
                placed.add(place.placement());
            }
        }
        throw new AssertionError("the planner never comes to rest");
    }

    /** Each letter is the zone of a node. A capital letter gives the node a worse priority. */
    private void locate(final String layout)
    {
        nodes = MemberSet.ofFirst(layout.length());
        for (int node = 0; node < layout.length(); node++)
        {
            final String zone = layout.substring(node, node + 1).toLowerCase(Locale.ROOT);
            final Site site = new Site(zone, Character.isUpperCase(layout.charAt(node)) ? 1 : 0);
            apply(new Request.Updates(List.of(new Update.Locate(node, site))));
        }
    }

    private void create(final int count, final LogOptions options)
    {
        settle();
        final int first = logs().size();
        IntStream.range(first, first + count).forEach(i -> client.create("log" + i, options, false).join());
    }

    private List<CatalogEntry> logs()
    {
        return catalog.entries().stream().skip(1).toList();
    }

    private long atRisk()
    {
        return logs().stream().filter(log -> catalog.zones().fatalZone(log.wanted().voters()) != null).count();
    }

    private List<Long> perNode(final ToLongFunction<Placement> set)
    {
        return IntStream.range(0, MemberSet.size(nodes)).mapToObj(node ->
            logs().stream().filter(log -> MemberSet.contains(set.applyAsLong(log.wanted()), node)).count()).toList();
    }

    @Test
    void aNewLogWaitsForASlowNodeOnlyIfNoOtherCanTakeItsPlace()
    {
        settle();
        running = 0b00111;
        slow = 0b11000;
        create(1, DEFAULTS);
        running = 0b00011;
        slow = 0b00100;
        create(1, DEFAULTS);
        slow = 0;
        create(1, DEFAULTS);

        assertEquals(List.of(0b111L, 0b111L, 0b011L), placed.stream().skip(1).map(Placement::voters).toList());
    }

    @Test
    void newLogsSurviveEachZoneFromTheStart()
    {
        locate("aabbc");

        create(100, DEFAULTS);

        placed.forEach(placement -> assertNull(catalog.zones().fatalZone(placement.voters())));
        assertEquals(List.of(50L, 50L, 50L, 50L, 100L), perNode(Placement::voters));
    }

    @Test
    void existingLogsMoveWhenZonesAreSet()
    {
        create(300, DEFAULTS);
        locate("aabbc");
        assertTrue(atRisk() > 100, () -> atRisk() + " logs are at risk");

        settle();

        assertEquals(0, atRisk());
        assertEquals(List.of(150L, 150L, 150L, 150L, 300L), perNode(Placement::voters));
        assertEquals(List.of(60L, 60L, 60L, 60L, 60L), perNode(wanted -> MemberSet.of(wanted.leader())));
    }

    @Test
    void logsThatWereCreatedWhileAZoneWasDownSpreadWhenItReturns()
    {
        locate("aabbc");
        settle();
        running = 0b01111;
        create(10, DEFAULTS);
        assertEquals(10, atRisk());

        running = -1;
        settle();

        assertEquals(0, atRisk());
    }

    @Test
    void aNewNodeGetsNoReplicasUntilItsZoneIsKnown()
    {
        locate("abcd");
        create(10, DEFAULTS);
        nodes = 0b0111;
        settle();
        nodes = 0b1111;
        settle();
        assertEquals(List.of(10L, 10L, 10L, 0L), perNode(Placement::voters));

        locate("abca");
        settle();

        assertEquals(List.of(5L, 10L, 10L, 5L), perNode(Placement::voters));
    }

    @Test
    void leadersFollowPrioritiesUnlessALogNamesItsOwn()
    {
        locate("aabbc");
        create(20, DEFAULTS);
        locate("aaBBC");
        settle();
        assertEquals(List.of(10L, 10L, 0L, 0L, 0L), perNode(wanted -> MemberSet.of(wanted.leader())));

        logs().forEach(log -> client.alter(log.name(), options -> options.withLeader(3)).join());

        assertEquals(List.of(0L, 0L, 0L, 20L, 0L), perNode(wanted -> MemberSet.of(wanted.leader())));
        assertEquals(0, atRisk());
    }

    @Test
    void inRandomLayoutsEveryLogSurvivesIfAnyPlacementDoes()
    {
        for (int seed = 0; seed < 150; seed++)
        {
            final SplittableRandom random = new SplittableRandom(seed);
            final String layout = random.ints(random.nextInt(1, 8), 0, 8)
                .mapToObj(i -> "abcdABCD".substring(i, i + 1)).collect(Collectors.joining());
            catalog = new Catalog();
            nodes = MemberSet.ofFirst(layout.length());
            create(6, DEFAULTS.withReplicas(random.nextInt(1, 8)));
            locate(layout);
            for (final CatalogEntry log : logs())
            {
                final LogOptions options = DEFAULTS.withReplicas(random.nextInt(1, 8));
                client.alter(log.name(), old -> random.nextBoolean() ? options : options.withLeader(log.id())).join();
            }
            settle();
            logs().forEach(log -> assertBestPlacement(log, layout));
        }
    }

    private void assertBestPlacement(final CatalogEntry log, final String layout)
    {
        final Zones zones = catalog.zones();
        final int size = Math.min(log.options().replicas(), layout.length());
        final boolean isPossible = LongStream.rangeClosed(1, nodes)
            .anyMatch(set -> MemberSet.size(set) == size && zones.fatalZone(set) == null);
        final int pinned = log.options().leader().orElse(Long.SIZE - 1);
        final Supplier<String> context = () -> layout + ": " + log;

        assertEquals(size, MemberSet.size(log.wanted().voters()), context);
        assertEquals(isPossible, zones.allowsSurvival(nodes, size), context);
        assertEquals(isPossible, zones.fatalZone(log.wanted().voters()) == null, context);
        assertTrue(MemberSet.contains(nodes, pinned) ? log.wanted().leader() == pinned :
            MemberSet.contains(zones.preferred(log.wanted().voters()), log.wanted().leader()), context);
    }

    @Test
    void aLogGivesUpTheReplicasOfNodesThatAreDownFirst()
    {
        locate("abcde");
        create(5, DEFAULTS.withReplicas(5));
        running = 0b01110;

        logs().forEach(log -> client.alter(log.name(), options -> options.withReplicas(3)).join());

        assertEquals(List.of(0L, 5L, 5L, 5L, 0L), perNode(Placement::voters));
    }

    @Test
    void concurrentAlterationsAreBothKeptAndALateRepeatChangesNothing()
    {
        locate("aaBBc");
        create(1, DEFAULTS);
        submitted.clear();
        interference = () -> client.alter("log0", options -> options.withRetentionBytes(7)).join();

        client.alter("log0", options -> options.withReplicas(5)).join();

        assertEquals(DEFAULTS.withReplicas(5).withRetentionBytes(7), logs().get(0).options());
        client.alter("log0", options -> DEFAULTS).join();
        restart();
        submitted.forEach(repeat -> assertEquals(Status.CONFLICT, apply(repeat)));
        assertEquals(DEFAULTS, logs().get(0).options());
        assertEquals(new Site("b", 1), catalog.zones().siteOf(3));
    }

    @Test
    void whatAStateMachineDependsOnCannotChange()
    {
        locate("abc");
        final LogOptions store = DEFAULTS.withMachine("store").withProperty("unit", "cents");
        create(1, store);
        final CatalogEntry log = logs().get(0);
        for (final LogOptions changed : List.of(DEFAULTS, store.withMachine("bank"), store.withProperty("unit", "yen")))
        {
            assertInstanceOf(IllegalArgumentException.class,
                assertThrows(CompletionException.class, client.alter("log0", options -> changed)::join).getCause());
            assertEquals(Status.MALFORMED, apply(new Request.Alter("log0", log.token(), log.revision(), changed)));
        }
        assertEquals(Status.MISSING, apply(new Request.Alter("log0", log.token() + 1, log.revision(), store)));
        assertEquals(store, logs().get(0).options());
    }

    @Test
    void aSnapshotOfFormat1IsRestored()
    {
        create(2, DEFAULTS);
        final byte[] current = snapshot();
        // That format lacks the zones, the alterations and the recoveries, which are three empty lists here.
        final byte[] old = Arrays.copyOf(current, current.length - 3 * Integer.BYTES);
        ByteBuffer.wrap(old).putInt(1);

        catalog = new Catalog();
        assertDoesNotThrow(() -> machine().restore(new ByteArrayInputStream(old)));

        assertArrayEquals(current, snapshot());
    }

    private byte[] snapshot()
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        assertDoesNotThrow(() -> catalog.writeTo(new DataOutputStream(bytes)));
        return bytes.toByteArray();
    }

    private void restart()
    {
        final byte[] bytes = snapshot();
        catalog = new Catalog();
        assertDoesNotThrow(() -> machine().restore(new ByteArrayInputStream(bytes)));
    }

    private void createTopic(final String name, final int partitions, final int replicas)
    {
        settle();
        IntStream.range(0, partitions).forEach(
            i -> client.create(name + "/" + i, DEFAULTS.withReplicas(replicas), false).join());
    }

    @Test
    void aNewNodeGetsItsShareOfEachTopic()
    {
        nodes = 0b111;
        createTopic("orders", 24, 3);
        createTopic("cache", 12, 1);
        createTopic("scratch", 12, 1);

        nodes = 0b1111;
        settle();

        assertEquals(List.of(24L, 24L, 24L, 24L), perNode(Placement::voters));
        for (final String topic : List.of("cache/", "scratch/"))
        {
            assertEquals(3, logs().stream()
                .filter(log -> log.name().startsWith(topic) && log.wanted().voters() == 0b1000).count(), topic);
        }
    }

    @Test
    void creatingLogsOfOneReplicaMovesNoOtherLeader()
    {
        nodes = 0b111;
        createTopic("orders", 4, 3);
        placed.clear();

        IntStream.range(0, 100).forEach(i -> createTopic("single" + i, 1, 1));

        assertEquals(List.of(), placed.stream().filter(placement -> MemberSet.size(placement.voters()) > 1).toList());
    }
}
