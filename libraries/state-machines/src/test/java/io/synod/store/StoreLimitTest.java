// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;

import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.machines.DirectLog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A store that may take little heap. */
class StoreLimitTest
{
    private static final long LIMIT = 100_000;
    private static final byte[] VALUE = new byte[1_000];

    private final StoreMachine machine = StoreMachine.withLimit(LIMIT);
    private final DirectLog log = new DirectLog(machine);
    private final StoreLog store = new StoreLog(log);

    private CompletableFuture<Long> run(final byte[] command)
    {
        return store.submit(command, (revision, in) -> revision);
    }

    private CompletableFuture<Long> run(final Op... steps)
    {
        return run(Request.of(Txn.of(steps)));
    }

    private static Refusal refusalOf(final CompletableFuture<?> refused)
    {
        return ((StoreException)assertThrows(CompletionException.class, refused::join).getCause()).refusal();
    }

    private int fill()
    {
        int keys = 0;
        while (!run(Op.put("key" + keys, VALUE)).isCompletedExceptionally())
        {
            keys++;
        }
        return keys;
    }

    private boolean isFull()
    {
        return store.query(new byte[]{Request.STATUS}, Consistency.LOCAL, StoreCapacity::new).join().isFull();
    }

    @Test
    void refusesWhatGrowsAndTakesAllElse()
    {
        final long lease = run(Request.grant(7, StoreMachine.MIN_TTL_NS)).join();
        final int keys = fill();

        assertTrue(keys > 80 && keys < 100, () -> keys + " keys");
        assertTrue(isFull());
        assertNotNull(machine.limit().alarm());
        assertEquals(Refusal.NO_SPACE, refusalOf(run(Op.put("key0", new byte[0]))));
        assertEquals(Refusal.NO_SPACE, refusalOf(run(Op.add("number", 1))));
        assertEquals(Refusal.NO_SPACE, refusalOf(run(Txn.when().otherwise(Op.put("other", VALUE)))));
        assertEquals(Refusal.NO_SPACE, refusalOf(run(Request.grant(8, StoreMachine.MIN_TTL_NS))));
        assertTrue(lease > 0);
        run(Request.renew(List.of(7L))).join();
        run(Request.of(Request.REVOKE, 7)).join();
        run(Txn.when(Condition.exists("key1")).then(Op.delete("key1"))).join();
        run(Request.of(Request.KEEP_HISTORY, 0)).join();

        run(Op.delete(KeyRange.prefix("key"))).join();
        assertFalse(isFull());
        assertNull(machine.limit().alarm());
        assertEquals(keys, fill(), "as many as before");
    }

    @Test
    void theHistoryMakesRoomBeforePutsAreRefused()
    {
        for (int i = 0; i < 10 * LIMIT / VALUE.length; i++)
        {
            run(Op.put("key", VALUE)).join();
            final byte[] own = machine.limit().ownCommand();
            if (own != null)
            {
                run(own).join();
            }
        }
        assertFalse(isFull());
    }

    private static void overwrite(final StoreLog log, final int times)
    {
        for (int i = 0; i < times; i++)
        {
            log.submit(Request.of(Txn.of(Op.put("key", new byte[100]))), (revision, in) -> revision).join();
        }
    }

    @Test
    void historyCountsForOtherLogsUntilAnIdleStoreHasFreedIt()
    {
        final StoreMachine idle = new StoreMachine();
        final StoreLog its = new StoreLog(new DirectLog(idle));
        overwrite(its, 50_000);
        final long full = idle.limit().heapBytes();

        its.submit(Request.of(Request.KEEP_HISTORY, 1_000), (revision, in) -> revision).join();
        assertEquals(full, idle.limit().heapBytes());
        its.submit(idle.limit().ownCommand(), (revision, in) -> revision).join();
        assertNull(idle.limit().ownCommand());
        assertTrue(idle.limit().heapBytes() > full * 0.99);

        final long digest = idle.digest();
        while (idle.limit().reclaim())
        {
            assertEquals(digest, idle.digest());
        }
        assertTrue(idle.limit().heapBytes() < full / 10, () -> idle.limit().heapBytes() + " of " + full);
    }

    @Test
    void aShorterHistoryComesThroughTheLogSoThatAMemberWithoutTheSettingFollows()
    {
        final StoreMachine newer = StoreMachine.withHistory(LIMIT);
        final StoreMachine older = new StoreMachine();
        final List<StoreLog> both = List.of(new StoreLog(new DirectLog(newer)), new StoreLog(new DirectLog(older)));
        assertNull(newer.limit().ownCommand());
        both.forEach(each -> overwrite(each, 5_000));
        assertEquals(1, newer.keyspace().oldest());

        for (int i = 0; i < 2; i++)
        {
            final byte[] own = newer.limit().ownCommand();
            both.forEach(each -> each.submit(own, (revision, in) -> revision).join());
        }

        assertNull(newer.limit().ownCommand());
        assertTrue(newer.keyspace().historyBytes() <= LIMIT && newer.keyspace().historyBytes() > LIMIT / 2);
        assertEquals(newer.keyspace().oldest(), older.keyspace().oldest());
    }

    @Test
    void theLeastLimitOfAllMembersCounts()
    {
        final StoreMachine large = StoreMachine.withLimit(10 * LIMIT);
        final StoreLog leader = new StoreLog(new DirectLog(large));
        run(Request.of(Request.KEEP_HISTORY, 0)).join();
        fill();
        final byte[] told = machine.limit().ownCommand();
        assertNull(machine.limit().ownCommand(), "told once");

        leader.submit(told, (revision, in) -> revision).join();
        for (int i = 0; i < LIMIT / VALUE.length; i++)
        {
            final Future<?> unused =
                leader.submit(Request.of(Txn.of(Op.put("key" + i, VALUE))), (revision, in) -> revision);
        }

        assertNotNull(large.limit().alarm());
    }
}
