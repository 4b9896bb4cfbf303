// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** Adds numbers and answers the sum. Throws an exception at a negative one; at a zero each member prints the sum. */
final class Sum implements ReplicatedStateMachine
{
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);
    private long sum;

    Sum(final long start)
    {
        sum = start;
    }

    static byte[] bytes(final long number)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[Long.BYTES]);
        command.putLong(0, number);
        return command.byteArray();
    }

    static String line(final long sum)
    {
        return "the sum is " + sum;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final long number = command.buffer().getLong(command.offset());
        if (number < 0)
        {
            throw new IllegalArgumentException("negative: " + number);
        }
        if (number == 0)
        {
            System.out.println(line(sum));
        }
        sum += number;
        answer(reply);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        answer(reply);
    }

    private void answer(final Reply reply)
    {
        answer.putLong(0, sum);
        reply.reply(answer, 0, Long.BYTES);
    }
}
