// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.synod.failure.Reason;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.ClientProcess;
import io.synod.simulator.cluster.SimApplication;
import io.synod.simulator.cluster.WholeClient;
import io.synod.simulator.plan.SimRandom;
import io.synod.support.Causes;

/**
 * Appends numbered commands through the futures of a production client. Checks that the futures complete in order and
 * with their commands' sequences, and that none succeeds behind a failure that the application could not have seen.
 */
final class SimFutures
{
    private static final double READ_CHANCE = 0.3;

    /**
     * A command, and what the application knew when it appended it.
     *
     * @param firstOpen   the oldest command after {@code seenThrough} that had no outcome.
     * @param seenThrough the last command that was appended before the application last saw a failure.
     * @param lastUnread  the last command with an outcome that the application had not read; 0 if there was none.
     */
    private record Request(
        long command, long firstOpen, long seenThrough, long lastUnread, CompletableFuture<Long> future)
    {
    }

    private final SimApplication application;
    private final SimRandom random;
    private final OrderChecker order;
    /** Whether the application reads its futures only now and then, instead of giving them callbacks. */
    private final boolean isLazy;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private final NavigableSet<Long> failed = new TreeSet<>();
    private long lastAppended;
    private long seenThrough;

    SimFutures(final SimApplication application, final SimRandom random)
    {
        this.application = application;
        this.random = random;
        order = application.clients.order;
        isLazy = random.chance(0.5);
    }

    void append(final long command, final byte[] bytes, final int window)
    {
        if (waiting.stream().filter(other -> !other.future.isDone()).count() >= window)
        {
            return;
        }
        // A command that was appended behind a gap fails even after the gap was seen, but stops no later ones.
        final long firstOpen = waiting.stream().filter(other -> !other.future.isDone() && other.command > seenThrough)
            .mapToLong(Request::command).findFirst().orElse(command);
        final long lastUnread = waiting.stream().filter(other -> isLazy && other.future.isDone())
            .mapToLong(Request::command).max().orElse(0);
        final Request request =
            new Request(command, firstOpen, seenThrough, lastUnread, application.client.log().appendAsync(bytes));
        lastAppended = command;
        waiting.add(request);
        if (!isLazy)
        {
            final ClientProcess process = application.process;
            final CompletableFuture<Long> unused = request.future
                .whenComplete((sequence, failure) -> process.after(0, () -> onOutcome(request, sequence, failure)));
        }
    }

    void poll()
    {
        final boolean reads = isLazy && (application.isDone || random.chance(READ_CHANCE));
        while (reads && !waiting.isEmpty() && waiting.getFirst().future.isDone())
        {
            final Request request = waiting.getFirst();
            try
            {
                onOutcome(request, request.future.join(), null);
            }
            catch (final CompletionException ex)
            {
                seenThrough = lastAppended;
                onOutcome(request, null, ex);
            }
        }
    }

    private void onOutcome(final Request request, final Long sequence, final Throwable failure)
    {
        final long command = request.command;
        WholeClient.checkExpected(failure);
        final Long unseen = failed.higher(request.seenThrough);
        Violation.check(unseen == null || unseen > request.lastUnread || !order.isInOrder(command), "I14",
            "command {} is in the log, although it was appended behind a failure that nobody had seen", command);
        if (failure == null)
        {
            Violation.check(waiting.getFirst().command == command, "I14",
                "the future of command {} completed before that of command {}", command, waiting.getFirst().command);
            Violation.check(failed.ceiling(request.firstOpen) == null, "I14",
                "command {} succeeded, although a command before it has failed", command);
            order.onAcknowledged(command, sequence);
        }
        else
        {
            Violation.check(!Causes.hasReason(failure, Reason.AFTER_GAP) || !order.isInOrder(command), "I14",
                "command {} is in the log, but its future says that it was not sent", command);
            failed.add(command);
        }
        waiting.remove(request);
    }

    boolean isIdle()
    {
        return waiting.isEmpty();
    }
}
