// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;

/** Commands may be empty, long, and end with zeros, as those of a fixed length do. */
class CommandLengthsTest
{
    /** Answers with the sum of the bytes that it got, and takes no snapshots. */
    private static final class Sum implements ReplicatedStateMachine
    {
        private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);
        private long sum;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            for (int i = 0; i < command.length(); i++)
            {
                sum += command.buffer().getByte(command.offset() + i);
            }
            answer.putLong(0, sum);
            reply.reply(answer, 0, Long.BYTES);
        }
    }

    private static byte[] anyCommand(final Random random)
    {
        final byte[] command = new byte[random.nextInt(1 << random.nextInt(12))];
        for (int i = 0; i < command.length / 3; i++)
        {
            command[i] = (byte)random.nextInt();
        }
        return command;
    }

    @Test
    void allAreApplied()
    {
        Simulation.of(Sum::new).clients(3, CommandLengthsTest::anyCommand).commands(60).run(Seeds.first(10));
    }
}
