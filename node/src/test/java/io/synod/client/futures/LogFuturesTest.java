// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.SynodException;
import io.synod.client.aeron.RemoteClient;
import io.synod.failure.Reason;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class LogFuturesTest
{
    private final CountDownLatch connecting = new CountDownLatch(1);
    private final CompletableFuture<Void> driverGivenUp = new CompletableFuture<>();

    /** Connects to a media driver that has ended: Aeron notices that only after ten seconds. */
    private RemoteClient connect()
    {
        connecting.countDown();
        driverGivenUp.join();
        throw new IllegalStateException("no response from the media driver");
    }

    @Test
    void aLogThatIsClosedWhileItConnectsHasNoFault() throws InterruptedException
    {
        final CompletableFuture<RemoteClient> connection = new CompletableFuture<>();
        try (LogFutures futures = new LogFutures(connection::join, YieldingIdleStrategy::new, () -> {}))
        {
            final CompletableFuture<Long> waiting =
                futures.client().commands().add(Request.command(new byte[1], Outcome.SEQUENCE));

            connection.completeExceptionally(new SynodException(Reason.CLOSED, "the client is closed"));

            assertEquals(Reason.CLOSED, Causes.reasonOf(assertThrows(ExecutionException.class, waiting::get)));
        }
    }

    @Test
    void aGapDoesNotSlowTheSendsOfOtherThreads()
    {
        try (LogFutures futures = new LogFutures(this::connect, YieldingIdleStrategy::new, () -> {}))
        {
            final CompletableFuture<?> failed = futures.tracker().refuse(new IllegalArgumentException("no encoding"));

            assertTrue(futures.tracker().mayHaveGap());
            assertFalse(CompletableFuture.supplyAsync(futures.tracker()::mayHaveGap, task -> new Thread(task).start())
                .join());
            assertThrows(ExecutionException.class, failed::get);
            assertFalse(futures.tracker().mayHaveGap());
        }
    }

    @Test
    void aFaultOfTheNodeFailsCommandsWhileTheClientIsStillConnecting() throws InterruptedException
    {
        final RuntimeException fault = new IllegalStateException("the state machine threw");
        try (LogFutures futures = new LogFutures(this::connect, YieldingIdleStrategy::new, () -> {}))
        {
            final CompletableFuture<Long> waiting =
                futures.client().commands().add(Request.command(new byte[1], Outcome.SEQUENCE));
            connecting.await();

            futures.onFault(fault);

            assertSame(fault, assertThrows(ExecutionException.class, waiting::get).getCause().getCause());
            driverGivenUp.complete(null);
        }
    }
}
