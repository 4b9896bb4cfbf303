// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.protocol.ConfigException;
import io.synod.tools.data.Latencies;
import io.synod.tools.data.Pacer;

/** Appends commands at a given rate, and records their outcomes. Not thread-safe. */
final class Load implements AckHandler
{
    private static final int MAX_BATCH = 64;

    private final Appender appender;
    private final DemoInput source;
    final Pacer pacer;
    final Ledger ledger = new Ledger();
    final Latencies latencies = new Latencies();
    final Latencies recentLatencies = new Latencies();
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private byte[] next;
    /** A command in addition to those of the source; null if there is none, or it has been offered. */
    private byte[] extra;
    private long nowNs;
    private long ackedNs;
    private boolean isEnding;

    Load(final Appender appender, final DemoInput source, final Pacer pacer)
    {
        this.appender = appender;
        this.source = source;
        this.pacer = pacer;
    }

    void addExtra(final byte[] command)
    {
        extra = command;
    }

    long ackedNs()
    {
        return ackedNs;
    }

    /** Stops offering commands. Those already offered are still acknowledged. */
    void end()
    {
        isEnding = true;
    }

    /** Whether the load has ended with a command that was taken from the source but not offered. */
    boolean isCutShort()
    {
        return isEnding && next != null;
    }

    boolean isAllOffered()
    {
        return extra == null && (isEnding || next == null && source.isEnded());
    }

    /** Whether a command is waiting because the appender applies back-pressure. */
    boolean isBackPressured()
    {
        return next != null && !isEnding || extra != null;
    }

    boolean isDone()
    {
        return isAllOffered() && ledger.pending() == 0;
    }

    int step(final long now)
    {
        nowNs = now;
        int workCount = appender.poll(this);
        for (int i = 0; i < MAX_BATCH && !isEnding && pacer.dueNs(nowNs) <= nowNs && offerNext(pacer.dueNs(nowNs)); i++)
        {
            pacer.take();
            workCount++;
        }
        if (extra != null && offer(extra, nowNs))
        {
            extra = null;
            workCount++;
        }
        return workCount;
    }

    private boolean offerNext(final long dueNs)
    {
        if (next == null)
        {
            next = source.next();
        }
        if (next == null || !offer(next, dueNs))
        {
            return false;
        }
        next = null;
        return true;
    }

    private boolean offer(final byte[] command, final long dueNs)
    {
        buffer.wrap(command);
        final long requestId = appender.offer(buffer, 0, command.length);
        if (requestId == Appender.TOO_LONG)
        {
            throw new ConfigException("a line of " + command.length + " bytes is too long for a command: at most " +
                appender.maxCommandLength());
        }
        if (requestId <= 0)
        {
            return false;
        }
        ledger.offer(requestId, Ledger.hash(buffer, 0, command.length), dueNs);
        return true;
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        ledger.acknowledge(requestId, sequence);
        ackedNs = nowNs;
        latencies.add(nowNs - ledger.dueNs(requestId));
        recentLatencies.add(nowNs - ledger.dueNs(requestId));
    }

    @Override
    public void onUnknown(final long requestId)
    {
        ledger.markUnknown(requestId);
    }
}
