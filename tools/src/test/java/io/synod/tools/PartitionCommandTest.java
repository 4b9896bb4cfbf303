// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.messaging.MessageOutbox;
import io.synod.messaging.Messaging;
import io.synod.messaging.MessagingMachine;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.support.FieldWriter;
import io.synod.testing.LocalCluster;
import io.synod.tools.Processes.Run;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.StoreGaps;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
@Tag("slow")
final class PartitionCommandTest
{
    private static final List<String> KEYS = List.of("a", "m", "n", "z");

    private String members;

    private String synod(final int exitCode, final String words)
    {
        final Run run = Processes.synod(("partition " + words + " --members " + members).split(" "));
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        return run.out() + run.err();
    }

    private static void assertFinds(final String pattern, final String text)
    {
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(text).find(), text);
    }

    @Test
    void oneCommandSplitsAPartitionThatAClientKeepsUsing()
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            members = cluster.members();
            final PartitionedStore store = PartitionedStore.create(
                cluster.newClient().logs(), "bank", LogOptions.defaults()).join().withTimeout(Duration.ofSeconds(100));
            store.transact(tx ->
            {
                KEYS.forEach(key -> tx.put(key, key));
                return null;
            });

            final String two = "partition-0 +\"\" +1 .*partition-1 +\"m\" +3 .*serving\n$";
            assertFinds(two, synod(0, "split bank m --timeout 100s"));
            assertFinds(two, synod(0, "split bank m --timeout 100s"));
            synod(0, "split bank --hex 6eff --timeout 100s");
            assertFinds("\"m\" +2 .*partition-2 +\"n\\\\xff\" +1 ", synod(0, "list bank --timeout 100s"));
            assertEquals(KEYS, store.transact(tx -> tx.list(KeyRange.all())).stream().map(KeyValue::text).toList());

            assertFinds("there is no partitioned store bnak", synod(1, "split bnak m --timeout 100s"));
            assertFinds("two hexadecimal digits", synod(2, "split bank --hex m"));
            assertFinds("must have from 1 to", synod(2, "split bank --timeout 100s " + "k".repeat(100_000)));
            assertFinds("KEY", synod(2, "split bank"));
            listReportsGaps(cluster.newClient().logs());
        }
    }

    private void listReportsGaps(final NamedLogs logs)
    {
        logs.drop("bank/partition-2").join();
        assertFinds("partition-1 .*serving.*partition-2 .*missing.*incomplete.*restore a backup",
            synod(1, "list bank --timeout 100s"));
        logs.drop("bank/partition-0").join();
        assertFinds("partition-1 .*serving.*partition-0 .*missing.*partition-2 .*missing",
            synod(1, "list bank --timeout 100s"));
        assertEquals(2, StoreGaps.find(logs, logs.list("").join(), Duration.ofSeconds(100)).join().size());
    }

    /** Prepares a transaction in partition 0 and never decides, like a coordinator that has lost its quorum. */
    private record SilentCoordinator(MessageOutbox outbox) implements MessagingMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final FieldWriter prepare = Wire.begin(Wire.PREPARE, new Stamp(1, 2, 3));
            Stamp.LAST.write(prepare);
            new TxnPart(0, List.of(), List.of(new KeyWrite(new byte[]{'a'}, null))).write(prepare);
            outbox.send("bank/partition-0", prepare.toBytes());
        }

        @Override
        public void onMessage(final String sender, final byte[] vote, final long timeNs)
        {
            // The vote stays unanswered.
        }
    }

    @Test
    void doctorAndListNameATransactionThatWaitsAndItsCoordinator() throws InterruptedException
    {
        final MachineKind silent = Messaging.kind("silent", (context, outbox) -> new SilentCoordinator(outbox));
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().machineKind(silent).start())
        {
            members = cluster.members();
            final NamedLogs logs = cluster.newClient().logs();
            PartitionedStore.create(logs, "bank", LogOptions.defaults()).join();
            logs.create("bank/partition-7", Messaging.options("silent")).join();
            logs.log("bank/partition-7").submit(new byte[1]).join();

            final Pattern finding = Pattern.compile("bank/partition-0.*wait for bank/partition-7.*1-2-3@7");
            Processes.await("doctor names the transaction",
                () -> finding.matcher(Processes.synod("doctor", "--members", members).out()).find());
            assertFinds("transaction 1-2-3@7 has held locks in bank/partition-0 for .*waits for bank/partition-7",
                synod(0, "list bank --timeout 100s"));
        }
    }
}
