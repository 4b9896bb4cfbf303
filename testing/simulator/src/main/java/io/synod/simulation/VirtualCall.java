// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** One command or query as a state machine sees it, and its result. */
final class VirtualCall
    implements ReplicatedStateMachine.Command, ReplicatedStateMachine.Query, ReplicatedStateMachine.Reply
{
    /** The payload's offset. It is not 0, so that a state machine that ignores the offset fails. */
    private static final int OFFSET = 3;

    private final UnsafeBuffer buffer;
    private final VirtualEntry entry;
    private final boolean mayWait;
    private byte[] result;
    private boolean isDeferred;

    VirtualCall(final byte[] bytes, final VirtualEntry entry, final boolean mayWait)
    {
        buffer = new UnsafeBuffer(new byte[OFFSET + bytes.length]);
        buffer.putBytes(OFFSET, bytes);
        this.entry = entry;
        this.mayWait = mayWait;
    }

    byte[] result()
    {
        return result == null ? new byte[0] : result;
    }

    boolean isDeferred()
    {
        return isDeferred;
    }

    @Override
    public void reply(final DirectBuffer from, final int offset, final int length)
    {
        if (result != null || length > ReplicatedStateMachine.Reply.MAX_LENGTH)
        {
            throw new IllegalStateException("a result of " + length + " bytes is too long, or is not the first");
        }
        result = new byte[length];
        from.getBytes(offset, result);
    }

    @Override
    public boolean waitForChange()
    {
        isDeferred = mayWait;
        return mayWait;
    }

    @Override
    public long sequence()
    {
        return entry.sequence;
    }

    @Override
    public long timeNs()
    {
        return entry.timeNs;
    }

    @Override
    public long sessionId()
    {
        return entry.sessionId;
    }

    @Override
    public DirectBuffer buffer()
    {
        return buffer;
    }

    @Override
    public int offset()
    {
        return OFFSET;
    }

    @Override
    public int length()
    {
        return buffer.capacity() - OFFSET;
    }
}
