// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.store.StoreMachine;
import io.synod.testing.LocalCluster;
import io.synod.testkit.TestDatabase;

/** The demonstration behind {@code examples/takeover}. It fails if the transaction is not finished. */
final class Takeover
{
    private Takeover()
    {
    }

    public static void main(final String[] args) throws Exception
    {
        final Path directory = Path.of(args[0]);
        say("Starting PostgreSQL, MariaDB, a Synod cluster of three members, and the application processes A and B.");
        try (Bank bank = new Bank(false);
            LocalCluster cluster =
                LocalCluster.builder(3).stateMachine(StoreMachine::new).option("logLevel", "error").start();
            TellerProcess a = new TellerProcess(directory.resolve("a"), cluster.members(), bank);
            TellerProcess b = new TellerProcess(directory.resolve("b"), cluster.members(), bank))
        {
            final int account = bank.open(1);
            b.ask("status");
            show(bank);

            say("A transfers 1 from PostgreSQL to MariaDB: it prepares both, logs its decision, and commits neither.");
            a.hold(account, List.of(Step.DECIDED));
            show(bank);

            say("Killing A, and deleting its directory. Its lease lasts " + Teller.LEASE.toSeconds() + " s.");
            a.destroy();
            final long killedNs = System.nanoTime();
            Await.until(() -> bank.prepared() == 0, () -> b);
            say("Nothing is in doubt after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs) + " ms.");
            b.ask("status");
            b.output().lines().filter(line -> line.contains("recovery has"))
                .forEach(line -> say("  B: " + line.substring(line.indexOf("recovery has"))));
            show(bank);
            if (bank.transfers(account) != 1)
            {
                throw new AssertionError("the transfer was lost");
            }
            say("B has finished A's transaction.");
        }
    }

    private static void show(final Bank bank) throws SQLException
    {
        for (final TestDatabase database : bank.both())
        {
            System.out.printf("  %-10s  balance %3s, prepared transactions %d%n",
                database, database.column("SELECT balance FROM accounts").get(0), bank.prepared(database));
        }
    }

    private static void say(final String line)
    {
        System.out.println(line);
    }
}
