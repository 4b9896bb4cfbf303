// SPDX-License-Identifier: Apache-2.0
package bank;

import java.util.concurrent.TimeUnit;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.node.SynodClient;

/** Transfers money and reads a balance. Usage: BankClient MEMBERS. */
public final class BankClient
{
    private BankClient()
    {
    }

    public static void main(final String[] args) throws Exception
    {
        try (OrderedLog log = SynodClient.builder(args[0]).connect())
        {
            final byte[] left = log.submit(Requests.transfer(0, 1, 30)).orTimeout(30, TimeUnit.SECONDS).get();
            System.out.println("account 0 has " + Requests.number(left));
            final byte[] balance = log.query(Requests.balance(1), Consistency.LINEARIZABLE)
                .orTimeout(30, TimeUnit.SECONDS).get();
            System.out.println("account 1 has " + Requests.number(balance));
        }
    }
}
