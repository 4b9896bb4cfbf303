// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;

/** A reusable view of a command or query without its prefix, which names the state machine that it is for. */
final class Addressed implements ReplicatedStateMachine.Command, ReplicatedStateMachine.Query
{
    private long sequence;
    private long timeNs;
    private long sessionId;
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private ReplicatedStateMachine.Query query;

    Addressed wrap(final ReplicatedStateMachine.Command command)
    {
        sequence = command.sequence();
        timeNs = command.timeNs();
        sessionId = command.sessionId();
        return wrap(command.buffer(), command.offset(), command.length());
    }

    Addressed wrap(final ReplicatedStateMachine.Query newQuery)
    {
        query = newQuery;
        sequence = newQuery.sequence();
        timeNs = newQuery.timeNs();
        sessionId = 0;
        return wrap(newQuery.buffer(), newQuery.offset(), newQuery.length());
    }

    private Addressed wrap(final DirectBuffer addressed, final int from, final int bytes)
    {
        buffer = addressed;
        offset = from + MachineName.PREFIX_LENGTH;
        length = bytes - MachineName.PREFIX_LENGTH;
        return this;
    }

    @Override
    public long sequence()
    {
        return sequence;
    }

    @Override
    public long timeNs()
    {
        return timeNs;
    }

    @Override
    public long sessionId()
    {
        return sessionId;
    }

    @Override
    public DirectBuffer buffer()
    {
        return buffer;
    }

    @Override
    public int offset()
    {
        return offset;
    }

    @Override
    public int length()
    {
        return length;
    }

    @Override
    public boolean waitForChange()
    {
        return query.waitForChange();
    }
}
