// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.AckHandler;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.Querier;

/** Sends benchmark requests through the polling API. The sending thread also polls for the responses. */
final class PolledCalls implements Calls
{
    private final IdleStrategy idle = new YieldingIdleStrategy();
    private final AutoCloseable source;
    /** Offers one request, and returns false under back pressure. */
    private final BooleanSupplier offer;
    private final IntSupplier poll;
    private int waiting;

    PolledCalls(final Appender appender, final byte[] command)
    {
        final DirectBuffer bytes = new UnsafeBuffer(command);
        final AckHandler onAck = (requestId, sequence, durability) -> waiting--;
        source = appender;
        offer = () -> appender.offer(bytes, 0, bytes.capacity()) > 0;
        poll = () -> appender.poll(onAck);
    }

    PolledCalls(final Querier querier, final byte[] query, final Consistency consistency)
    {
        final DirectBuffer bytes = new UnsafeBuffer(query);
        final AnswerHandler onAnswer = (queryId, sequence, buffer, offset, length) -> waiting--;
        source = querier;
        offer = () -> querier.ask(bytes, 0, bytes.capacity(), consistency) > 0;
        poll = () -> querier.poll(onAnswer);
    }

    @Override
    public final void send(final int window)
    {
        while (!offer.getAsBoolean())
        {
            idle.idle(poll.getAsInt());
        }
        waiting++;
        while (waiting >= window)
        {
            idle.idle(poll.getAsInt());
        }
    }

    @Override
    public final void await()
    {
        while (waiting > 0)
        {
            idle.idle(poll.getAsInt());
        }
    }

    @Override
    public final void close()
    {
        CloseHelper.close(source);
    }
}
