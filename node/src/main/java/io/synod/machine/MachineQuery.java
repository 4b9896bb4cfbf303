// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** Passes queries to a state machine, on the thread that applies commands. */
public final class MachineQuery implements ReplicatedStateMachine.Query
{
    private final ReplicatedStateMachine machine;
    private final Applier applier;
    private final DigestHistory digests;
    /** Ends with the query, and is emptied after the call, as for commands. */
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private int offset;
    private int length;
    private boolean mayWait;
    private boolean isWaiting;

    public MachineQuery(final ReplicatedStateMachine machine, final Applier applier, final DigestHistory digests)
    {
        this.machine = machine;
        this.applier = applier;
        this.digests = digests;
    }

    /**
     * As {@link #ask}, but lets the query wait if the machine wants that. Returns false if the query is to be asked
     * again when the state has changed.
     *
     * @throws RuntimeException if the machine throws it.
     */
    public boolean askOrWait(
        final DirectBuffer buffer,
        final int newOffset,
        final int newLength,
        final ReplicatedStateMachine.Reply reply)
    {
        mayWait = true;
        isWaiting = false;
        try
        {
            ask(buffer, newOffset, newLength, reply);
        }
        finally
        {
            mayWait = false;
        }
        return !isWaiting;
    }

    @Override
    public boolean waitForChange()
    {
        isWaiting = mayWait;
        return mayWait;
    }

    /**
     * Passes a query to the machine, whose reply, if it gives one, goes to {@code reply}.
     *
     * @throws RuntimeException if the machine throws it.
     */
    public void ask(
        final DirectBuffer buffer,
        final int newOffset,
        final int newLength,
        final ReplicatedStateMachine.Reply reply)
    {
        bytes.wrap(buffer, 0, newOffset + newLength);
        offset = newOffset;
        length = newLength;
        machine.onQuery(this, reply);
        bytes.wrap(bytes, 0, 0);
    }

    @Override
    public long sequence()
    {
        return digests.lastSequence();
    }

    @Override
    public long timeNs()
    {
        return applier.timeNs();
    }

    @Override
    public DirectBuffer buffer()
    {
        return bytes;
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
}
