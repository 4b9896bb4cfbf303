// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.bench.system.Client;
import io.synod.bench.system.SubjectTurns;
import io.synod.node.SynodClient;

/** A benchmark client that appends commands to Synod through one connection and one {@link Appender}. */
final class SynodLoadClient implements Client, AckHandler
{
    private static final long CONNECT_NS = TimeUnit.MINUTES.toNanos(1);

    private final SynodClient client;
    private final Appender appender;
    /** Null for plain commands. */
    private final SubjectTurns turns;
    private long firstRequestId;
    private Acks acks = number ->
    {
        throw new IllegalStateException("command " + number + " was acknowledged and never offered");
    };

    SynodLoadClient(final SynodClient client)
    {
        this(client, null);
    }

    SynodLoadClient(final SynodClient client, final SubjectTurns turns)
    {
        this.client = client;
        this.turns = turns;
        appender = client.newAppender();
        final IdleStrategy idle = new YieldingIdleStrategy();
        final long deadlineNs = System.nanoTime() + CONNECT_NS;
        while (!appender.isConnected())
        {
            idle.idle(appender.poll(this));
            if (System.nanoTime() - deadlineNs >= 0)
            {
                final String obstacle = Appender.describe(appender.obstacle());
                client.close();
                throw new IllegalStateException("not connected after a minute: " + obstacle);
            }
        }
    }

    @Override
    public boolean offer(final long number, final DirectBuffer command, final int length)
    {
        final long requestId = turns == null ? appender.offer(command, 0, length) :
            appender.offerUnlessSubjectAfter(turns.expectedOf(number), turns.subjectOf(number), command, 0, length);
        if (requestId < 0)
        {
            return false;
        }
        if (number == 0)
        {
            firstRequestId = requestId;
        }
        return true;
    }

    @Override
    public int poll(final Acks listener)
    {
        acks = listener;
        return appender.poll(this);
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        if (turns != null)
        {
            turns.onAck(requestId - firstRequestId, sequence);
        }
        acks.onAck(requestId - firstRequestId);
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        throw new IllegalStateException("a command was refused: " + Appender.describe(reason));
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client);
    }
}
