// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Caller;
import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.machines.DirectLog;
import io.synod.testkit.PartialLog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the store lets a client do that lacks the right to read, or is restricted to a prefix. */
final class StoreRightsTest
{
    private static final byte[] VALUE = {'1'};
    private static final Duration TTL = Duration.ofMinutes(1);
    private static final Caller SENSOR = new Caller("sensor", "", true, false, false);
    private static final Caller ANN = new Caller("ann", "t/", true, true, false);
    private static final Caller BOB = new Caller("bob", "t/", true, true, false);
    private static final Caller SERVICE = new Caller("service", "", true, true, false);

    private final List<String> audited = new ArrayList<>();
    private StoreMachine machine = new StoreMachine();
    private DirectLog log = new DirectLog(machine);
    /** The last request that reached the machine. */
    private byte[] logged;

    /** Passes the requests of a client through the store's check, as a member does. */
    private final class ClientLog extends PartialLog
    {
        private final Caller caller;

        private ClientLog(final Caller caller)
        {
            this.caller = caller;
        }

        private byte[] authorized(final byte[] request)
        {
            final DirectBuffer allowed =
                machine.limit().authorize(caller, new UnsafeBuffer(request), 0, request.length, audited::add);
            logged = new byte[allowed.capacity()];
            allowed.getBytes(0, logged);
            return logged;
        }

        @Override
        public CompletableFuture<byte[]> submit(final byte[] command)
        {
            return log.submit(authorized(command));
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        {
            return log.query(authorized(query), consistency);
        }

        @Override
        public void close()
        {
            // There is nothing to close.
        }
    }

    private CompletableFuture<Void> send(final Caller caller, final byte[] command)
    {
        return new StoreLog(new ClientLog(caller)).submit(command, (revision, in) -> null);
    }

    private CompletableFuture<Void> put(final Caller caller, final String key, final long lease)
    {
        return send(caller, Request.of(Txn.of(Op.put(key, VALUE).withLease(lease))));
    }

    private LeaseTable leases(final Caller caller)
    {
        return new LeaseTable(new StoreLog(new ClientLog(caller)));
    }

    private long grant(final Caller caller)
    {
        return leases(caller).grant(0, TTL).join();
    }

    private static void assertRefused(final CompletableFuture<?> request)
    {
        assertEquals(Refusal.NO_RIGHT, Futures.refusalOf(assertThrows(CompletionException.class, request::join)));
    }

    private void useFolders()
    {
        machine = StoreMachine.withHistory(
            Long.MAX_VALUE, new KeyFolders(List.of("live/", "offsets/"), (caller, key) -> "not " + key));
        log = new DirectLog(machine);
    }

    @Test
    void aPrefixInFoldersGivesOnlyItsKeysAndLeases()
    {
        useFolders();
        final Caller bill = new Caller("app", "bill/", true, true, false);
        final Caller billing = new Caller("app", "billing/", true, true, false);
        final long foreign = grant(billing);
        final long own = grant(bill);
        put(bill, "live/bill/0", own).join();
        put(bill, "offsets/bill/0", 0).join();

        Stream.of("offsets/billing/0", "offsets/bill", "bill/0", "other/bill/0")
            .forEach(key -> assertRefused(put(bill, key, 0)));
        assertEquals("not offsets/billing/0", audited.get(0));
        assertRefused(send(bill, Request.of(Txn.of(Op.delete(KeyRange.prefix("offsets/bill"))))));
        assertRefused(send(bill, Request.of(Txn.when(Condition.isMissing("live/billing/0")).then())));
        assertRefused(send(bill, Request.of(Request.COMPACT, 1)));
        assertRefused(put(bill, "live/bill/1", foreign));
        assertRefused(send(bill, Request.renew(List.of(foreign))));
        assertRefused(send(bill, Request.of(Request.REVOKE, foreign)));
        send(bill, Request.of(Request.REVOKE, own)).join();
    }

    @Test
    void severalPrefixesGiveNoLeaseFromBeforeOwnersWereRecorded()
    {
        useFolders();
        final Caller both = new Caller("app", "a/ b/", true, true, false);
        final long old = grant(SERVICE);
        put(SERVICE, "live/c/0", old).join();
        final long own = grant(both);
        put(both, "live/b/0", own).join();
        assertRefused(send(both, Request.of(Request.REVOKE, old)));

        send(SERVICE, Request.of(Request.REVOKE, old)).join();
        final long later = grant(SERVICE);
        put(SERVICE, "live/c/0", later).join();
        assertRefused(send(both, Request.of(Request.REVOKE, later)));
        send(both, Request.of(Request.REVOKE, own)).join();
    }

    private byte[] snapshot() throws IOException
    {
        final ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(written);
        }
        return written.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "order 17", " \"a\"", "{}", "\u00e9"})
    void textFromAClientThatOnlyAppendsReachesTheLogUnchanged(final String text)
    {
        final byte[] command = text.getBytes(StandardCharsets.UTF_8);
        assertArrayEquals(command, new ClientLog(SENSOR).authorized(command));
        assertEquals(List.of(), audited);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\37later kind", "later\0\0\0machine"})
    void whatALaterReleaseMayUnderstandNeedsTheRightToRead(final String command)
    {
        assertRefused(send(SENSOR, command.getBytes(StandardCharsets.US_ASCII)));
    }

    static Stream<byte[]> revealingCommands()
    {
        final Put put = Op.put("t/a", VALUE);
        final Stream<Op> steps = Stream.of(Op.get("t/a"), Op.list(KeyRange.prefix("t/")), Op.add("t/a", 0),
            put.returningOld(), put.keepingValue(), put.keepingLease(), Op.delete("t/a").returningOld(),
            Op.delete(KeyRange.prefix("t/")), Txn.when(Condition.exists("t/a")).then(put));
        return Stream.concat(
            steps.flatMap(step -> Stream.of(Txn.of(put, step), Txn.of(put).otherwise(step), Txn.of(Txn.of(step))))
                .map(Request::of),
            Stream.of(Request.of(Txn.when(Condition.exists("t/a"))),
                Request.replaceUsers(ByteBuffer.allocate(Long.BYTES).putLong(1).array()),
                Request.below("t/", new UnsafeBuffer(Request.of(Request.REVOKE, 1)), 0, 1 + Long.BYTES)));
    }

    @ParameterizedTest
    @MethodSource("revealingCommands")
    void aCommandThatRevealsDataNeedsTheRightToRead(final byte[] command)
    {
        put(SERVICE, "t/a", grant(SERVICE)).join();
        final long digest = machine.digest();
        assertRefused(send(SENSOR, command));
        assertRefused(send(new Caller("tenant", "t/", true, false, false), command));
        assertEquals(digest, machine.digest());
        assertEquals(2, audited.size());
        send(SERVICE, command).join();
    }

    @Test
    void aClientThatOnlyAppendsCanWrite()
    {
        for (final Caller caller : List.of(SENSOR, new Caller("tenant", "t/", true, false, false)))
        {
            final long lease = grant(caller);
            put(caller, "t/a", lease).join();
            send(caller, Request.of(Txn.of(Op.put("t/", VALUE).inOrder().withLease(lease), Op.delete("t/a")))).join();
            assertEquals(1, machine.keyspace().keys());
            assertEquals(TTL, leases(caller).renew(lease).join());
            leases(caller).end(lease).join();
            assertEquals(0, machine.keyspace().keys());
        }
    }

    private void assertIsForeign(final Caller caller, final long lease)
    {
        assertRefused(leases(caller).renew(lease));
        assertRefused(put(caller, "t/x", lease));
        assertRefused(send(caller, Request.of(Txn.when(Condition.exists("t/none"))
            .otherwise(Txn.of(Op.put("t/x", VALUE).withLease(lease))))));
        assertRefused(leases(caller).status(lease));
        assertRefused(leases(caller).end(lease));
        assertFalse(leases(caller).numbers().join().contains(lease));
    }

    private void assertIsOwn(final Caller caller, final long lease)
    {
        assertEquals(TTL, leases(caller).renew(lease).join());
        put(caller, "t/own", lease).join();
        assertEquals(TTL, leases(caller).status(lease).join().ttl());
        assertTrue(leases(caller).numbers().join().contains(lease));
    }

    @Test
    void aClientWithAPrefixUsesOnlyItsOwnLeases()
    {
        assertIsForeign(ANN, grant(SERVICE));
        final long ofAnn = grant(ANN);
        final long ofService = grant(SERVICE);
        put(SERVICE, "t/service", ofService).join();
        assertIsForeign(ANN, ofService);
        assertIsForeign(BOB, ofAnn);
        assertIsOwn(ANN, ofAnn);
        assertIsForeign(BOB, ofAnn);
        assertIsOwn(SERVICE, ofAnn);
        leases(ANN).end(ofAnn).join();
        assertEquals(Duration.ZERO, leases(BOB).renew(ofAnn).join());
    }

    @Test
    void aForeignLeaseDoesNotHoldUpTheRenewalOfOthers()
    {
        final byte[] renew = Request.renew(List.of(grant(BOB), grant(ANN)));
        assertEquals(List.of(2L, 0L, TTL.toNanos()), new StoreLog(new ClientLog(ANN))
            .submit(renew, (revision, in) -> List.of((long)in.readInt(), in.readLong(), in.readLong())).join());
    }

    @Test
    void aClientCannotClaimToBeAnother()
    {
        final long lease = grant(ANN);
        leases(ANN).renew(lease).join();
        final byte[] asAnn = logged;
        for (final Caller caller : List.of(BOB, SENSOR, SERVICE))
        {
            assertRefused(send(caller, asAnn));
        }
    }

    @Test
    void ownersSurviveASnapshotAndARestartWithAMemberDown() throws IOException
    {
        final long ofAnn = grant(ANN);
        final byte[] snapshot = snapshot();
        machine = new StoreMachine();
        log = new DirectLog(machine);
        machine.restore(new ByteArrayInputStream(snapshot));
        assertArrayEquals(snapshot, snapshot());
        assertIsForeign(BOB, ofAnn);
        assertIsOwn(ANN, ofAnn);
        machine.onRestored(1);
        assertRefused(leases(BOB).end(ofAnn));
        leases(ANN).end(ofAnn).join();
    }

    @Test
    void onlyAStoredCommandClaimsAnOwnerlessLeaseWithoutKeys()
    {
        final long empty = grant(SERVICE);
        assertIsForeign(ANN, empty);

        final DirectBuffer renewal = new UnsafeBuffer(Request.renew(List.of(empty)));
        log.submit(Request.ofTenant(new Tenant("ann", "t/", true), renewal, 0, renewal.capacity())).join();

        assertIsForeign(BOB, empty);
        assertIsOwn(ANN, empty);
    }

    @Test
    void anOlderLeaseGoesToTheClientWhoseKeysItHas()
    {
        final long lease = grant(SERVICE);
        put(SERVICE, "t/lock", lease).join();
        assertIsForeign(new Caller("carol", "u/", true, true, false), lease);
        assertIsOwn(ANN, lease);
        assertIsForeign(BOB, lease);
    }

    @Test
    void aFullStoreRefusesLeasesAndPutsOfAClientWithAPrefix()
    {
        machine = StoreMachine.withLimit(10_000);
        machine.limit().onStart(0, 1L << 30);
        log = new DirectLog(machine);
        final long lease = grant(ANN);
        send(ANN, Request.of(Txn.of(Op.put("t/long", new byte[20_000])))).join();
        for (final CompletableFuture<?> request : List.of(leases(ANN).grant(0, TTL), put(ANN, "t/a", lease)))
        {
            assertEquals(Refusal.NO_SPACE, Futures.refusalOf(assertThrows(CompletionException.class, request::join)));
        }
        assertEquals(TTL, leases(ANN).renew(lease).join());
    }
}
