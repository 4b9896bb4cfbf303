// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import org.junit.jupiter.api.Test;

import io.synod.machines.DirectLog;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Watches that come all the time, while those before them read a revision that needs many answers. */
class BusyWatchesTest
{
    private static final int KEYS = 20_000;

    private final OwnThread thread = new OwnThread();
    private final Store store = Store.on(new DirectLog(new StoreMachine()), thread, () -> 0);
    private int told;

    @Test
    void newWatchesDoNotHoldUpTheOthers()
    {
        for (int i = 0; i < KEYS; i++)
        {
            store.put("many/" + i, new byte[0]).join();
        }
        store.watch(KeyRange.prefix("many/"), 0, changes -> told += changes.size());
        thread.runTasks();
        store.commit(Txn.of(Op.delete(KeyRange.prefix("many/")))).join();
        thread.timers.remove(0).run();
        for (int i = 0; i < 100 && thread.runTask(); i++)
        {
            store.watch(KeyRange.of("other"), 0, changes -> told = -1);
        }
        assertEquals(KEYS, told);
    }
}
