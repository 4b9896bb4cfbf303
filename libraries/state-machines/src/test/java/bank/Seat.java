// SPDX-License-Identifier: Apache-2.0
package bank;

import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** A seat that can be reserved for ten seconds. A command returns 1 if its client now holds the seat. */
public class Seat implements ReplicatedStateMachine
{
    private static final long END_OF_RESERVATION = 1;

    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[1]);
    private Timers timers;
    private long client;                                              // 0 if the seat is free

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        if (client == 0)
        {
            client = command.sessionId();
            timers.schedule(END_OF_RESERVATION, command.timeNs() + TimeUnit.SECONDS.toNanos(10));
        }
        answer.putByte(0, (byte)(client == command.sessionId() ? 1 : 0));
        reply.reply(answer, 0, 1);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)        // between the same two commands on every member
    {
        client = 0;
    }

    @Override
    public long digest()
    {
        return client;
    }
}
