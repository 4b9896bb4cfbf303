// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.util.Objects;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * A command, a timer, a restore or an activation, as delivered to state machines. {@code bytes} is null unless it is a
 * command, and {@code activation} is null unless it is an activation.
 */
record Event(
    long sequence,
    long sessionId,
    long timerId,
    long timeNs,
    DirectBuffer bytes,
    boolean isRestored,
    CallBuffer callBuffer,
    Activation activation)
    implements ReplicatedStateMachine.Command
{
    /** The activation of a version of the state machine with this key. */
    record Activation(long key, int version, ByteBuffer schema)
    {
    }

    static Event ofActivation(final long key, final int version, final byte[] schema, final long timeNs)
    {
        return new Event(0, 0, 0, timeNs, null, false, null, new Activation(key, version, ByteBuffer.wrap(schema)));
    }

    static Event of(final ReplicatedStateMachine.Command command)
    {
        final byte[] copy = MachineInstance.copy(command.buffer(), command.offset(), command.length()).array();
        return new Event(command.sequence(), command.sessionId(), 0, command.timeNs(), new UnsafeBuffer(copy), false,
            new CallBuffer(false), null);
    }

    static Event ofTimer(final long timerId, final long timeNs)
    {
        return new Event(0, 0, timerId, timeNs, null, false, null, null);
    }

    static Event ofRestored(final long timeNs)
    {
        return new Event(0, 0, 0, timeNs, null, true, null, null);
    }

    boolean isCommand()
    {
        return bytes != null;
    }

    boolean isSame(final Event other)
    {
        return isRestored == other.isRestored && sequence == other.sequence && sessionId == other.sessionId &&
            timerId == other.timerId && timeNs == other.timeNs && Objects.equals(activation, other.activation) &&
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
