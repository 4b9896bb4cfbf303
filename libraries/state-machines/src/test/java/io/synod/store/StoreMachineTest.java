// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.machines.DirectLog;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.store.engine.Version;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whole clusters with a store, while members crash and links fail. */
@Tag("slow")
class StoreMachineTest
{
    private static final Condition.Relation[] RELATIONS = Condition.Relation.values();

    private static String key(final Random random)
    {
        return "key" + random.nextInt(12);
    }

    private static KeyRange range(final Random random)
    {
        return random.nextBoolean() ? KeyRange.of(key(random)) :
            random.nextBoolean() ? KeyRange.prefix("key1") : KeyRange.all();
    }

    private static Op step(final Random random, final int depth)
    {
        switch (random.nextInt(depth > 2 ? 5 : 6))
        {
            case 0:
            case 1:
                final Put put = Op.put(key(random), new byte[random.nextInt(30)]).withLease(random.nextInt(4));
                return random.nextInt(4) == 0 ? put.inOrder() : random.nextInt(4) == 0 ? put.keepingValue() :
                    random.nextBoolean() ? put.returningOld() : put;
            case 2:
                return random.nextBoolean() ? Op.delete(range(random)).returningOld() :
                    Op.delete(range(random)).first(1 + random.nextInt(2));
            case 3:
                return Op.add("number" + random.nextInt(2), random.nextInt(10));
            case 4:
                return Op.list(range(random)).atRevision(random.nextInt(4) == 0 ? random.nextInt(30) : 0);
            default:
                return txn(random, depth + 1);
        }
    }

    private static Txn txn(final Random random, final int depth)
    {
        final Condition condition = random.nextBoolean() ?
            Condition.of(range(random), Condition.Property.VERSION, RELATIONS[random.nextInt(4)], random.nextInt(3)) :
            Condition.ofValue(range(random), RELATIONS[random.nextInt(4)], new byte[random.nextInt(30)]);
        return Txn.when(condition).then(step(random, depth), step(random, depth)).otherwise(step(random, depth));
    }

    static byte[] command(final Random random)
    {
        switch (random.nextInt(12))
        {
            case 0:
                return Request.grant(random.nextInt(4), StoreMachine.MIN_TTL_NS);
            case 1:
                return Request.renew(List.of(1L + random.nextInt(3), 1L + random.nextInt(3)));
            case 2:
                return Request.of(Request.REVOKE, random.nextInt(4));
            case 3:
                return Request.of(Request.COMPACT, random.nextInt(40));
            case 6:
                return Request.replaceUsers(ByteBuffer.allocate(9).putLong(1 + random.nextInt(3)).array());
            case 4:
                return Request.of(Request.KEEP_HISTORY, random.nextInt(4000));
            case 5:
                final byte[] broken = Request.of(txn(random, 1));
                broken[random.nextInt(broken.length)] = (byte)random.nextInt();
                return broken;
            default:
                return Request.of(txn(random, 1));
        }
    }

    private static byte[] question(final Random random)
    {
        switch (random.nextInt(4))
        {
            case 0:
                return Request.changes(
                    random.nextInt(40), random.nextInt(3), random.nextBoolean(), List.of(range(random)));
            case 1:
                return Request.of(Request.LEASE, random.nextInt(4));
            case 2:
                return Request.of(Request.LEASES, 0);
            default:
                return Request.of(Op.list(range(random)).atRevision(random.nextInt(40)));
        }
    }

    private static boolean isShort(final StoreMachine machine, final byte[] command)
    {
        return machine.isShort(DirectLog.Message.of(1, new UnsafeBuffer(command)));
    }

    private static void apply(final StoreMachine machine, final byte[] command)
    {
        machine.onCommand(DirectLog.Message.of(1, new UnsafeBuffer(command)), (buffer, offset, length) ->
        {
            // Nobody waits for it.
        });
    }

    private static boolean isShort(final Op... steps)
    {
        return isShort(new StoreMachine(), Request.of(Txn.when().then(steps)));
    }

    @Test
    void commandsAboutFewKeysAreShort()
    {
        final Put put = Op.put("a", new byte[9]);
        assertTrue(isShort(put, Op.delete("a"), Op.get("b"), Op.add("c", 1)));
        assertTrue(isShort(new StoreMachine(), Request.grant(0, StoreMachine.MIN_TTL_NS)));

        assertFalse(isShort(put, Op.delete(KeyRange.all())));
        assertFalse(isShort(Txn.when().otherwise(Op.list(KeyRange.all()))));
        assertFalse(isShort(Txn.when(Condition.ofValue(KeyRange.all(), RELATIONS[0], new byte[1]))));
        assertFalse(isShort(Op.get("a").atRevision(1)));
        assertFalse(isShort(put.keepingValue()));
        assertFalse(isShort(put, put, put, put, put, put, put, put, put));
        assertFalse(isShort(new StoreMachine(), Request.of(Request.REVOKE, 1)), "it deletes the keys of the lease");
        assertFalse(isShort(new StoreMachine(), Request.of(Request.COMPACT, 1)));
    }

    @Test
    void whatHasToForgetALotIsNotShort()
    {
        final StoreMachine machine = new StoreMachine();
        final byte[] put = Request.of(Txn.when().then(Op.put("a", new byte[9])));
        apply(machine, put);
        assertTrue(isShort(machine, put));
        apply(machine, Request.of(Request.KEEP_HISTORY, 1));
        assertFalse(isShort(machine, put));
    }

    @Test
    void allMembersHaveTheSameStore()
    {
        Simulation.of(StoreMachine::new)
            .clients(4, StoreMachineTest::command)
            .questions(2, StoreMachineTest::question)
            .commands(200)
            .run(Seeds.first(40));
    }

    private static int lengthOf(final StoreMachine machine, final String key)
    {
        final Version version = machine.keyspace().get(Keys.bytes(key));
        return version == null ? -1 : version.value().length;
    }

    /** Users and rights of gateways. Those of two changes at the same time that come second have to look again. */
    @Test
    void usersAreReplacedOneVersionAfterTheOther() throws Exception
    {
        final StoreMachine machine = new StoreMachine();
        final DirectLog log = new DirectLog(machine);
        try (Store store = Store.on(log))
        {
            final byte[] first = ByteBuffer.allocate(9).putLong(1).array();
            assertTrue(store.replaceUsers(first).get());
            assertFalse(store.replaceUsers(ByteBuffer.allocate(20).putLong(1).array()).get());
            assertArrayEquals(first, store.users(new byte[0], Consistency.LINEARIZABLE).get());
            assertSame(first, store.users(first, Consistency.LINEARIZABLE).get());
            assertTrue(store.replaceUsers(ByteBuffer.allocate(8).putLong(2).array()).get());
            final byte[] second = store.users(first, Consistency.LINEARIZABLE).get();
            assertEquals(8, second.length);
            machine.onRestored(1_000_000);
            assertNotSame(second, store.users(second, Consistency.LINEARIZABLE).get(), "a number means another one");
        }
    }

    /** Gateways that could not read them would not know who may do what. */
    @Test
    void moreUsersThanAnAnswerHasRoomForAreRefused() throws Exception
    {
        try (Store store = Store.on(new DirectLog(new StoreMachine())))
        {
            final byte[] most = ByteBuffer.allocate(Store.MAX_VALUE_LENGTH).putLong(1).array();
            assertTrue(store.replaceUsers(most).get());
            assertArrayEquals(most, store.users(new byte[0], Consistency.LINEARIZABLE).get());
            final byte[] more = ByteBuffer.allocate(most.length + 1).putLong(2).array();
            assertEquals(Refusal.LIMIT, Futures.refusalOf(
                assertThrows(ExecutionException.class, () -> store.replaceUsers(more).get()).getCause()));
            assertArrayEquals(most, store.users(new byte[0], Consistency.LINEARIZABLE).get());
        }
    }

    /** A replay must refuse the values that were refused before. */
    @Test
    void longValuesCountOnlyBehindTheCommandThatAllowsThem() throws Exception
    {
        final byte[] value = new byte[Store.MAX_LONG_VALUE_LENGTH];
        final StoreMachine machine = new StoreMachine();
        apply(machine, Request.of(Txn.of(Op.put("early", new byte[Store.MAX_VALUE_LENGTH + 1]))));
        apply(machine, Request.of(Request.ALLOW_VALUES, Long.MAX_VALUE));
        apply(machine, Request.of(Txn.of(Op.put("long", value))));
        apply(machine, Request.of(Txn.of(Op.put("longer", new byte[value.length + 1]))));
        final ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(written);
        }
        final StoreMachine restored = new StoreMachine();
        restored.restore(new ByteArrayInputStream(written.toByteArray()));
        apply(restored, Request.of(Txn.of(Op.put("again", value))));

        assertEquals(List.of(-1, value.length, -1, value.length), Stream.of("early", "long", "longer", "again")
            .map(key -> lengthOf(restored, key)).toList());
    }
}
