// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** Adds up the first bytes of its commands, and answers with the sum. A test can break it in several ways. */
final class FragileSum implements ReplicatedStateMachine
{
    /** The first byte of a command whose reply exceeds the limit. */
    static final byte TOO_LONG = 100;

    volatile long sum;
    /** Commands, queries and restores wait for this. */
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    volatile boolean isShort;
    /** Is added to the sum with each command. */
    volatile long bias;
    boolean forgetsFlush;
    /** Is added to a restored sum. */
    long restoreError;

    static long numberOf(final byte[] answer)
    {
        return new UnsafeBuffer(answer).getLong(0);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        gate.join();
        final byte first = command.buffer().getByte(command.offset());
        sum = sum + first + bias;
        answer(reply, first == TOO_LONG ? Reply.MAX_LENGTH + 1 : Long.BYTES);
    }

    @Override
    public boolean isShort(final Command command)
    {
        return isShort;
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        gate.join();
        answer(reply, Long.BYTES);
    }

    private void answer(final Reply reply, final int length)
    {
        final UnsafeBuffer answer = new UnsafeBuffer(new byte[length]);
        answer.putLong(0, sum);
        reply.reply(answer, 0, length);
    }

    @Override
    public long digest()
    {
        return sum;
    }

    @Override
    public Snapshot snapshot()
    {
        final long copy = sum;
        return out -> new DataOutputStream(forgetsFlush ? new BufferedOutputStream(out) : out).writeLong(copy);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        gate.join();
        sum = new DataInputStream(in).readLong() + restoreError;
    }
}
