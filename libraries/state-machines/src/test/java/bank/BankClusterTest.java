// SPDX-License-Identifier: Apache-2.0
package bank;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.node.SynodClient;
import io.synod.processes.ProcessCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
class BankClusterTest
{
    private final long[] expected = new long[Bank.ACCOUNTS];

    /** The expected response. */
    private long transfer(final int from, final int to, final int amount)
    {
        if (amount > expected[from])
        {
            return Bank.REFUSED;
        }
        expected[from] -= amount;
        expected[to] += amount;
        return expected[from];
    }

    @Test
    void noMoneyIsLostWhenTheLeaderIsKilled() throws Exception
    {
        Arrays.fill(expected, 100);
        final Random random = new Random(1);
        final List<Long> right = new ArrayList<>();
        final List<CompletableFuture<byte[]>> answers = new ArrayList<>();
        try (ProcessCluster cluster = ProcessCluster.of(Bank::new).start(); SynodClient client = cluster.newClient())
        {
            for (int i = 0; i < 2_000; i++)
            {
                if (i == 1_000)
                {
                    cluster.kill(cluster.awaitLeader());          // while hundreds of transfers are in flight
                }
                final int from = random.nextInt(Bank.ACCOUNTS);
                final int to = random.nextInt(Bank.ACCOUNTS);
                final int amount = random.nextInt(50);
                right.add(transfer(from, to, amount));
                answers.add(client.submit(Requests.transfer(from, to, amount)));
            }
            for (int i = 0; i < right.size(); i++)
            {
                assertEquals(right.get(i), Requests.number(answers.get(i).get(1, TimeUnit.MINUTES)), "transfer " + i);
            }
            for (int account = 0; account < Bank.ACCOUNTS; account++)
            {
                final byte[] balance = client.query(Requests.balance(account), Consistency.LINEARIZABLE).get();
                assertEquals(expected[account], Requests.number(balance), "account " + account);
            }
        }
    }
}
