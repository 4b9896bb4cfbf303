// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

import io.synod.SynodException;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.LogRoute;
import io.synod.client.loop.RemoteClient;
import io.synod.failure.Reason;
import io.synod.support.QueueMemory;

/** Passes administrative calls from any thread to the loop, which runs them one at a time. */
final class AdminQueue
{
    private record Pending(AdminCall call, CompletableFuture<Void> over)
    {
    }

    /** The memory that a call and its futures take at most. */
    private static final int CALL_BYTES = 1 << 10;

    private final Queue<Pending> added =
        new LinkedBlockingQueue<>((int)Math.min(Integer.MAX_VALUE, QueueMemory.bytes() / CALL_BYTES));
    /** The call whose request has been started, or null. Used only by the loop. */
    private Pending begun;
    private volatile boolean isClosed;
    private volatile Throwable fault;

    /** Returns a future that completes when the call is over. Cancelling it ends the call. */
    CompletableFuture<Void> add(final AdminCall call)
    {
        final Pending pending = new Pending(call, new CompletableFuture<>());
        if (!added.offer(pending))
        {
            pending.over.completeExceptionally(new BackPressureException("nothing was sent: " + added.size() +
                " lookups or administrative calls are waiting. Try again when some have completed"));
        }
        if (isClosed)
        {
            failAll();
        }
        return pending.over;
    }

    /** Fails all current and future calls. {@code reason} is null if the log is closed without a fault. */
    void close(final Throwable reason)
    {
        // Never write null, which could erase a fault that another thread has just recorded.
        if (reason != null && fault == null)
        {
            fault = reason;
        }
        isClosed = true;
        failAll();
    }

    private void failAll()
    {
        for (Pending pending = added.poll(); pending != null; pending = added.poll())
        {
            if (fault instanceof LogRoute.Failure)
            {
                pending.over.completeExceptionally(fault);
                continue;
            }
            // A retry is unsafe, because the request may have been sent already.
            pending.over.completeExceptionally(fault == null ?
                SynodException.unsafeToRetry(Reason.CLOSED, "the log was closed", null) :
                SynodException.unsafeToRetry(
                    Reason.FAULTED, "the connection has failed: " + fault.getMessage(), fault));
        }
    }

    boolean isResting()
    {
        return added.isEmpty();
    }

    /** Call this in each visit, before the connection works. */
    int work(final RemoteClient client)
    {
        final Pending first = added.peek();
        if (first == null)
        {
            return 0;
        }
        final boolean hasBegun = first.equals(begun);
        if (first.over.isDone() || hasBegun && first.call.isOver().test(client))
        {
            client.core().admin().cancel();
            added.remove(first);
            begun = null;
            first.over.complete(null);
            return 1;
        }
        if (!hasBegun)
        {
            begun = first;
            first.call.begin().accept(client.core().admin());
            return 1;
        }
        return 0;
    }
}
