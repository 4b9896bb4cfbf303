// SPDX-License-Identifier: Apache-2.0
package bank;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.node.NodeReport;
import io.synod.node.SynodClient;
import io.synod.services.Service;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@Timeout(240)
class MembersTest
{
    static final class BankKind implements MachineKind
    {
        @Override
        public String name()
        {
            return "bank";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return Service.of(Bank.class, BankState::new);
        }
    }

    @Test
    void banksInTheMainLogAndInANamedLogSurviveTheirLeader() throws Exception
    {
        final Path directory;
        try (LocalCluster cluster = LocalCluster.builder(3).stateMachine(() -> Service.of(Bank.class, BankState::new))
            .machineKind(new BankKind()).namedLogs().option("durability", "FLUSHED").start())
        {
            directory = cluster.directory(0).getParent();
            final SynodClient client = cluster.newClient();
            // Windows reserves "con" as a file name.
            final int logId = client.logs().create("con", LogOptions.defaults().withMachine("bank")).get().id();
            final List<Bank> banks =
                List.of(Service.client(Bank.class, client), Service.client(Bank.class, client.log("con")));
            transfer(banks, 70);

            final int leader = cluster.awaitLeader();
            // This maps a file that the restart replaces.
            assertEquals(leader, NodeReport.read(cluster.directory(leader)).memberId());
            cluster.stop(leader);
            transfer(banks, 40);
            cluster.restart(leader);
            transfer(banks, 10);
            assertEquals(190, Service.client(Bank.class, cluster.node(leader).log("con")).balance("bob"));

            client.logs().drop("con").get();
            for (int id = 0; id < cluster.size(); id++)
            {
                final Path logs = cluster.directory(id).resolve("logs");
                Await.until("the dropped log is deleted",
                    () -> Stream.of(logs.toFile().list()).noneMatch(name -> name.startsWith(Integer.toString(logId))));
                assertEquals(List.of(), NodeReport.read(cluster.directory(id)).errors());
            }
        }
        assertFalse(Files.exists(directory));
    }

    private static void transfer(final List<Bank> banks, final long left) throws Bank.Overdrawn
    {
        for (final Bank bank : banks)
        {
            assertEquals(left, bank.transfer("ann", "bob", 30));
        }
    }
}
