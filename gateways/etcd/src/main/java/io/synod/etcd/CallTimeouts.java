// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Ends calls that wait too long, all after the same time. {@link CompletableFuture#orTimeout} would wake a thread for
 * each call; here one wakes up only when the time of the oldest call may be over.
 */
final class CallTimeouts
{
    private final long timeoutNs;
    /** Before the oldest call, and after the newest. */
    private final Call sentinel = new Call(null, 0);
    private boolean isTimerSet;

    /** A call that waits for its answer. */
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

    /**
     * A call begins. If it takes too long, its answer fails with a {@link TimeoutException}. Pass the result to
     * {@link #end}.
     */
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

    /** The call was answered. */
    synchronized void end(final Call call)
    {
        if (call.older != null)
        {
            call.older.newer = call.newer;
            call.newer.older = call.older;
            // An old call that kept the newer ones would keep them from the garbage collector.
            call.older = null;
            call.newer = null;
        }
    }

    private void setTimer(final long delayNs)
    {
        isTimerSet = true;
        CompletableFuture.delayedExecutor(delayNs, TimeUnit.NANOSECONDS, Runnable::run).execute(this::endLate);
    }

    private void endLate()
    {
        for (final Call call : takeLate())
        {
            call.answer.completeExceptionally(new TimeoutException());
        }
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
