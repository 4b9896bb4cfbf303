// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.StateLimit;

/**
 * Wraps a state machine's {@link StateLimit}. When the limit refuses a command, the leader appends a marker instead.
 * This class passes each such marker to {@code refusals}.
 */
record WatchedLimit(StateLimit limit, Consumer<ByteBuffer> refusals) implements StateLimit
{
    /** The heap is not simulated, and the reference instances belong to no member. */
    @Override
    public void onStart(final int memberId, final long heapBytes)
    {
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final DirectBuffer refusal = limit.refusalOf(buffer, offset, length);
        if (refusal != null)
        {
            refusals.accept(MachineInstance.copy(refusal, 0, refusal.capacity()));
        }
        return refusal;
    }

    @Override
    public byte[] ownCommand()
    {
        return limit.ownCommand();
    }

    @Override
    public String alarm()
    {
        return limit.alarm();
    }
}
