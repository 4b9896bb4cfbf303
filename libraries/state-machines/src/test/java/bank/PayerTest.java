// SPDX-License-Identifier: Apache-2.0
package bank;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.simulation.ProgramHost;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PayerTest
{
    /** Pays 10 at a time from this client's account until the bank rejects a transfer. */
    private static CompletableFuture<Void> pay(final ProgramHost host)
    {
        final int account = host.number();
        return host.log().submit(Requests.transfer(account, 0, 10))
            .handle((left, unknown) -> unknown == null && Requests.number(left) == Bank.REFUSED)
            .thenCompose(isRefused -> isRefused ? look(host, account) : pay(host));
    }

    private static CompletableFuture<Void> look(final ProgramHost host, final int account)
    {
        return host.log().query(Requests.balance(account), Consistency.LINEARIZABLE)
            .thenAccept(balance -> assertEquals(0, Requests.number(balance), "left on account " + account));
    }

    @Test
    void aRejectedPayerHasNothingLeft()
    {
        Simulation.of(Bank::new).programs(3, () -> PayerTest::pay).run(Seeds.first(10));
    }
}
