// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class StoreFailuresTest
{
    private static final byte[] KEY = {1};

    private static SynodFailure failureOf(final CompletableFuture<?> future)
    {
        return SynodException.failureOf(assertThrows(ExecutionException.class, () -> future.get(1, TimeUnit.MINUTES)))
            .orElseThrow();
    }

    @Test
    void aRefusalIsSafeToRetry()
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(StoreMachine::new).start();
            Store store = Store.on(cluster.node(0)))
        {
            final SynodFailure failure = failureOf(store.compact(1000));
            assertEquals(Reason.REJECTED, failure.reason());
            assertTrue(failure.isRetrySafe());
        }
    }

    @Test
    void aChangeThatNoStateMachineAppliedIsStillInTheLog()
    {
        try (LocalCluster cluster = LocalCluster.start(1); Store store = Store.on(cluster.node(0)))
        {
            assertEquals(Reason.NO_STATE_MACHINE, failureOf(store.status()).reason());
            assertFalse(failureOf(store.put(KEY, KEY)).isRetrySafe());
        }
    }

    @Test
    void changesFailAfterAFailureUntilTheCallerHasSeenOne()
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(StoreMachine::new).start();
            Store store = Store.on(cluster.node(0)))
        {
            CompletableFuture<?> last = cluster.node(0).appendAsync(new byte[32 << 20]);
            for (int i = 0; i < 3; i++)
            {
                while (!last.isDone())
                {
                    YieldingIdleStrategy.INSTANCE.idle();
                }
                last = store.put(KEY, KEY);
            }

            assertEquals(Reason.AFTER_GAP, failureOf(last).reason());
            assertTrue(store.get(KEY).join().isEmpty());
            store.put(KEY, KEY).join();
        }
    }

    @Test
    void aTimeoutHasAReason()
    {
        try (SynodClient client = SynodClient.builder("0=127.0.0.1:" + LoopbackPorts.find(1)[0]).connect();
            Store store = Store.on(client))
        {
            final CompletableFuture<?> put = store.put(KEY, KEY);
            final TimeoutException timeout =
                assertThrows(TimeoutException.class, () -> put.get(1, TimeUnit.MILLISECONDS));
            assertFalse(SynodException.failureOf(timeout).orElseThrow().isRetrySafe());
        }
    }
}
