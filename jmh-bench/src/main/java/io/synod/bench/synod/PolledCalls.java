// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.Appender;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.Querier;

/** Requests whose responses the sending thread polls for. */
abstract class PolledCalls implements Calls
{
    private final IdleStrategy idle = new YieldingIdleStrategy();
    private final AutoCloseable source;
    final DirectBuffer text;
    private int waiting;

    private PolledCalls(final AutoCloseable source, final byte[] text)
    {
        this.source = source;
        this.text = new UnsafeBuffer(text);
    }

    /** Returns false under back pressure. */
    abstract boolean offer();

    abstract int poll();

    final void onAnswer()
    {
        waiting--;
    }

    @Override
    public final void send(final int window)
    {
        while (!offer())
        {
            idle.idle(poll());
        }
        waiting++;
        while (waiting >= window)
        {
            idle.idle(poll());
        }
    }

    @Override
    public final void await()
    {
        while (waiting > 0)
        {
            idle.idle(poll());
        }
    }

    @Override
    public final void close()
    {
        CloseHelper.close(source);
    }

    static Calls ofCommands(final OrderedLog log, final byte[] command)
    {
        final Appender appender = log.newAppender();
        return new PolledCalls(appender, command)
        {
            @Override
            boolean offer()
            {
                return appender.offer(text, 0, text.capacity()) > 0;
            }

            @Override
            int poll()
            {
                return appender.poll((requestId, sequence, durability) -> onAnswer());
            }
        };
    }

    static Calls ofQueries(final OrderedLog log, final byte[] query, final Consistency consistency)
    {
        final Querier querier = log.newQuerier();
        return new PolledCalls(querier, query)
        {
            @Override
            boolean offer()
            {
                return querier.ask(text, 0, text.capacity(), consistency) > 0;
            }

            @Override
            int poll()
            {
                return querier.poll((queryId, sequence, buffer, offset, length) -> onAnswer());
            }
        };
    }
}
