// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fails calls that exceed a common timeout. {@link CompletableFuture#orTimeout} would wake a thread for each call; this
 * class sets a single timer, for the oldest call.
 */
final class CallTimeouts
{
    private final long timeoutNs;
    /** Links the two ends of the circular list: it precedes the oldest call and follows the newest. */
    private final Call sentinel = new Call(null, 0);
    private boolean isTimerSet;

    static final class Call
    {
        private final CompletableFuture<?> answer;
        private final long startNs;
        /** Null once the call has ended. */
        private Call older = this;
        private Call newer = this;

        private Call(final CompletableFuture<?> answer, final long startNs)
        {
            this.answer = answer;
            this.startNs = startNs;
        }
    }

    CallTimeouts(final long timeout, final TimeUnit unit)
    {
        timeoutNs = unit.toNanos(timeout);
    }

    /** Starts timing a call. Unless {@link #end} follows in time, {@code answer} gets a {@link TimeoutException}. */
    synchronized Call begin(final CompletableFuture<?> answer)
    {
        final Call call = new Call(answer, System.nanoTime());
        call.older = sentinel.older;
        call.newer = sentinel;
        call.older.newer = call;
        sentinel.older = call;
        if (!isTimerSet)
        {
            setTimer(timeoutNs);
        }
        return call;
    }

    synchronized void end(final Call call)
    {
        if (call.older != null)
        {
            call.older.newer = call.newer;
            call.newer.older = call.older;
            // Clear the links, or a finished call that is still referenced would keep newer calls reachable.
            call.older = null;
            call.newer = null;
        }
    }

    private void setTimer(final long delayNs)
    {
        isTimerSet = true;
        CompletableFuture.delayedExecutor(delayNs, TimeUnit.NANOSECONDS, Runnable::run)
            .execute(() -> takeLate().forEach(call -> call.answer.completeExceptionally(new TimeoutException())));
    }

    private synchronized List<Call> takeLate()
    {
        final List<Call> late = new ArrayList<>();
        final long nowNs = System.nanoTime();
        Call oldest = sentinel.newer;
        while (oldest != sentinel && nowNs - oldest.startNs >= timeoutNs)
        {
            end(oldest);
            late.add(oldest);
            oldest = sentinel.newer;
        }
        isTimerSet = false;
        if (oldest != sentinel)
        {
            setTimer(oldest.startNs + timeoutNs - nowNs);
        }
        return late;
    }
}
