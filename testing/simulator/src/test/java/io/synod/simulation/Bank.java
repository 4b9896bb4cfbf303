// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * Accounts with 100 each at first. A command moves money from one to another, if it is there, and gets what is left.
 */
class Bank implements ReplicatedStateMachine
{
    static final int ACCOUNTS = 10;
    static final int TOTAL = 100 * ACCOUNTS;

    final int[] balances = new int[ACCOUNTS];
    int transfers;
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Integer.BYTES]);

    Bank()
    {
        Arrays.fill(balances, TOTAL / ACCOUNTS);
    }

    static byte[] randomTransfer(final Random random)
    {
        return new byte[]{
            (byte)random.nextInt(ACCOUNTS), (byte)random.nextInt(ACCOUNTS), (byte)(1 + random.nextInt(100)) };
    }

    static byte[] randomQuery(final Random random)
    {
        return new byte[]{ (byte)random.nextInt(ACCOUNTS) };
    }

    static String text(final byte[] transfer)
    {
        return transfer[2] + " from " + transfer[0] + " to " + transfer[1];
    }

    int total()
    {
        return Arrays.stream(balances).sum();
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final int from = command.buffer().getByte(command.offset());
        final int to = command.buffer().getByte(command.offset() + 1);
        transfer(from, to, command.buffer().getByte(command.offset() + 2));
        reply(reply, balances[from]);
    }

    void transfer(final int from, final int to, final int amount)
    {
        if (balances[from] >= amount)
        {
            balances[from] -= amount;
            balances[to] += amount;
            transfers++;
        }
    }

    void reply(final Reply reply, final int number)
    {
        answer.putInt(0, number);
        reply.reply(answer, 0, Integer.BYTES);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        reply(reply, balances[query.buffer().getByte(query.offset())]);
    }

    @Override
    public long digest()
    {
        return Arrays.hashCode(balances);
    }

    @Override
    public Snapshot snapshot()
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try
        {
            write(new DataOutputStream(bytes));
        }
        catch (final IOException ex)
        {
            throw new IllegalStateException(ex);
        }
        return bytes::writeTo;
    }

    void write(final DataOutputStream out) throws IOException
    {
        for (final int balance : balances)
        {
            out.writeInt(balance);
        }
        out.writeInt(transfers);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        for (int i = 0; i < ACCOUNTS; i++)
        {
            balances[i] = data.readInt();
        }
        transfers = data.readInt();
    }
}
