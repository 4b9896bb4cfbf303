// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.StateTable;
import io.synod.store.engine.Keyspace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What people see of the locks in a store. */
final class StoreTablesTest
{
    private static final long SECOND = 1_000_000_000L;

    private final Keyspace keyspace = new Keyspace();

    private void put(final String key, final long lease)
    {
        if (keyspace.leases().get(lease) == null)
        {
            keyspace.leases().grant(lease, 10 * SECOND);
        }
        keyspace.put(key.getBytes(UTF_8), new byte[0], lease);
        keyspace.commit();
    }

    @Test
    void theOldestKeyHoldsALockAndTheOthersWait()
    {
        put("locks/nightly//0002", 0xb);
        put("locks/nightly//0003", 0xa);
        put("locks/nightly//0004", 0xc);
        put("printer/7f", 0x7f);
        put("services/web//one", 0xa);

        final StateTable table = StoreTables.of(keyspace).get(0);

        assertEquals(List.of(List.of("locks/nightly", "b", "10 s", "2"), List.of("printer", "7f", "10 s", "0")),
            table.rows());
        assertEquals("leases: 4; other keys with a lease: 1", table.note());
    }

    @Test
    void isShortHoweverManyLocksThereAre()
    {
        for (int i = 0; i <= StoreTables.MAX_KEYS; i++)
        {
            put("lock" + i + "/" + Long.toHexString(i + 1), i + 1);
        }

        final StateTable table = StoreTables.of(keyspace).get(0);

        assertEquals(StoreTables.MAX_ROWS, table.rows().size());
        assertEquals("1900 more; leases: 2001; only the first 2000 keys were scanned", table.note());
    }
}
