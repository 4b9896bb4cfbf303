// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** A command, a timer or a restore, as delivered to state machines. {@code bytes} is null unless it is a command. */
record Event(
    long sequence,
    long sessionId,
    long timerId,
    long timeNs,
    DirectBuffer bytes,
    boolean isRestored,
    CallBuffer callBuffer)
    implements ReplicatedStateMachine.Command
{
    static Event of(final ReplicatedStateMachine.Command command)
    {
        final byte[] copy = MachineInstance.copy(command.buffer(), command.offset(), command.length()).array();
        return new Event(command.sequence(), command.sessionId(), 0, command.timeNs(), new UnsafeBuffer(copy), false,
            new CallBuffer(false));
    }

    static Event ofTimer(final long timerId, final long timeNs)
    {
        return new Event(0, 0, timerId, timeNs, null, false, null);
    }

    static Event ofRestored(final long timeNs)
    {
        return new Event(0, 0, 0, timeNs, null, true, null);
    }

    boolean isCommand()
    {
        return bytes != null;
    }

    boolean isSame(final Event other)
    {
        return isRestored == other.isRestored && sequence == other.sequence && sessionId == other.sessionId &&
            timerId == other.timerId && timeNs == other.timeNs &&
            (bytes == null ? other.bytes == null : bytes.equals(other.bytes));
    }

    @Override
    public DirectBuffer buffer()
    {
        return callBuffer.buffer;
    }

    @Override
    public int offset()
    {
        return bytes.capacity();
    }

    @Override
    public int length()
    {
        return bytes.capacity();
    }
}
