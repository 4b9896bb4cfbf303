// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.lang.System.Logger.Level;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.synod.ConflictException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/**
 * Keeps the application's commands for one log or producer from being lost unnoticed. It lists those without an outcome
 * for {@code close}, and fails a thread's later commands until the application has seen a {@link Gap} in them. It
 * outlasts faults of the connection. Thread-safe.
 */
final class CommandLedger
{
    /** The commands of one thread, whose order the application knows. */
    static final class Series
    {
        /** Written only by that thread. */
        private long count;
        private volatile Gap gap;
    }

    private final ClientContext context;
    private final Queue<AppendFuture<?>> pending = new ConcurrentLinkedQueue<>();
    /** A thread refers to its series weakly, or it would keep Synod's class loader alive after the client is gone. */
    private final ThreadLocal<Reference<Series>> series = ThreadLocal.withInitial(this::newSeries);
    /** Keeps each series for as long as its thread exists. Only a thread's first command locks it. */
    private final Map<Thread, Series> owners = Collections.synchronizedMap(new WeakHashMap<>());

    CommandLedger(final ClientContext context)
    {
        this.context = context;
    }

    private Reference<Series> newSeries()
    {
        return new WeakReference<>(owners.computeIfAbsent(Thread.currentThread(), thread -> new Series()));
    }

    /** Called by the thread that hands the command over. */
    void onAdded(final Request<?> request)
    {
        number(request);
        if (request.series != null)
        {
            pending.add(request.future);
        }
    }

    /** For a command that fails as it is handed over. It is not listed, because removing it would search the list. */
    void onRefused(final Request<?> request, final RuntimeException failure)
    {
        number(request);
        onFailure(request, failure);
    }

    private void number(final Request<?> request)
    {
        if (!request.isApplicationsCommand())
        {
            return;
        }
        request.series = series.get().get();
        request.ordinal = ++request.series.count;
        final Gap gap = request.series.gap;
        request.seenGap = gap != null && gap.isSeen() ? gap : null;
    }

    /** Whether this thread's next command would pass a gap. */
    boolean hasUnseenGap()
    {
        final Gap gap = series.get().get().gap;
        return gap != null && !gap.isSeen();
    }

    /** Returns the gap that the application had not seen when it handed this command over; null if there is none. */
    static Gap gapBefore(final Request<?> request)
    {
        final Gap gap = request.series == null ? null : request.series.gap;
        return gap != null && gap != request.seenGap && gap.ordinal < request.ordinal &&
            (!request.isNumbered() || usesUpNumber(gap.cause)) ? gap : null;
    }

    /** After any other failure, a producer's later commands succeed only once the failed number is stored. */
    private static boolean usesUpNumber(final RuntimeException failure)
    {
        return Causes.hasReason(failure, Reason.NOT_PERMITTED) || Causes.hasReason(failure, Reason.LIMIT_REACHED);
    }

    void onOutcome(final Request<?> request)
    {
        if (request.series != null)
        {
            pending.remove(request.future);
        }
    }

    /** Call this before the future fails. */
    void onFailure(final Request<?> request, final RuntimeException failure)
    {
        if (request.series == null || !leavesGap(failure))
        {
            return;
        }
        Gap gap = gapBefore(request);
        if (gap == null && request.future.isRead())
        {
            return;
        }
        if (gap == null)
        {
            gap = new Gap(this, request.ordinal, failure, context.unseenGaps);
            request.series.gap = gap;
        }
        request.future.attention.joinGap(gap);
        if (request.future.isRead())
        {
            gap.see();
        }
        if (gap.add() == 2 && !gap.isSeen())
        {
            System.getLogger("io.synod").log(Level.WARNING, "a command has failed, and later commands of its thread " +
                "fail too until the application checks one of their futures: " + gap.cause);
        }
    }

    /** A failed condition is a result, and a command without a result is in the log. */
    private static boolean leavesGap(final RuntimeException failure)
    {
        final Reason reason = Causes.reasonOf(failure);
        return !(failure instanceof ConflictException) && reason != Reason.CONDITION_TOO_OLD &&
            reason != Reason.INVALID_POSITION && reason != Reason.RESULT_LOST && reason != Reason.SKIPPED;
    }

    List<AppendFuture<?>> pending()
    {
        return List.copyOf(pending);
    }
}
