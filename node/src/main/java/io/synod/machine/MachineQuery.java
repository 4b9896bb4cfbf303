// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.transport.client.MachineMethod;

/** Passes queries to a state machine, on the thread that applies commands. */
public final class MachineQuery implements ReplicatedStateMachine.Query
{
    private final ReplicatedStateMachine machine;
    private final Applier applier;
    private final DigestHistory digests;
    /** A view that ends where the query ends, and is emptied after the call, as in {@link AppliedCommand}. */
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

    @Override
    public boolean waitForChange()
    {
        isWaiting = mayWait;
        return mayWait;
    }

    /**
     * Passes a query to the machine. If the machine replies, the result goes to {@code reply}.
     *
     * @return false if the machine has deferred the query. The caller must then repeat it when the state has changed.
     * @throws RuntimeException if the machine throws it.
     */
    public boolean ask(
        final DirectBuffer buffer,
        final int newOffset,
        final int newLength,
        final boolean isWaitAllowed,
        final ReplicatedStateMachine.Reply reply)
    {
        bytes.wrap(buffer, 0, newOffset + newLength);
        offset = newOffset;
        length = newLength;
        mayWait = isWaitAllowed;
        isWaiting = false;
        try
        {
            applier.calls().enter(MachineMethod.ON_QUERY);
            machine.onQuery(this, reply);
        }
        finally
        {
            applier.calls().exit();
            mayWait = false;
        }
        bytes.wrap(bytes, 0, 0);
        return !isWaiting;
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
