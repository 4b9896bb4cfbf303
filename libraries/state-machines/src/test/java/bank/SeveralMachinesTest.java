// SPDX-License-Identifier: Apache-2.0
package bank;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.machines.MachineLog;
import io.synod.machines.MachineName;
import io.synod.machines.StateMachines;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
class SeveralMachinesTest
{
    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void eachHasItsOwnClients() throws Exception
    {
        final String members = FreePorts.members(1);
        // begin member
        final SynodNode node = SynodNode.builder(0, members, directory)
            .stateMachine(new StateMachines().add("checking", new Bank()).add("savings", new Bank()))
            .start();
        // end member
        try (node)
        {
            final OrderedLog log = node;
            // begin client
            final OrderedLog savings = MachineLog.of(log, "savings");
            final byte[] left = savings.submit(Requests.transfer(0, 1, 30)).get();
            // end client
            assertEquals(70, Requests.number(left));
            final byte[] other = MachineLog.of(log, "checking").submit(Requests.transfer(0, 1, 0)).get();
            assertEquals(100, Requests.number(other));
        }
    }

    // begin simulator
    @Test
    void twoBanksShareALog()
    {
        final MachineName checking = MachineName.of("checking");
        final MachineName savings = MachineName.of("savings");
        Simulation.of((Supplier<StateMachines> & Serializable)() ->
            new StateMachines().add("checking", new Bank()).add("savings", new Bank()))
            .clients(3, random -> checking.address(Requests.randomTransfer(random)))
            .clients(3, random -> savings.address(Requests.randomTransfer(random)))
            .run(Seeds.first(5));
    }
    // end simulator
}
