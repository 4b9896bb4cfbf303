// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** The bank of the raw tutorial: numbered accounts in an array, and commands of three ints. */
final class RawBank implements ReplicatedStateMachine
{
    static final long INITIAL = 1_000_000;

    private final long[] balances = new long[TypedBank.ACCOUNTS.size()];
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);
    private long digest;

    RawBank()
    {
        Arrays.fill(balances, INITIAL);
    }

    static byte[] transfer(final int from, final int to, final int amount)
    {
        return ByteBuffer.allocate(3 * Integer.BYTES).order(ByteOrder.nativeOrder())
            .putInt(from).putInt(to).putInt(amount).array();
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final int from = command.buffer().getInt(command.offset());
        final int to = command.buffer().getInt(command.offset() + Integer.BYTES);
        final int amount = command.buffer().getInt(command.offset() + 2 * Integer.BYTES);
        final boolean isValid = amount >= 0 && amount <= balances[from];
        if (isValid)
        {
            balances[from] -= amount;
            balances[to] += amount;
            digest += (long)amount * (to - from);
        }
        answer.putLong(0, isValid ? balances[from] : -1);
        reply.reply(answer, 0, Long.BYTES);
    }

    @Override
    public long digest()
    {
        return digest;
    }
}
