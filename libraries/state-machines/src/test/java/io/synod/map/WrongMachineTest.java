// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import bank.Bank;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

import io.synod.OrderedLog;
import io.synod.machines.DirectLog;
import io.synod.machines.MachineLog;
import io.synod.machines.StateMachines;
import io.synod.recipes.DistributedCounter;
import io.synod.recipes.DistributedLock;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.StoreMachine;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients whose members host another machine than they believe are told what to write instead. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WrongMachineTest
{
    private static final byte[] BYTES = {1, 2, 3};

    private static void assertTold(final String advice, final Executable call)
    {
        final Throwable thrown = assertThrows(Exception.class, call);
        final Throwable cause = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
        assertTrue(cause.getMessage() != null && cause.getMessage().contains(advice), () -> "told: " + cause);
    }

    private static void assertStoreIsTold(final String advice, final OrderedLog log)
    {
        try (Store store = Store.on(log))
        {
            assertTold(advice, () -> store.put("limit", BYTES).get());
            assertTold(advice, () -> store.get("limit").get());
            assertTold(advice, () -> store.compact(1).get());
            assertTold(advice, () -> store.watch(KeyRange.all(), 0, changes -> {}).end().get());
            assertTold(advice, () -> store.watch(KeyRange.all(), 7, changes -> {}).end().get());
            assertTold(advice, () -> DistributedCounter.of(store, "orders").add(1));
            assertTold(advice, () -> DistributedLock.of(store, "nightly").acquire());
        }
    }

    private static void assertMapIsTold(final String advice, final OrderedLog log)
    {
        final LargeMap map = LargeMap.on(log);
        assertTold(advice, () -> map.put(BYTES, BYTES).get());
        assertTold(advice, () -> map.putIfAbsent(BYTES, BYTES).get());
        assertTold(advice, () -> map.get(BYTES).get());
        assertTold(advice, () -> map.size().get());
        assertTold(advice, () -> map.resize(1 << 20).get());
    }

    @Test
    void whoeverForgetsTheNameOfItsMachineIsToldToUseMachineLog()
    {
        final OrderedLog log = new DirectLog(
            new StateMachines().add("store", new StoreMachine()).add("map", new MapMachine()));
        assertStoreIsTold("write Store.on(MachineLog.of(log, NAME))", log);
        assertMapIsTold("write LargeMap.on(MachineLog.of(log, NAME))", log);
    }

    @Test
    void whoeverNamesAMachineThatIsAloneIsToldToLeaveThatOut()
    {
        assertStoreIsTold("without MachineLog", MachineLog.of(new DirectLog(new StoreMachine()), "store"));
        assertMapIsTold("without MachineLog", MachineLog.of(new DirectLog(new MapMachine()), "map"));
    }

    @Test
    void whoeverMeetsAnotherKindOfMachineIsToldWhichIsMissing()
    {
        assertStoreIsTold("members host a StoreMachine", new DirectLog(new MapMachine()));
        assertStoreIsTold("members host a StoreMachine", new DirectLog(new Bank()));
        assertMapIsTold("members host a MapMachine", new DirectLog(new StoreMachine()));
        assertMapIsTold("members host a MapMachine", new DirectLog(new Bank()));
    }
}
