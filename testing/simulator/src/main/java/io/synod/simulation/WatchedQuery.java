// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;

/** Wraps a query to a state machine, and records whether the machine asks to defer its answer. */
final class WatchedQuery implements ReplicatedStateMachine.Query
{
    /** Whether the state machine asked to defer its answer, and whether that was granted. */
    enum Delay
    {
        NOT_WANTED, GRANTED, REFUSED
    }

    private final ReplicatedStateMachine.Query query;
    private final CallBuffer callBuffer;
    private Delay delay = Delay.NOT_WANTED;

    /**
     * Copies the query into a {@link CallBuffer}, which puts filler bytes before it to expose a state machine that
     * ignores the offset. {@code isMember} selects the filler, so that it differs between members and the {@link
     * Reference}'s instances.
     */
    WatchedQuery(final ReplicatedStateMachine.Query query, final boolean isMember)
    {
        this.query = query;
        callBuffer = new CallBuffer(isMember);
        callBuffer.begin(query.buffer(), query.offset(), query.length());
    }

    void endCall()
    {
        callBuffer.end();
    }

    Delay delay()
    {
        return delay;
    }

    @Override
    public boolean waitForChange()
    {
        delay = query.waitForChange() ? Delay.GRANTED : Delay.REFUSED;
        return delay == Delay.GRANTED;
    }

    @Override
    public long sequence()
    {
        return query.sequence();
    }

    @Override
    public long timeNs()
    {
        return query.timeNs();
    }

    @Override
    public DirectBuffer buffer()
    {
        return callBuffer.buffer;
    }

    /** The {@link CallBuffer} puts a prefix of the same length in front of the query. */
    @Override
    public int offset()
    {
        return query.length();
    }

    @Override
    public int length()
    {
        return query.length();
    }
}
