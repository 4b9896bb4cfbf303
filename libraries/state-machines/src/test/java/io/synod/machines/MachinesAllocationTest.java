// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Several machines on a log cost no garbage: not a byte in 200,000 commands with timers, once warm. */
class MachinesAllocationTest implements ReplicatedStateMachine.Timers
{
    private static final int COMMANDS = 200_000;

    private final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private final StateMachines machines = new StateMachines()
        .add("one", new Ticking()).add("two", new Ticking()).add("three", new Ticking());
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[16]);
    private final DirectLog.Message command = DirectLog.Message.of(1, buffer);
    private long replies;
    private long lastTimer;

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        lastTimer = timerId;
    }

    @Override
    public void cancel(final long timerId)
    {
        lastTimer = 0;
    }

    private long allocatedBy(final MachineName[] names)
    {
        final ReplicatedStateMachine.Reply reply = (answer, offset, length) -> replies++;
        final long thread = Thread.currentThread().getId();
        final long before = threads.getThreadAllocatedBytes(thread);
        long digest = 0;
        for (int i = 0; i < COMMANDS; i++)
        {
            names[i % names.length].putPrefix(buffer, 0);
            buffer.putLong(8, i & 63);
            machines.onCommand(command, reply);
            digest += machines.digest();
            machines.onQuery(command, reply);
            if ((i & 1) == 0)
            {
                machines.onTimer(lastTimer, i);
            }
        }
        assertEquals(2L * COMMANDS, replies);
        replies = digest == 0 ? 1 : 0;
        return threads.getThreadAllocatedBytes(thread) - before;
    }

    @Test
    void commandsQueriesAndTimersAllocateNothing()
    {
        final MachineName[] names = {MachineName.of("one"), MachineName.of("two"), MachineName.of("three")};
        machines.onStart(this);
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5 && least > 0; round++)
        {
            least = Math.min(least, allocatedBy(names));
        }
        assertEquals(0, least, "bytes in " + COMMANDS + " commands");
    }

    /** Sets a timer with each command. */
    private static final class Ticking implements ReplicatedStateMachine
    {
        private Timers timers;
        private long digest;

        @Override
        public void onStart(final Timers newTimers)
        {
            timers = newTimers;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final long timerId = command.buffer().getLong(command.offset());
            digest += timerId;
            timers.schedule(timerId, command.timeNs() + 1);
            reply.reply(command.buffer(), command.offset(), command.length());
        }

        @Override
        public void onTimer(final long timerId, final long timeNs)
        {
            digest += timeNs;
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply.reply(query.buffer(), query.offset(), query.length());
        }

        @Override
        public long digest()
        {
            return digest;
        }
    }
}
