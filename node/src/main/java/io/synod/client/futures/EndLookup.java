// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.client.AdminRequests;
import io.synod.client.aeron.AdminCall;
import io.synod.transport.client.StartFound;

/** Asks a log's leader for the sequence of the next command, on the connection that the log's futures share. */
final class EndLookup
{
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private EndLookup()
    {
    }

    /** Returns a future whose callbacks run like those of a command, and not on the I/O thread. */
    static CompletableFuture<Long> start(final FutureClient client, final Callbacks callbacks)
    {
        final AtomicLong end = new AtomicLong();
        final CompletableFuture<Void> call = client.call(new AdminCall(
            requests -> requests.ask(AdminRequests.LEADER, REPEAT_NS,
                (outbox, nonce) -> outbox.sendAskStart(nonce, StartFound.END_OF_LOG, ""), StartFound.class,
                (memberId, found) -> end.accumulateAndGet(found.sequence(), Math::max) != 0),
            polled -> end.get() != 0));
        final AppendFuture<Long> result = new AppendFuture<>(new Semaphore(0), client::waitCause);
        final CompletableFuture<?> unusedCancel = result.whenComplete((sequence, failure) -> call.cancel(false));
        final CompletableFuture<?> unusedResult = call.whenComplete((done, failure) ->
        {
            if (failure == null)
            {
                result.settle(end.get());
            }
            else
            {
                result.settle(failure);
            }
            callbacks.add(result);
            callbacks.wake();
        });
        return result;
    }
}
