// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** Sets a timer with each command: its id, and in how many nanoseconds. Answers how many have rung. */
final class Alarm implements ReplicatedStateMachine
{
    private static final long CANCEL = -1;

    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);
    private Timers timers;
    private long rung;
    /** Changes with each id, and their order. */
    private long digest;

    static byte[] in(final long timerId, final long delayNs)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[2 * Long.BYTES]);
        command.putLong(0, timerId);
        command.putLong(Long.BYTES, delayNs);
        return command.byteArray();
    }

    static byte[] cancel(final long timerId)
    {
        return in(timerId, CANCEL);
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final long timerId = command.buffer().getLong(command.offset());
        final long delayNs = command.buffer().getLong(command.offset() + Long.BYTES);
        if (delayNs == CANCEL)
        {
            timers.cancel(timerId);
        }
        else
        {
            timers.schedule(timerId, command.timeNs() + delayNs);
        }
        answer(reply);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        rung++;
        digest = 31 * digest + timerId + timeNs;
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        answer(reply);
    }

    private void answer(final Reply reply)
    {
        answer.putLong(0, rung);
        reply.reply(answer, 0, Long.BYTES);
    }

    @Override
    public long digest()
    {
        return digest;
    }

    @Override
    public Snapshot snapshot()
    {
        final long rungThen = rung;
        final long digestThen = digest;
        return out ->
        {
            final DataOutputStream data = new DataOutputStream(out);
            data.writeLong(rungThen);
            data.writeLong(digestThen);
        };
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        rung = data.readLong();
        digest = data.readLong();
    }
}
