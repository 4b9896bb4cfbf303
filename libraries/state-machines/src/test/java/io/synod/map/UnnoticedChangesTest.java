// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.machines.MachineLog;
import io.synod.machines.StateMachines;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The conversions of a map and of a machine's view do not count as the application's callbacks. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UnnoticedChangesTest
{
    private static final byte[] KEY = {1};

    private static void awaitUnseen(final CompletableFuture<?> future)
    {
        while (!future.isDone())
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    @Test
    void anIgnoredFailureStopsLaterChangesAndIsReportedByClose() throws Exception
    {
        try (LocalCluster cluster =
            LocalCluster.builder(1).stateMachine(() -> new StateMachines().add("map", new MapMachine())).start())
        {
            final OrderedLog client = cluster.newClient();
            final OrderedLog log = MachineLog.of(client, "map");
            final LargeMap map = LargeMap.on(log);
            final byte[] tooLong = new byte[2 << 20];
            final List<Callable<CompletableFuture<?>>> changes = List.of(
                () -> log.submit(KEY), () -> log.submitAsync(KEY), () -> map.put(KEY, KEY), () -> map.remove(KEY),
                () -> map.putIfAbsent(KEY, KEY));
            for (final Callable<CompletableFuture<?>> change : changes)
            {
                awaitUnseen(log.submit(tooLong));
                awaitUnseen(change.call());
                assertEquals(
                    Reason.AFTER_GAP, Causes.reasonOf(assertThrows(CompletionException.class, change.call()::join)));
            }
            assertTrue(map.putIfAbsent(KEY, KEY).join());

            awaitUnseen(log.submitAsync(tooLong));
            awaitUnseen(map.put(KEY, KEY));
            assertTrue(assertThrows(SynodException.class, client::close).getMessage().contains("could not store 2 "));
        }
    }
}
