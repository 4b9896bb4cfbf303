// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * A lock that is lent for a time. A command has the owner and the nanoseconds, 0 to give it back, and is answered with
 * whoever has the lock then.
 */
final class Lock implements ReplicatedStateMachine
{
    private static final long NOBODY = 0;
    private static final long EXPIRY = 1;

    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);
    private Timers timers;
    private long owner = NOBODY;

    static byte[] lend(final long owner, final long durationNs)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[2 * Long.BYTES]);
        command.putLong(0, owner);
        command.putLong(Long.BYTES, durationNs);
        return command.byteArray();
    }

    static long ownerIn(final byte[] answer)
    {
        return new UnsafeBuffer(answer).getLong(0);
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final long asking = command.buffer().getLong(command.offset());
        final long durationNs = command.buffer().getLong(command.offset() + Long.BYTES);
        if (durationNs > 0 && (owner == NOBODY || owner == asking))
        {
            owner = asking;
            timers.schedule(EXPIRY, command.timeNs() + durationNs);
        }
        else if (durationNs == 0 && owner == asking)
        {
            owner = NOBODY;
            timers.cancel(EXPIRY);
        }
        answer.putLong(0, owner);
        reply.reply(answer, 0, Long.BYTES);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        owner = NOBODY;
    }

    @Override
    public long digest()
    {
        return owner;
    }

    @Override
    public Snapshot snapshot()
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        copy.putLong(0, Long.reverseBytes(owner));
        return out -> out.write(copy.byteArray());
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        owner = new DataInputStream(in).readLong();
    }
}
