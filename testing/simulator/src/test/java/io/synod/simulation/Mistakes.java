// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;

import org.agrona.DirectBuffer;

/** Banks with mistakes that state machines are known for. */
final class Mistakes
{
    private Mistakes()
    {
    }

    /** Reads a clock of its own. */
    static class Clock extends Bank
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply(reply, (int)System.nanoTime());
        }
    }

    /** Counts the commands before they come. */
    static class Early extends Bank
    {
        @Override
        public boolean isShort(final Command command)
        {
            transfers++;
            return true;
        }
    }

    /** Gives to the first in a map whose keys have no hash code of their own. */
    static class HashOrder extends Bank
    {
        private static final class Account
        {
            private final int number;

            private Account(final int number)
            {
                this.number = number;
            }
        }

        private final Map<Account, Integer> names = new HashMap<>();

        HashOrder()
        {
            for (int i = 0; i < ACCOUNTS; i++)
            {
                names.put(new Account(i), i);
            }
        }

        @Override
        void transfer(final int from, final int to, final int amount)
        {
            super.transfer(from, names.keySet().iterator().next().number, amount);
        }
    }

    /** Takes a fee for each tenth transfer, and forgets in snapshots how many there were. */
    static class Forgetful extends Bank
    {
        @Override
        void transfer(final int from, final int to, final int amount)
        {
            super.transfer(from, to, transfers % 10 == 9 ? amount / 2 : amount);
        }

        @Override
        void write(final DataOutputStream out) throws IOException
        {
            final int kept = transfers;
            transfers = 0;
            super.write(out);
            transfers = kept;
        }
    }

    /** Lends more than there is. */
    static class Generous extends Bank
    {
        @Override
        void transfer(final int from, final int to, final int amount)
        {
            balances[from] -= amount;
            balances[to] += amount;
        }

        boolean isSolvent()
        {
            return java.util.Arrays.stream(balances).allMatch(balance -> balance >= 0);
        }
    }

    /** Does not expect a transfer to the same account. */
    static class Strict extends Bank
    {
        @Override
        void transfer(final int from, final int to, final int amount)
        {
            if (from == to)
            {
                throw new IllegalArgumentException("from and to are " + from);
            }
            super.transfer(from, to, amount);
        }
    }

    /** Forgets that a command begins at an offset. */
    static class FromStart extends Bank
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final int from = Math.floorMod(command.buffer().getByte(0), ACCOUNTS);
            transfer(from, Math.floorMod(command.buffer().getByte(1), ACCOUNTS), command.buffer().getByte(2));
            reply(reply, balances[from]);
        }
    }

    /** Forgets that a query does. */
    static class AskedFromStart extends Bank
    {
        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply(reply, query.buffer().getByte(0));
        }
    }

    /** Keeps the buffer of a command, and not its bytes. */
    static class Keeping extends Bank
    {
        private DirectBuffer last;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply(reply, last == null ? 0 : last.getByte(0));
            last = command.buffer();
        }
    }

    /** Writes its snapshot from the state itself, while commands change it. */
    static class Unfrozen extends Bank
    {
        @Override
        public Snapshot snapshot()
        {
            return out ->
            {
                final DataOutputStream data = new DataOutputStream(out);
                write(data);
                data.flush();
            };
        }
    }

    /** Counts queries. */
    static class Curious extends Bank
    {
        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            transfers++;
            super.onQuery(query, reply);
        }
    }

    /** Reads less than it wrote. */
    static class Hasty extends Bank
    {
        @Override
        public void restore(final InputStream in) throws IOException
        {
            balances[0] = in.read();
        }
    }
}
