// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayDeque;
import java.util.Deque;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimApplication;

/** Appends numbered commands through a production {@link Appender}, and checks that each has one outcome, in order. */
final class SimAppender implements AckHandler
{
    private record Request(long requestId, long command)
    {
    }

    private final Appender appender;
    private final OrderChecker order;
    private final Deque<Request> waiting = new ArrayDeque<>();
    /** The last request that was offered before an earlier one got an unknown outcome. */
    private long behindGapThrough;

    SimAppender(final SimApplication application)
    {
        appender = application.client.log().newAppender();
        order = application.clients.order;
    }

    void append(final long command, final byte[] bytes, final int window)
    {
        final long requestId = waiting.size() < window ? appender.offer(new UnsafeBuffer(bytes), 0, bytes.length) : 0;
        if (requestId > 0)
        {
            waiting.add(new Request(requestId, command));
        }
    }

    void poll()
    {
        appender.poll(this);
        Violation.check(appender.inFlight() == waiting.size(), "I14",
            "an appender counts {} requests in flight, but {} have no outcome yet", appender.inFlight(),
            waiting.size());
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        Violation.check(requestId > behindGapThrough, "I14",
            "an appender has stored request {}, which was offered before the application saw a gap", requestId);
        order.onAcknowledged(next(requestId), sequence);
    }

    @Override
    public void onUnknown(final long requestId)
    {
        next(requestId);
        behindGapThrough = waiting.isEmpty() ? requestId : waiting.getLast().requestId;
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        final long command = next(requestId);
        Violation.check(reason == Appender.AFTER_GAP && requestId <= behindGapThrough && !order.isInOrder(command),
            "I14", "command {} was refused with the code {}, but it is in the log or follows no gap", command, reason);
    }

    private long next(final long requestId)
    {
        final Request request = waiting.poll();
        Violation.check(request != null && request.requestId == requestId, "I14",
            "an appender got the outcome of request {} out of order", requestId);
        return request.command;
    }

    boolean isIdle()
    {
        return waiting.isEmpty();
    }
}
