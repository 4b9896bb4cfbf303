// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.client.catalog.Answer;
import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Status;
import io.synod.client.catalog.Update;
import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.transport.keys.Grants;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The catalog, its client and its planner, without replicas: every placement is carried out at once. */
final class CatalogTest
{
    private static final int MAX_LOGS = 1000;
    private static final LogOptions DEFAULTS = LogOptions.defaults();

    private final Catalog catalog = new Catalog(MAX_LOGS);
    private final CatalogMachine machine = new CatalogMachine(catalog, () -> {});
    private final SplittableRandom random = new SplittableRandom(1);
    private final CatalogClient client = new CatalogClient(new Link(), random::nextLong);
    private LogMembership nodes = new LogMembership(1, 0b111, 0);
    private long running = -1;
    /** Null for a member. */
    private Caller caller;

    private final class Link implements CatalogLink
    {
        @Override
        public CompletableFuture<byte[]> submit(final byte[] command)
        {
            final Answer answer = machine.apply(catalog.revision() + 1, checked(command));
            settle();
            return CompletableFuture.completedFuture(CatalogCodec.encode(answer));
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        {
            return CompletableFuture.completedFuture(CatalogCodec.encode(machine.ask(checked(query))));
        }

        private Request checked(final byte[] bytes)
        {
            final Request request = CatalogCodec.decodeRequest(bytes);
            return caller == null ? request : CatalogRights.allowed(caller, request);
        }
    }

    private Status apply(final Request command)
    {
        return machine.apply(catalog.revision() + 1, CatalogCodec.decodeRequest(CatalogCodec.encode(command))).status();
    }

    private void update(final Update... updates)
    {
        assertEquals(Status.OK, apply(new Request.Updates(List.of(updates))));
    }

    /** Returns the number of placements. */
    private int settle()
    {
        final List<Update> updates = new ArrayList<>();
        new Planner(catalog, nodes, running, running, running).plan(updates, 64);
        for (final Update update : updates)
        {
            final Update.Place place = (Update.Place)update;
            update(
                place, new Update.Report(place.id(), new LogMembership(catalog.entry(place.id()).actual().epoch() + 1,
                place.placement().voters(), place.placement().learners())));
        }
        return updates.isEmpty() ? 0 : updates.size() + settle();
    }

    private Removals markForRemoval(final int node)
    {
        final Removals removals = new Removals();
        final List<Update> updates = new ArrayList<>();
        removals.work(catalog, nodes, updates, 0);
        assertFalse(removals.mayRemove(node, nodes.epoch()));
        removals.work(catalog, nodes, updates, 0);
        update(updates.remove(0));
        return removals;
    }

    private void createMany(final int count)
    {
        IntStream.range(0, count).forEach(i -> client.create("log/" + (1000 + i), DEFAULTS, false).join());
    }

    private static Reason reasonOf(final CompletableFuture<?> request)
    {
        return SynodException.failureOf(assertThrows(CompletionException.class, request::join)).orElseThrow().reason();
    }

    private List<String> names(final String prefix)
    {
        return client.list(prefix).join().stream().map(CatalogEntry::name).toList();
    }

    private int leaders(final int node)
    {
        return (int)catalog.entries().stream().filter(entry -> entry.wanted().leader() == node).count();
    }

    private int replicas(final int node)
    {
        return (int)catalog.entries().stream().skip(1).filter(entry -> MemberSet.contains(entry.nodes(), node)).count();
    }

    private void assertEven(final IntUnaryOperator load, final int spread)
    {
        final IntSummaryStatistics loads = IntStream.range(0, Long.SIZE)
            .filter(node -> MemberSet.contains(nodes.voters(), node)).map(load).summaryStatistics();
        assertTrue(loads.getMax() - loads.getMin() <= spread, loads::toString);
    }

    @Test
    void namesThatCouldBePathsOrMarkupAreRejectedAndNotEchoedAsTheyAre()
    {
        for (final String name : List.of("", "../x", "a/../b", "/a", "a/", "a//b", ".a", "<b>", "a b", "é",
            "a\u001b[2J", Catalog.NAME, "x".repeat(201)))
        {
            final String message =
                assertThrows(IllegalArgumentException.class, () -> client.create(name, DEFAULTS, false)).getMessage();
            assertTrue(message.matches("[ -~]{1,300}"), message);
            assertNull(CatalogCodec.decodeRequest(CatalogCodec.encode(new Request.Create(name, DEFAULTS, 1))));
        }
        List.of("a", "0", "A.b_c-d/0/x..", "x".repeat(200)).forEach(name ->
            assertEquals(name, client.create(name, DEFAULTS, false).join().name()));
        assertEquals(List.of(), names("("));
    }

    @Test
    void theLimitHoldsUntilALogIsDroppedAndListsComeInPages()
    {
        createMany(MAX_LOGS);
        assertEquals(Reason.LIMIT_REACHED, reasonOf(client.create("more", DEFAULTS, false)));
        assertEquals(IntStream.range(1000, 2000).mapToObj(i -> "log/" + i).toList(), names(""));
        assertEquals(100, names("log/12").size());
        final int droppedId = client.drop("log/1999").join().id();
        assertEquals(droppedId + 1, client.create("more", DEFAULTS, false).join().id());
    }

    @Test
    void aRepeatedDropSparesALaterLogOfTheSameName()
    {
        final CatalogEntry first = client.create("a", DEFAULTS, false).join();
        assertEquals(Status.OK, apply(new Request.Create("a", DEFAULTS, first.token())));
        client.drop("a").join();
        final CatalogEntry second = client.create("a", DEFAULTS, false).join();
        assertEquals(Status.OK, apply(new Request.Drop("a", first.token())));
        assertEquals(second, catalog.find("a"));
    }

    @Test
    void onlyIdsThatWereDroppedCountAsDropped()
    {
        createMany(50);
        final boolean[] isDropped = new boolean[60];
        for (int i = 0; i < 100; i++)
        {
            final CatalogEntry entry = catalog.find("log/" + random.nextInt(1000, 1050));
            if (entry != null)
            {
                isDropped[client.drop(entry.name()).join().id()] = true;
            }
            IntStream.range(0, isDropped.length).forEach(id -> assertEquals(isDropped[id], catalog.isDropped(id)));
        }
    }

    @Test
    void outdatedPlacementsAndFailuresChangeNothing()
    {
        final CatalogEntry live = client.create("a", DEFAULTS.withReplicas(1), false).join();
        final int other = (live.wanted().leader() + 1) % 3;
        final Placement elsewhere = new Placement(MemberSet.of(other), 0, other);
        update(new Update.Place(live.id(), live.revision() - 1, elsewhere), new Update.Fail(live.id(), "late"));
        update(new Update.Drain(other, true, 0, 1), new Update.Place(live.id(), live.revision(), elsewhere));
        assertEquals(live, catalog.find("a"));
    }

    @Test
    void aSnapshotReplacesTheWholeState() throws IOException
    {
        createMany(5);
        client.drop("log/1002").join();
        apply(new Request.Create("failed", DEFAULTS.withProperty("k", "v"), 7));
        update(new Update.Fail(catalog.find("failed").id(), "no room"), new Update.Drain(2, true, 0, 1));
        final Catalog copy = new Catalog();
        final CatalogMachine restored = new CatalogMachine(copy, () -> {});
        restored.apply(1, new Request.Create("other", DEFAULTS, 1));
        restored.restore(new ByteArrayInputStream(bytesOf(machine)));
        assertArrayEquals(bytesOf(machine), bytesOf(restored));
        assertEquals(machine.digest(), restored.digest());
        assertEquals(catalog.entries(), copy.entries());
        assertEquals("no room", copy.failureOf("failed"));
        assertNull(copy.find("other"));
    }

    private static byte[] bytesOf(final CatalogMachine source) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        source.snapshot().writeTo(out);
        return out.toByteArray();
    }

    @Test
    void storedCommandsKeepTheirEncodingAndDamagedOnesAreHarmless()
    {
        createMany(3);
        final List<byte[]> commands = List.of(new Request.Create("a", DEFAULTS, 1), new Request.Drop("a", 1),
            new Request.Updates(List.of(new Update.Place(2, 3, new Placement(7, 0, 1)),
                new Update.Report(2, new LogMembership(4, 7, 8)), new Update.Apply(2, 1, true, false),
                new Update.Fail(3, "x"),
                new Update.Drain(5, true, 6, 7)))).stream().map(CatalogCodec::encode).toList();
        assertEquals(List.of("01000161000a7265706c696361733d330000000000000001", "020001610000000000000001",
            "0300000005" + "010000000200000000000000030000000000000007000000000000000001" +
            "02000000020000000400000000000000070000000000000008" + "0300000002010100" + "0400000003000178" +
            "050501000000000000000600000007"),
            commands.stream().map(HexFormat.of()::formatHex).toList());
        for (int i = 0; i < 20_000; i++)
        {
            final byte[] whole = commands.get(random.nextInt(commands.size()));
            final byte[] bytes = Arrays.copyOf(whole, random.nextBoolean() ? whole.length : random.nextInt(1, 99));
            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt();
            final Request request = CatalogCodec.decodeRequest(bytes);
            assertNotNull(machine.apply(catalog.revision() + 1, request));
            assertNotNull(machine.ask(request));
        }
    }

    @Test
    void credentialsReachOnlyTheirPrefixAndNeedTheRightToAdminister()
    {
        List.of("a/1", "b/1", "b/2").forEach(name -> client.create(name, DEFAULTS, false).join());
        caller = new Caller("billing", "b/", true, true, false);
        assertEquals(List.of("b/1", "b/2"), names(""));
        assertEquals(List.of("b/2"), names("b/2"));
        assertEquals(List.of(), names("a"));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.find("a/1")));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.drop("b/1")));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.create("b/3", DEFAULTS, false)));
        caller = new Caller("billing", "b/", false, false, true);
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.create("a/2", DEFAULTS, false)));
        client.create("b/3", DEFAULTS, false).join();
        client.drop("b/1").join();
        assertInstanceOf(Request.Refused.class, CatalogRights.allowed(caller, new Request.Updates(List.of())));
        assertInstanceOf(Request.Refused.class, CatalogRights.allowed(caller, null));
    }

    @Test
    void grantsShowAndChangeOnlyTheirLogs()
    {
        final List<String> visible = new ArrayList<>();
        for (int number = 100; number < 100 + CatalogMachine.PAGE_LENGTH; number++)
        {
            visible.add(client.create("a/" + number, DEFAULTS, false).join().name());
        }
        List.of("b/0", "c/0", "c/eu/0", "c/groups", "d").forEach(name -> client.create(name, DEFAULTS, false).join());
        visible.addAll(List.of("c/0", "c/groups", "d"));
        caller = new Caller("app", "read=a/ produce=c administer=d administer=@default", false, false, false);

        assertEquals(visible, names(""));
        assertEquals(List.of("c/0", "c/groups"), names("c"));
        assertEquals(List.of(), names("b"));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.find("c/eu/0")));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.create("c/1", DEFAULTS, false)));
        assertEquals(Reason.NOT_PERMITTED, reasonOf(client.drop("a/100")));
        assertInstanceOf(
            Request.Refused.class, CatalogRights.allowed(caller, new Request.Alter("a/100", 1, 1, DEFAULTS)));
        assertInstanceOf(Request.Alter.class, CatalogRights.allowed(caller, new Request.Alter("d", 1, 1, DEFAULTS)));
        client.drop("d").join();

        final Request forged = new Request.VisiblePage(new Request.Page("", ""), Grants.parse("read=*"));
        assertEquals(forged, CatalogCodec.decodeRequest(CatalogCodec.encode(forged)));
        assertInstanceOf(Request.Refused.class, CatalogRights.allowed(caller, forged));
    }

    @Test
    void replicasAndLeadersStayEvenAsNodesComeAndGo()
    {
        createMany(600);
        assertEven(this::leaders, 0);
        nodes = new LogMembership(2, 0b111111, 0b1000000);
        assertTrue(settle() < 1500);
        assertEven(this::replicas, 1);
        assertEven(this::leaders, 2);
        assertEquals(0, replicas(6));

        running = ~MemberSet.of(5);
        assertEquals(0, settle());
        assertFalse(MemberSet.contains(client.create("new", DEFAULTS, false).join().nodes(), 5));
        update(new Update.Drain(5, true, 0, 1));
        settle();
        assertEquals(0, replicas(5));
        nodes = new LogMembership(3, 0b11111, 0);
        settle();
        assertEven(this::replicas, 1);
        assertEven(this::leaders, 2);
    }

    @Test
    void theLogsThatANodeLeadsHaveTheirOtherReplicasOnAllNodes()
    {
        nodes = new LogMembership(1, 0b111111, 0);
        createMany(600);
        IntStream.range(1, 6).forEach(node -> assertTrue(catalog.entries().stream()
            .filter(entry -> entry.wanted().leader() == 0 && MemberSet.contains(entry.nodes(), node)).count() > 20));
    }

    @Test
    void aLearnerWhosePromotionIsCalledOffStaysUntilTheEpochHasEnded()
    {
        settle();
        final int epoch = catalog.entry(Catalog.ID).actual().epoch() + 1;
        update(new Update.Report(Catalog.ID, new LogMembership(epoch, 0b011, 0b100)));
        final List<Update> updates = new ArrayList<>();
        final Removals removals = markForRemoval(2);
        update(new Update.Place(
            Catalog.ID, catalog.entry(Catalog.ID).revision(), new Placement(0b011, 0b100, MemberSet.NOBODY)));
        removals.work(catalog, nodes, updates, 0);
        assertFalse(removals.mayRemove(2, nodes.epoch()));

        update(new Update.Report(Catalog.ID, new LogMembership(epoch + 1, 0b011, 0b100)));
        removals.work(catalog, nodes, updates, 0);
        assertTrue(removals.mayRemove(2, nodes.epoch()));
    }

    @Test
    void aNodeGetsReplicasAgainWhenNobodyAsksToRemoveItAnyMore()
    {
        createMany(3);
        final List<Update> updates = new ArrayList<>();
        final Removals removals = markForRemoval(2);
        removals.work(catalog, nodes, updates, 0);
        assertFalse(removals.mayRemove(2, nodes.epoch()));
        settle();
        removals.work(catalog, nodes, updates, 0);
        assertTrue(removals.mayRemove(2, nodes.epoch()));
        assertFalse(removals.mayRemove(2, nodes.epoch() + 3), "by then another node may have this id");
        removals.work(catalog, nodes, updates, 0);

        removals.expire(catalog, nodes, updates, 0);
        assertEquals(List.of(), updates);
        removals.work(catalog, nodes, updates, Removals.EXPIRY_NS);
        removals.expire(catalog, nodes, updates, Removals.EXPIRY_NS);
        assertFalse(removals.mayRemove(2, nodes.epoch()));
        update(updates.remove(0));
        settle();
        assertEquals(3, replicas(2));
    }
}
