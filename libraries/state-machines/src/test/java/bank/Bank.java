// SPDX-License-Identifier: Apache-2.0
package bank;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** Ten accounts with 100 each. A command moves money and returns the payer's balance; a query reads one. */
public class Bank implements ReplicatedStateMachine
{
    public static final int ACCOUNTS = 10;
    public static final long REFUSED = -1;

    private final long[] balances = new long[ACCOUNTS];
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);

    public Bank()
    {
        Arrays.fill(balances, 100);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final DirectBuffer buffer = command.buffer();
        final int at = command.offset();
        answer.putLong(0, command.length() != 12 ? REFUSED :
            transfer(buffer.getInt(at), buffer.getInt(at + 4), buffer.getInt(at + 8)));
        reply.reply(answer, 0, Long.BYTES);
    }

    private long transfer(final int from, final int to, final int amount)
    {
        if (!isAccount(from) || !isAccount(to) || amount < 0 || amount > balances[from])
        {
            return REFUSED;
        }
        balances[from] -= amount;
        balances[to] += amount;
        return balances[from];
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final int account = query.length() == 4 ? query.buffer().getInt(query.offset()) : -1;
        answer.putLong(0, isAccount(account) ? balances[account] : REFUSED);
        reply.reply(answer, 0, Long.BYTES);
    }

    private static boolean isAccount(final int number)
    {
        return number >= 0 && number < ACCOUNTS;
    }

    @Override
    public long digest()
    {
        return Arrays.hashCode(balances);
    }

    public long total()
    {
        return Arrays.stream(balances).sum();
    }
    // begin short

    @Override
    public boolean isShort(final Command command)
    {
        return true;                                                  // a transfer takes less than a microsecond
    }
    // end short
    // begin snapshots

    @Override
    public Snapshot snapshot()                                        // between two commands
    {
        final long[] copy = balances.clone();
        return out ->                                                 // on another thread, while commands continue
        {
            final DataOutputStream data = new DataOutputStream(out);
            data.writeByte(1);                                        // format version
            for (final long balance : copy)
            {
                data.writeLong(balance);
            }
            data.flush();
        };
    }

    @Override
    public void restore(final InputStream in) throws IOException      // replaces the whole state
    {
        final DataInputStream data = new DataInputStream(in);
        final int version = data.readByte();
        if (version != 1)
        {
            throw new IOException("a bank of version " + version + " is newer than this program");
        }
        for (int i = 0; i < ACCOUNTS; i++)
        {
            balances[i] = data.readLong();
        }
    }
    // end snapshots
}
