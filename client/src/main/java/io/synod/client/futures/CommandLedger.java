// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.lang.System.Logger.Level;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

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
        volatile long count;
        /** There can be several, because an earlier command may fail after a later one. Copied on write. */
        private final AtomicReference<Gap[]> gaps = new AtomicReference<>(new Gap[0]);

        private void add(final Gap gap)
        {
            gaps.updateAndGet(old ->
                Stream.concat(Arrays.stream(old).filter(each -> !each.isSeen()), Stream.of(gap)).toArray(Gap[]::new));
        }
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
        if (request.series == null)
        {
            request.series = series.get().get();
        }
        request.ordinal = request.series.count + 1;
        request.series.count = request.ordinal;
    }

    /** Whether this thread's next command would pass a gap. */
    boolean hasUnseenGap()
    {
        for (final Gap gap : series.get().get().gaps.get())
        {
            if (!gap.isSeen())
            {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns a gap that the application had not seen when it handed this command over, preferably one that is still
     * unseen; null if there is none.
     */
    static Gap gapBefore(final Request<?> request)
    {
        if (request.series == null)
        {
            return null;
        }
        Gap found = null;
        for (final Gap gap : request.series.gaps.get())
        {
            if (stops(gap, request) && (found == null || found.isSeen()))
            {
                found = gap;
            }
        }
        return found;
    }

    private static boolean stops(final Gap gap, final Request<?> request)
    {
        return gap.precedes(request) && (!request.isNumbered() || usesUpNumber(gap.cause));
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
            gap = new Gap(this, request, failure, context.unseenGaps);
            request.series.add(gap);
        }
        final List<Gap> revealed = Stream.concat(Stream.of(gap),
            Arrays.stream(request.series.gaps.get()).filter(each -> stops(each, request))).toList();
        request.future.attention.joinGaps(revealed);
        if (request.future.isRead())
        {
            revealed.forEach(Gap::see);
        }
        if (gap.add() == 2 && !gap.isSeen())
        {
            final RuntimeException cause = gap.cause;
            context.loop.runInBackground(() -> System.getLogger("io.synod").log(Level.WARNING, "a command has " +
                "failed, and later commands of its thread fail too until the application checks one of their " +
                "futures: " + cause));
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
