// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

import io.synod.failure.Reason;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.ClientProcess;
import io.synod.simulator.cluster.SimApplication;
import io.synod.simulator.cluster.WholeClient;
import io.synod.support.Causes;

/**
 * Appends numbered commands through the futures of a production client. Checks that the futures complete in order and
 * with their commands' sequences, and that none succeeds behind a failure that the application could not have seen.
 */
final class SimFutures
{
    private static final int MAX_WAITING = 6;

    /** {@code firstOpen} is the oldest command that had no outcome when this one was appended. */
    private record Request(long command, long firstOpen, CompletableFuture<Long> future)
    {
    }

    private final SimApplication application;
    private final OrderChecker order;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private long lastFailed;

    SimFutures(final SimApplication application)
    {
        this.application = application;
        order = application.clients.order;
    }

    void append(final long command, final byte[] bytes)
    {
        if (waiting.size() < MAX_WAITING)
        {
            final long firstOpen = waiting.stream().filter(other -> !other.future.isDone())
                .mapToLong(Request::command).findFirst().orElse(command);
            final Request request = new Request(command, firstOpen, application.client.log().appendAsync(bytes));
            final ClientProcess process = application.process;
            waiting.add(request);
            final CompletableFuture<Long> unused = request.future
                .whenComplete((sequence, failure) -> process.after(0, () -> onOutcome(request, sequence, failure)));
        }
    }

    private void onOutcome(final Request request, final Long sequence, final Throwable failure)
    {
        final long command = request.command;
        WholeClient.checkExpected(failure);
        if (failure == null)
        {
            Violation.check(waiting.getFirst().command == command, "I14",
                "the future of command {} completed before that of command {}", command, waiting.getFirst().command);
            Violation.check(lastFailed < request.firstOpen, "I14",
                "command {} succeeded, although command {} before it has failed", command, lastFailed);
            order.onAcknowledged(command, sequence);
        }
        else
        {
            Violation.check(!Causes.hasReason(failure, Reason.AFTER_GAP) || !order.isInOrder(command), "I14",
                "command {} is in the log, but its future says that it was not sent", command);
            lastFailed = Math.max(lastFailed, command);
        }
        waiting.remove(request);
    }

    boolean isIdle()
    {
        return waiting.isEmpty();
    }
}
