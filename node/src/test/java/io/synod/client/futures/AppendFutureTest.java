// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

import org.junit.jupiter.api.Test;

import io.synod.client.aeron.WaitCause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class AppendFutureTest
{
    private final Semaphore room = new Semaphore(0);
    private final AppendFuture<Long> future = new AppendFuture<>(length -> room.release(), () -> WaitCause.NONE);
    private final CompletableFuture<Long> callback = future.thenApply(sequence -> sequence + 1);

    @Test
    void tellsItsSequenceBeforeCallbacksRun() throws Exception
    {
        assertThrows(IllegalStateException.class, future::resultNow);
        future.settle(5L, null);

        assertTrue(future.isDone());
        assertEquals(5, future.get());
        assertEquals(5, future.getNow(0L));
        assertEquals(5, future.resultNow());
        assertThrows(IllegalStateException.class, future::exceptionNow);
        assertFalse(callback.isDone());
        assertEquals(0, room.availablePermits());

        future.runCallbacks();
        assertEquals(6, callback.get());
        assertEquals(1, room.availablePermits());
    }

    @Test
    void aCallbackThatIsAttachedAfterTheOutcomeWakesTheCallbacks()
    {
        final Semaphore wakeUps = new Semaphore(0);
        final AppendFuture<Long> late = new AppendFuture<>(new AppendFuture.Owner()
        {
            @Override
            public void onCallbacks(final int answerLength)
            {
                room.release();
            }

            @Override
            public void onLateCallback()
            {
                wakeUps.release();
            }
        }, () -> WaitCause.NONE);
        late.settle(5L, null);
        assertFalse(late.hasCallbacks());

        assertFalse(late.thenApply(sequence -> sequence).isDone());

        assertEquals(1, wakeUps.availablePermits());
        assertTrue(late.hasCallbacks());
    }

    @Test
    void theFirstOutcomeWinsWithoutAWaitingThread()
    {
        future.settle(5L, null);
        future.settle(null, new IllegalStateException("too late"));

        assertFalse(future.cancel(false));
        assertFalse(future.complete(7L));
        assertFalse(future.isCompletedExceptionally());
        assertEquals(5, future.join());
    }

    @Test
    void tellsItsFailureBeforeCallbacksRun()
    {
        final Throwable reason = new IllegalStateException("as of a log that was closed");
        future.settle(null, reason);

        assertSame(reason, assertThrows(ExecutionException.class, future::get).getCause());
        assertSame(reason, future.exceptionNow());
        assertThrows(IllegalStateException.class, future::resultNow);
        assertFalse(callback.isDone());

        future.runCallbacks();
        assertSame(reason, assertThrows(ExecutionException.class, callback::get).getCause());
    }
}
