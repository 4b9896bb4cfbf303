// SPDX-License-Identifier: Apache-2.0
package bank;

import org.junit.jupiter.api.Test;

import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

class BankTest
{
    @Test
    void moneyIsNeitherMadeNorLost()
    {
        Simulation.of(Bank::new)
            .clients(5, Requests::randomTransfer)
            .questions(1, random -> Requests.balance(random.nextInt(Bank.ACCOUNTS)))
            .always(bank -> bank.total() == 1_000)
            .run(Seeds.first(10));
    }
}
