// SPDX-License-Identifier: Apache-2.0
package bank;

import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;

/** Encodes commands and queries, and decodes responses. */
public final class Requests
{
    private Requests()
    {
    }

    public static byte[] transfer(final int from, final int to, final int amount)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[12]);
        command.putInt(0, from);
        command.putInt(4, to);
        command.putInt(8, amount);
        return command.byteArray();
    }

    public static byte[] balance(final int account)
    {
        final UnsafeBuffer query = new UnsafeBuffer(new byte[4]);
        query.putInt(0, account);
        return query.byteArray();
    }

    public static long number(final byte[] answer)
    {
        return new UnsafeBuffer(answer).getLong(0);
    }

    public static byte[] randomTransfer(final Random random)
    {
        return transfer(random.nextInt(Bank.ACCOUNTS), random.nextInt(Bank.ACCOUNTS), random.nextInt(50));
    }
}
