// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.synod.handle.CloseWait;

/**
 * The first step of closing a log or a producer: waits for the commands that are queued now, and counts the ones that
 * the application would otherwise lose unnoticed.
 */
final class FinalFlush
{
    /** The wait without a leader, if the application gets every failure through a callback or a waiting thread. */
    private static final long HANDLED_STALL_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClientContext context;
    private final List<AppendFuture<?>> pending = new ArrayList<>();

    FinalFlush(final ClientContext context, final List<CommandLedger> ledgers)
    {
        this.context = context;
        ledgers.forEach(ledger -> pending.addAll(ledger.pending()));
    }

    /** Waits, even if the thread is interrupted. Returns an action that throws if commands were not stored. */
    Runnable run(final Predicate<Gap> isOwn)
    {
        pending.removeIf(AppendFuture::isOver);
        if (context.canWait())
        {
            await();
        }
        final List<AppendFuture<?>> lost = pending.stream().filter(future -> !future.attention.isHandled()).toList();
        final String waitCause = lost.isEmpty() ? "" : lost.get(0).attention.waitCause().text();
        final List<Gap> gaps = context.unseenGaps.stream().filter(isOwn).toList();
        final long failed = gaps.stream().mapToLong(Gap::count).sum();
        // Report each command once.
        pending.forEach(future -> future.attention.onGivenUp());
        gaps.forEach(Gap::see);
        return () -> CloseWait.report(lost.size(), waitCause, failed, gaps.isEmpty() ? null : gaps.get(0).cause);
    }

    private void await()
    {
        final CloseWait wait = new CloseWait(context.loop.nanoTime());
        context.onWaiting(1);
        try
        {
            context.loop.await(() -> !continues(wait, context.loop.nanoTime()), Long.MAX_VALUE);
        }
        finally
        {
            context.onWaiting(-1);
        }
    }

    private boolean continues(final CloseWait wait, final long nowNs)
    {
        pending.removeIf(AppendFuture::isOver);
        return wait.continues(pending.size(), nowNs) &&
            (wait.stalledNs(nowNs) < HANDLED_STALL_NS || pending.stream().anyMatch(this::isAwaited));
    }

    private boolean isAwaited(final AppendFuture<?> future)
    {
        return !future.attention.isHandled() || !future.attention.waitCause().isObstacle();
    }
}
