// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.transport.client.BatchCursor;

/**
 * The command passed to a state machine: a view of the cursor's current command. Its buffer ends with the command, and
 * is emptied after the call. A machine that reads past the end, or after the call, therefore fails at once instead of
 * diverging between members.
 */
final class AppliedCommand implements ReplicatedStateMachine.Command
{
    private final BatchCursor batch;
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private long timeNs;

    AppliedCommand(final BatchCursor batch)
    {
        this.batch = batch;
    }

    /** Points this view at the cursor's current command, and sets the command's replicated time. */
    AppliedCommand at(final long newTimeNs)
    {
        timeNs = newTimeNs;
        bytes.wrap(batch.buffer(), 0, batch.offset() + batch.length());
        return this;
    }

    void endCall()
    {
        bytes.wrap(bytes, 0, 0);
    }

    @Override
    public long sequence()
    {
        return batch.sequence();
    }

    @Override
    public long timeNs()
    {
        return timeNs;
    }

    @Override
    public long sessionId()
    {
        return batch.sessionId();
    }

    @Override
    public DirectBuffer buffer()
    {
        return bytes;
    }

    @Override
    public int offset()
    {
        return batch.offset();
    }

    @Override
    public int length()
    {
        return batch.length();
    }
}
